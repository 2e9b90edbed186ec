import { defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";

/** Runs the programs on both brokers in parallel. The hook timeout allows for downloading Apache Pulsar. */
export default defineConfig({
  test: {
    include: ["test/real/**/*.test.ts"],
    globalSetup: ["src/global-setup.ts"],
    testTimeout: 120_000,
    server,
    maxWorkers: 2,
    hookTimeout: 1_200_000,
  },
});
