import { configDefaults, defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";
import { hasPeers } from "./src/run/environment.ts";

const common = {
  exclude: hasPeers() ? configDefaults.exclude : [...configDefaults.exclude, "test/interop/**"],
  server,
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
    globalSetup: ["src/run/global-setup.ts"],
    projects: [
      {
        test: {
          ...common,
          name: "behaviours",
          include: ["test/{behaviours,interop}/**/*.test.ts"],
          maxWorkers: 4,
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
