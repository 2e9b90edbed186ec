// This folder imports a user's file. Node loads JavaScript, and we compile TypeScript the same way on every version of
// Node. Neither is a fallback for the other, so no file runs twice.
import { readFileSync, realpathSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { nodeFlags } from "./node-flags.ts";

/** Returns the file's default export. For CommonJS, that is `module.exports`. */
export async function importFile(file: string): Promise<unknown> {
  const path = realpathSync(file);
  const exported =
    /\.[cm]?tsx?$/.test(path) && !hasOwnLoader()
      ? await (await import("./modules.ts")).importTypeScript(path)
      : await import(pathToFileURL(path).href);
  return exported.default;
}

/** Other preloads, such as dotenv and Yarn's, leave the compiling to us. */
function hasOwnLoader(): boolean {
  if ("bun" in process.versions || "deno" in process.versions) return true;
  if (nodeFlags("loader", "experimental-loader").some((each) => !each.includes(".pnp."))) return true;
  const loaders = /\b(tsx|ts-node|swc-node|oxc-node|jiti|tsimp|esbuild-register)\b/;
  const hooks = /["'](node:)?module["'].*\bregister(Hooks)?\(/s;
  const preloads = [...nodeFlags("import").map(sourceOf), ...nodeFlags("import", "require")];
  return preloads.some((each) => loaders.test(each) || hooks.test(each));
}

function sourceOf(preload: string): string {
  try {
    return readFileSync(preload.startsWith("file:") ? new URL(preload) : preload, "utf8");
  } catch {
    // It is a package.
    return "";
  }
}
