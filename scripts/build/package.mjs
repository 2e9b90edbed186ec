// Builds the current package as ES modules (dist/esm) and CommonJS (dist/cjs), each with declarations. Builds into a
// temporary directory and then swaps it in, so running programs never see a partial build. Concurrent builds are safe:
// the last to finish wins.
// `--esm-only` skips CommonJS (for private packages), `--out` sets the target, and arguments after `--` go to tsc.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { copy, remove, renameFolder } from "../lib/files.mjs";
import { bundle, bundleEntries } from "./bundle.mjs";

const require = createRequire(import.meta.url);
const repository = join(dirname(fileURLToPath(import.meta.url)), "..", "..");
const tsc = join(dirname(require.resolve("typescript/package.json")), "bin/tsc");
const { values: flags, positionals: compilerFlags } = parseArgs({
  options: { "esm-only": { type: "boolean" }, out: { type: "string", default: "dist" } },
  allowPositionals: true,
});
const folder = process.cwd();

const building = `dist.${process.pid}`;
const previous = `${building}.former`;
const commonJsConfig = `tsconfig.build.cjs.${process.pid}.json`;
process.on("exit", () => {
  for (const path of [building, previous, commonJsConfig]) remove(path);
});
const formats = flags["esm-only"] ? ["esm"] : ["esm", "cjs"];
const entries = bundleEntries(JSON.parse(readFileSync("package.json", "utf8")));
if (entries === undefined) compileModules();
else await compileBundles(entries);
if (!flags["esm-only"]) writeFileSync(`${building}/cjs/package.json`, `${JSON.stringify({ type: "commonjs" })}\n`);
for (const format of formats) copyUncompiled(format);
swap();

function compileModules() {
  compile("tsconfig.build.json", "esm");
  if (flags["esm-only"]) return;
  // tsc resolves ${configDir} from the file it is given, so the config for CommonJS is written into the package.
  writeFileSync(commonJsConfig, JSON.stringify({ extends: join(repository, "tsconfig.build.cjs.json") }));
  compile(commonJsConfig, "cjs");
}

/** tsc only checks the types and writes the declarations, which are the same for both formats. */
async function compileBundles(entries) {
  compile("tsconfig.build.json", "esm", "--emitDeclarationOnly");
  if (!flags["esm-only"]) copy(`${building}/esm`, `${building}/cjs`);
  await Promise.all(
    formats.map((format) => bundle(entries, { format, dir: `${building}/${format}`, sourcemap: true })),
  );
}

/** Retries if a concurrent build creates dist/ between the two renames. */
function swap() {
  for (;;) {
    remove(previous);
    renameUnless("ENOENT", flags.out, previous);
    if (renameUnless("ENOTEMPTY", building, flags.out)) return;
  }
}

/** Returns false if the rename fails with the given error code. Treats EEXIST as ENOTEMPTY. */
function renameUnless(reason, from, to) {
  try {
    renameFolder(from, to);
    return true;
  } catch (error) {
    if (error.code === reason || (reason === "ENOTEMPTY" && error.code === "EEXIST")) return false;
    throw error;
  }
}

function compile(config, format, ...more) {
  const options = ["-p", config, "--outDir", `${building}/${format}`, ...more, ...compilerFlags];
  // Packages are built side by side, and each further checker would repeat much of the first one's work.
  const { status } = spawnSync(process.execPath, [tsc, "--checkers", "1", ...options], {
    stdio: "inherit",
    cwd: folder,
  });
  if (status !== 0) process.exit(status ?? 1);
}

/** Copies .cjs files and generated declarations, because tsc emits neither. */
function copyUncompiled(format) {
  for (const file of readdirSync("src", { recursive: true, encoding: "utf8" })) {
    if (/\.(cjs|d\.ts)$/.test(file)) copy(`src/${file}`, `${building}/${format}/${file}`);
  }
}
