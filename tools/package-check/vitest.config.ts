import { defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";

/** All test files share one pack and install. */
export default defineConfig({
  test: {
    include: ["test/*.test.ts"],
    globalSetup: ["src/global-setup.ts"],
    // On two cores the default is one worker, and these tests often wait for the registry or a child process.
    maxWorkers: 3,
    // The code under test runs in child processes, so the files can share their imports.
    isolate: false,
    server,
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
