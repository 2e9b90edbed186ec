import { configDefaults, defineConfig } from "vitest/config";
import { hasPeers } from "./src/run/strict-mode.ts";

/** The behaviours, against real brokers: two files at a time, since each broker wants a core. */
export default defineConfig({
  test: {
    include: ["test/{behaviours,resilience,interop,resources,model}/**/*.test.ts"],
    exclude: hasPeers() ? configDefaults.exclude : [...configDefaults.exclude, "test/interop/**"],
    globalSetup: ["src/run/global-setup.ts"],
    maxWorkers: 2,
    maxConcurrency: 12,
    testTimeout: 60_000,
    hookTimeout: 600_000,
  },
});
