import { defineConfig } from "vite";

/** Bundles all assets into `dist`, so the page makes no third-party requests. */
export default defineConfig({
  root: "src",
  publicDir: "public",
  build: { outDir: "../dist", emptyOutDir: true, target: "es2022", modulePreload: { polyfill: false } },
});
