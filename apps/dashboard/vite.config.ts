import { readFileSync } from "node:fs";
import { defineConfig, type Plugin } from "vite";

/**
 * Bundles the source files that the page links to: `/source/PATH.txt` is a copy of `apps/PATH`. Without the suffix,
 * a server would send a `.ts` file as a video.
 */
const linkedSources: Plugin = {
  name: "linked-sources",
  generateBundle() {
    const page = readFileSync(new URL("src/index.html", import.meta.url), "utf8");
    for (const [, path] of page.matchAll(/href="\/source\/([^"]+)\.txt"/gu)) {
      const source = readFileSync(new URL(`../${path}`, import.meta.url));
      this.emitFile({ type: "asset", fileName: `source/${path}.txt`, source });
    }
  },
};

/** Bundles all assets into `dist`, so the page makes no third-party requests. */
export default defineConfig({
  root: "src",
  publicDir: "public",
  plugins: [linkedSources],
  build: { outDir: "../dist", emptyOutDir: true, target: "es2022", modulePreload: { polyfill: false } },
});
