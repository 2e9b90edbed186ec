// Lists the files of the user's project that this process has loaded.
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

export interface LoadedFiles {
  /** The files that `require()`, jiti or the user's own CommonJS loader ran. */
  readonly commonJs: readonly string[];
  readonly esModules: readonly string[];
}

/** Returns false for an installed package. A workspace's packages are links, so their real paths count. */
export function isProjectFile(path: string): boolean {
  return !/[\\/]node_modules[\\/]/.test(path);
}

export async function loadedFiles(): Promise<LoadedFiles> {
  const { cache } = createRequire(process.execPath);
  const scripts = await scriptPaths().catch(() => []);
  return {
    commonJs: Object.keys(cache).filter(isProjectFile),
    esModules: scripts.filter((path) => isProjectFile(path) && !(path in cache)),
  };
}

/** Only the inspector lists ES modules. This session opens no port. Rejects if Node lacks or forbids the inspector. */
async function scriptPaths(): Promise<string[]> {
  const session = new (await import("node:inspector")).Session();
  const urls = new Set<string>();
  session.connect();
  session.on("Debugger.scriptParsed", ({ params }) => urls.add(params.url));
  // A session on the same thread reports every script before this call returns.
  session.post("Debugger.enable");
  session.disconnect();
  return [...urls].filter((url) => url.startsWith("file:")).map((url) => fileURLToPath(url));
}
