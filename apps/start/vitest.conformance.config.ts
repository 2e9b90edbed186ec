import { defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";

/** All apps as their user runs them, and a person at their page. The first start ever downloads Apache Pulsar. */
export default defineConfig({
  test: {
    include: ["test/end-to-end/**/*.test.ts"],
    testTimeout: 120_000,
    server,
    hookTimeout: 1_200_000,
    // Brokers and browsers take their time to start: meanwhile another file can go on.
    maxWorkers: 2,
  },
});
