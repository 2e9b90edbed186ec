import { defineConfig } from "vitest/config";

/** Checks too slow for every commit: `pnpm check:git-installs`. */
export default defineConfig({
  test: {
    include: ["test/before-release/*.test.ts"],
    globalSetup: ["src/global-setup.ts"],
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
