import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    testTimeout: 60_000,
    // Loads the compiler and the built packages once, without transforming them.
    isolate: false,
    maxWorkers: 1,
    server: { deps: { external: [/\/dist\//] } },
  },
});
