// Finds the file for an import, by the rules of Node and of the project's tsconfig.
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { reasonOf } from "@pulsewire/protocol/internal";
import { createPathsMatcher, parseTsconfig } from "get-tsconfig";
import { createJiti } from "jiti";
import { nodeFlags } from "./node-flags.ts";

/** The source comes before a compiled file next to it, which may be stale. */
const EXTENSIONS = [".ts", ".tsx", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json"];
/** The names that NestJS, Vite and Nx use. */
const TSCONFIGS = ["tsconfig.app.json", "tsconfig.json", "tsconfig.base.json"];

const matchers = new Map<string, ReturnType<typeof createPathsMatcher>>();

export interface Resolver {
  /** True for a file that tsc compiles to CommonJS, where imports follow other rules than in an ES module. */
  readonly isCommonJs: boolean;
  /** Returns the real path. Throws if there is no such file. */
  readonly resolve: (specifier: string, condition: "import" | "require") => string;
}

/** @param entry the cluster file, whose aliases also apply to the libraries that it imports */
export function resolverFor(file: string, entry: string): Resolver {
  const jiti = createJiti(file, { fsCache: false, extensions: EXTENSIONS });
  const configs = new Set([file, entry].flatMap((each) => nearest(each, TSCONFIGS)));
  const isCommonJs = file.endsWith(".cts") || (configs.size > 0 && !isEsModule(file));
  const resolve: Resolver["resolve"] = (specifier, condition) => {
    const reasons = [`cannot find module "${specifier}"`];
    const aliases = [...configs].flatMap((path) => {
      try {
        if (!matchers.has(path)) matchers.set(path, createPathsMatcher({ path, config: parseTsconfig(path) }));
        // jiti reads a path as a URL, so a "#" in the project's own path would cut it short.
        return (matchers.get(path)?.(specifier) ?? []).map(
          (each) => `./${relative(dirname(file), each).replaceAll("\\", "/")}`,
        );
      } catch (error) {
        // A tsconfig may extend a dev dependency, and most imports do not need it.
        reasons.push(`cannot read ${path}: ${reasonOf(error)}`);
        return [];
      }
    });
    const conditions = ["node", condition, "module-sync", ...nodeFlags("conditions")];
    for (const each of isCommonJs ? [...aliases, specifier] : [specifier, ...aliases]) {
      const url = jiti.esmResolve(each, { conditions, try: true });
      if (url && !url.endsWith(".d.ts")) return realpathSync(fileURLToPath(url));
    }
    const code = condition === "import" ? "ERR_MODULE_NOT_FOUND" : "MODULE_NOT_FOUND";
    throw Object.assign(new Error(reasons.join("; ")), { code });
  };
  return { isCommonJs, resolve };
}

function isEsModule(file: string): boolean {
  const isModule = (manifest: string): boolean => JSON.parse(readFileSync(manifest, "utf8").trim()).type === "module";
  return /\.m[jt]s$/.test(file) || nearest(file, ["package.json"]).some(isModule);
}

/** Returns the files with these names in the nearest folder that has any. */
function nearest(path: string, names: readonly string[]): string[] {
  const folder = dirname(path);
  const found = names.map((name) => join(folder, name)).filter((each) => existsSync(each));
  return found.length > 0 || folder === path ? found : nearest(folder, names);
}
