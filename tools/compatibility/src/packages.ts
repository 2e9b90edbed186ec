import { execFileSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import manifest from "../package.json" with { type: "json" };

export const root = fileURLToPath(new URL("..", import.meta.url));

interface Manifest {
  name: string;
  bin?: Record<string, string>;
  exports: Record<string, { browser?: unknown }>;
}

/** The published packages of this checkout. */
export const packages = Object.keys(manifest.devDependencies)
  .filter((name) => name.startsWith("@pulsewire/"))
  .map((name) => {
    const directory = realpathSync(path.join(root, "node_modules", name));
    return { ...(JSON.parse(readFileSync(path.join(directory, "package.json"), "utf8")) as Manifest), directory };
  });

/** An entry point is an import specifier, followed by this suffix if it uses the `browser` export condition. */
export const BROWSER = " (browser)";

export function runBin(name: string, args: string[]): string {
  for (const { bin, directory } of packages) if (bin?.[name]) return node([path.join(directory, bin[name]), ...args]);
  throw new Error(`no package provides the command ${name}`);
}

/** Loads entry points in plain Node, because test runners have their own module resolution and interop. */
export function runtimeExports(entries: string[], loader: "import" | "require"): Record<string, string[]> {
  const script = `(async () => {
    const names = {};
    for (const entry of process.argv.slice(1)) {
      names[entry] = Object.getOwnPropertyNames(await ${loader}(entry.replace("${BROWSER}", "")));
    }
    console.log(JSON.stringify(names));
  })()`;
  return {
    ...JSON.parse(node(["-e", script, ...entries.filter((entry) => !entry.endsWith(BROWSER))])),
    ...JSON.parse(node(["-C", "browser", "-e", script, ...entries.filter((entry) => entry.endsWith(BROWSER))])),
  };
}

function node(args: string[]): string {
  return execFileSync(process.execPath, args, { cwd: root, encoding: "utf8", stdio: "pipe" });
}
