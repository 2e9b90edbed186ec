import { defineConfig } from "vitest/config";
import { server } from "../../vitest.config.ts";

/** The first run on a machine downloads and compiles the Go client. */
export default defineConfig({
  test: {
    include: ["test/real/**/*.test.ts"],
    globalSetup: ["src/global-setup.ts"],
    maxConcurrency: 8,
    server,
    hookTimeout: 1_200_000,
  },
});
