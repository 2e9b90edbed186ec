import { chooseVersion, isAtLeast } from "@pulsewire/apache-pulsar";
import { configDefaults, defineConfig } from "vitest/config";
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

/**
 * Behaviour tests mostly wait, so they use more workers than there are cores. The CPU-bound long tests run afterwards.
 */
export default defineConfig({
  test: {
    server,
    tags,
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
