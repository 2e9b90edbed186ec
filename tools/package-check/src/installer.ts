import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { repository } from "./repository.ts";
import { runOrThrow } from "./run-program.ts";

/**
 * Assembles what `npx <git URL> add` runs from the workspace's build, which saves compiling everything again. `edition`
 * goes in `dist/edition` of the protocol and the drop-in, so that tests can tell two builds apart. Returns the command line.
 */
export function createInstaller(folder: string, edition: string): string {
  const { files, bin } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8")) as {
    readonly files: readonly string[];
    readonly bin: { readonly pulsewire: string };
  };
  for (const file of ["package.json", ...files.filter((each) => each !== "dist")])
    cpSync(join(repository, file), join(folder, file), { recursive: true });
  for (const [name, source] of [
    ["protocol", "protocol"],
    ["pulsar-client", "compat"],
  ] as const) {
    const filter = (path: string): boolean => basename(path) !== "node_modules";
    cpSync(join(repository, "packages", source), join(folder, name), { recursive: true, filter });
    writeFileSync(join(folder, name, "dist", "edition"), edition);
  }
  const program = `
    import { existsSync } from "node:fs";
    import { buildTarballs } from "${pathToFileURL(join(repository, "scripts", "build", "tarballs.mjs")).href}";
    buildTarballs("dist/tarballs", ({ subpath, folder }) => (existsSync(subpath) ? subpath : folder));`;
  runOrThrow(process.execPath, ["--input-type=module", "--eval", program], folder);
  return `node "${join(folder, bin.pulsewire)}" add`;
}
