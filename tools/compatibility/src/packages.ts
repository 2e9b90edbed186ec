import { execFileSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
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

function binFile(name: string): string {
  for (const { bin, directory } of packages) if (bin?.[name]) return path.join(directory, bin[name]);
  throw new Error(`no package provides the command ${name}`);
}

export function runBin(name: string, args: string[]): string {
  return node([binFile(name), ...args]);
}

/** Returns the help of commands such as `pulsewire topics list`. They share a process, which loads the packages once. */
export function helpTexts(commands: string[]): string[] {
  const runs = commands.map((command, index) => {
    const [name = "", ...args] = command.split(" ");
    // The query makes Node run the file again.
    return [`${pathToFileURL(binFile(name)).href}?${index}`, ...args, "--help"];
  });
  const script = `
    const texts = [];
    // plan and apply end the process shortly after they return.
    process.exit = () => {};
    process.stdout.write = (text) => (texts[texts.length - 1] += text);
    for (const args of JSON.parse(process.argv[1])) {
      texts.push("");
      process.argv = [process.execPath, ...args];
      await import(args[0]);
      if (process.exitCode) throw new Error("failed to run " + args.join(" "));
    }
    delete process.stdout.write;
    console.log(JSON.stringify(texts));`;
  return JSON.parse(node(["--input-type=module", "-e", script, JSON.stringify(runs)]));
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
