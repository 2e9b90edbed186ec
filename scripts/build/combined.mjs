// Builds the combined `pulsewire` package for git installs. Copies each published package to dist/<name> and rewrites
// imports between them as relative paths. Uses only the root's dependencies, since npm and Yarn install no others.
import { execFileSync, execSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, posix, resolve } from "node:path";
import { copy, remove } from "../lib/files.mjs";
import { combinedPath, copiedPaths, publishedPackages } from "../lib/published-packages.mjs";
import { repository } from "../pnpm.mjs";
import { buildTarballs } from "./tarballs.mjs";

/** @import { PublishedPackage } from "../lib/published-packages.mjs" */

// Type checking would need every package's dev dependencies, and with isolatedDeclarations it does not affect the output.
// Only bundles get source maps: one per module would double the number of files to install.
const compilerFlags = ["--noCheck", "--sourceMap", "false", "--declarationMap", "false"];
// Leaves out the examples in doc comments, which users copy.
const internalImport = /(?<=\b(?:from |import |import\(|require\()")(?=@pulsewire)(?<!^ *\* .*)@pulsewire\/([^"]+)/gm;

process.chdir(repository);
const { exports } = JSON.parse(readFileSync("package.json", "utf8"));
if (isNeeded(process.env)) {
  remove("dist");
  for (const each of publishedPackages()) build(each);
  // Before the rewrite, since the tarballs import each other by name.
  buildTarballs("dist/tarballs", (each) => combinedPath(each, ""));
  for (const file of readdirSync("dist", { recursive: true })) {
    if (/\.[cm]?[jt]s$/.test(file)) rewriteImports(`dist/${file.replaceAll("\\", "/")}`);
  }
}

/**
 * For a git dependency, npm runs `prepare` twice, Yarn runs it once, and pnpm runs `prepare` and then `prepack`.
 * pnpm also runs `prepare` on every install in a clone, which must stay fast.
 * @param {NodeJS.ProcessEnv} env
 */
function isNeeded({ npm_lifecycle_event: hook, npm_command: command = "", npm_config_local_prefix: project }) {
  if (hook === "prepare") return !existsSync("node_modules/.modules.yaml") && !existsSync("dist");
  // npm also treats `prepack` as the pre-script of `npm run pack`, which packs only the scoped packages.
  return !(command.startsWith("run") && project === repository);
}

/** @param {PublishedPackage} source */
function build(source) {
  const { folder, scripts, version, type, sideEffects, browser } = source;
  const target = resolve(combinedPath(source, ""));
  mkdirSync(target, { recursive: true });
  const options = { cwd: folder, stdio: "inherit" };
  if (scripts.generate !== undefined) execSync(scripts.generate, options);
  const args = [resolve("scripts/build/package.mjs"), "--out", join(target, "dist"), "--", ...compilerFlags];
  execFileSync(process.execPath, args, options);
  for (const file of copiedPaths(source)) if (file !== "dist") copy(join(folder, file), join(target, file));
  // The commands read their version from this file, and bundlers read the other fields from the nearest package.json.
  writeFileSync(join(target, "package.json"), `${JSON.stringify({ version, type, sideEffects, browser })}\n`);
}

/** @param {string} file */
function rewriteImports(file) {
  const condition = /\/dist\/cjs\/|\.c[jt]s$/.test(file) ? "require" : "import";
  const text = readFileSync(file, "utf8");
  const rewritten = text.replace(internalImport, (specifier, subpath) => {
    const target = exports[`./${subpath}`];
    if (target === undefined)
      throw new Error(`${file} imports ${specifier}, which the root package.json does not export`);
    return posix.relative(posix.dirname(file), target[condition]);
  });
  if (rewritten !== text) writeFileSync(file, rewritten);
}
