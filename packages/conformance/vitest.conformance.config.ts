import { chooseVersion, isAtLeast } from "@pulsewire/apache-pulsar";
import { configDefaults, defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { server, tags } from "../../vitest.config.ts";
import { chosenBrokers } from "./src/run/chosen-brokers.ts";
import { hasPeers } from "./src/run/environment.ts";

// An external broker's version is unknown until the global setup asks for it.
const mayBePulsar5 = isAtLeast(chooseVersion(), "5.0") || Boolean(process.env["PULSAR_SERVICE_URL"]);

const common = {
  exclude: [
    ...configDefaults.exclude,
    ...(hasPeers() ? [] : ["test/interop/**"]),
    ...(mayBePulsar5 ? [] : ["test/scalable/**"]),
  ],
  server,
  tags,
  isolate: false,
  maxConcurrency: 12,
  testTimeout: 60_000,
  hookTimeout: 600_000,
};

/** Vitest starts the largest files first. These are small, but run for so long that the others would wait for them. */
const LONGEST = /\/(?:interop\/scenarios|behaviours\/(?:security|least-privilege|cli\/guide))\.test\.ts$/;

class LongestEarly extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const others = sorted.filter(({ moduleId }) => !LONGEST.test(moduleId));
    // Spread out, because each needs much CPU while it starts its brokers or clients.
    sorted.filter((file) => !others.includes(file)).forEach((file, at) => void others.splice(at * 12, 0, file));
    return others;
  }
}

/**
 * Behaviour tests mostly wait, so they use more workers than there are cores. The CPU-bound long tests run afterwards.
 */
export default defineConfig({
  test: {
    server,
    tags,
    sequence: { sequencer: LongestEarly },
    globalSetup: ["src/run/global-setup.ts"],
    projects: [
      {
        test: {
          ...common,
          name: "behaviours",
          include: ["test/{behaviours,interop,scalable}/**/*.test.ts"],
          // Apache Pulsar needs much of the CPU for itself.
          maxWorkers: chosenBrokers().includes("apache-pulsar") ? 4 : 7,
          sequence: { groupOrder: 1 },
        },
      },
      {
        test: {
          ...common,
          name: "long",
          include: ["test/{model,resilience,resources}/**/*.test.ts"],
          maxWorkers: 3,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
