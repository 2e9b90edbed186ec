// `pnpm release:version 0.2.0` gives every published package that version. It needs no registry.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages } from "../lib/published-packages.mjs";
import { repository } from "../pnpm.mjs";

const [version = ""] = process.argv.slice(2);
if (/^\d+\.\d+\.\d+$/.test(version)) {
  for (const folder of [repository, ...publishedPackages().map((each) => each.folder)])
    replace(join(folder, "package.json"), /(?<=^ {2}"version": ")[^"]*/m);
  // The client has its version inlined, so that it can report it to brokers without reading a file.
  replace(join(repository, "packages/client/src/util/client-version.ts"), /(?<=PACKAGE_VERSION = ")[^"]*/);
} else {
  console.error(`expected a version such as 0.2.0, got "${version}"`);
  process.exitCode = 1;
}

/** @type {(file: string, pattern: RegExp) => void} */
function replace(file, pattern) {
  const text = readFileSync(file, "utf8");
  if (!pattern.test(text)) throw new Error(`found no version in ${file}`);
  writeFileSync(file, text.replace(pattern, version));
}
