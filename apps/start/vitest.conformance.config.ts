import { defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";

/** End-to-end tests of the apps and the dashboard. The first run downloads Apache Pulsar. */
export default defineConfig({
  test: {
    include: ["test/end-to-end/**/*.test.ts"],
    testTimeout: 120_000,
    server,
    hookTimeout: 1_200_000,
    // Brokers and browsers start slowly, so run another file in the meantime.
    maxWorkers: 2,
  },
});
