// Reads the package.json and tsconfig.json that apply to a file. They only decide on warnings, so errors are ignored.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { isRecord } from "@pulsewire/protocol/internal";

type Settings = Readonly<Record<string, unknown>>;

/** Both patterns capture a string first, so that its contents stay. */
const COMMENTS = /("(?:\\.|[^"\\])*")|\/\/.*|\/\*[\s\S]*?\*\/|^\uFEFF/g;
const TRAILING_COMMAS = /("(?:\\.|[^"\\])*")|,(?=\s*[}\]])/g;

/** Returns the package.json nearest to a file, and its folder. */
export function packageOf(file: string): { readonly folder: string; readonly manifest: Settings } | undefined {
  const path = nearest(file, "package.json");
  return path === undefined ? undefined : { folder: dirname(path), manifest: read(path) };
}

/** Returns the options of the tsconfig.json nearest to a file, with those that it inherits. */
export function compilerOptionsOf(file: string): Settings | undefined {
  const path = nearest(file, "tsconfig.json");
  return path === undefined ? undefined : optionsIn(path, []);
}

function optionsIn(path: string, children: readonly string[]): Settings {
  if (children.includes(path)) return {};
  const config = read(path);
  const inherited = [config["extends"]].flat().map((name) => {
    const parent = typeof name === "string" ? findParent(path, name) : undefined;
    return parent === undefined ? {} : optionsIn(parent, [...children, path]);
  });
  return Object.assign({}, ...inherited, config["compilerOptions"]);
}

function findParent(path: string, name: string): string | undefined {
  const base = name.startsWith(".") ? resolve(path, "..", name) : name;
  for (const candidate of [`${base}.json`, base, `${base}/tsconfig.json`]) {
    try {
      const found = createRequire(path).resolve(candidate);
      if (found.endsWith(".json")) return found;
    } catch {
      // The next candidate may exist.
    }
  }
  return undefined;
}

function nearest(from: string, name: string): string | undefined {
  const folder = dirname(from);
  if (folder === from) return undefined;
  return existsSync(join(folder, name)) ? join(folder, name) : nearest(folder, name);
}

function read(path: string): Settings {
  try {
    const data: unknown = JSON.parse(readFileSync(path, "utf8").replace(COMMENTS, "$1").replace(TRAILING_COMMAS, "$1"));
    return isRecord(data) ? data : {};
  } catch {
    return {};
  }
}
