import { defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";

/** The programs, on the embedded broker and beside that on Apache Pulsar, whose first start ever downloads it. */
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
