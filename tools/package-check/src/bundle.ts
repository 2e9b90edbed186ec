import { join } from "node:path";
import { build } from "vite";

/** Bundles a directory's `main.js` for browsers and returns the code. */
export async function bundleForBrowsers(folder: string): Promise<string> {
  const result = await build({
    root: folder,
    configFile: false,
    logLevel: "error",
    build: { write: false, modulePreload: false, rollupOptions: { input: join(folder, "main.js") } },
  });
  const [bundle] = Array.isArray(result) ? result : [result];
  const files = bundle !== undefined && "output" in bundle ? bundle.output : [];
  const [file] = files;
  if (files.length !== 1 || file?.type !== "chunk") throw new Error(`expected one file, got ${files.length}`);
  return file.code;
}

/** The largest gzipped size of the WebSocket client in a browser bundle. */
export const BROWSER_BUDGET_KIB = 25.55;
