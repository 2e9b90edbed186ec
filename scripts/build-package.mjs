// Builds the package in the current folder into dist/: ES modules (dist/esm) and CommonJS (dist/cjs), each with its
// own declarations. `--esm-only` leaves the CommonJS half out (private packages). It builds beside dist/ and swaps the
// two at the end, so that whoever runs from dist/ meanwhile finds it whole. Builds of one package may run at once; the
// last to end counts. `--out` replaces dist/ as the target, and arguments after `--` go to tsc.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const require = createRequire(import.meta.url);
const repository = join(dirname(fileURLToPath(import.meta.url)), "..");
const tsc = join(dirname(require.resolve("typescript/package.json")), "bin/tsc");
const { values: flags, positionals: compilerFlags } = parseArgs({
  options: { "esm-only": { type: "boolean" }, out: { type: "string", default: "dist" } },
  allowPositionals: true,
});
const folder = process.cwd();

const building = `dist.${process.pid}`;
const former = `${building}.former`;
const configOfCommonJs = `tsconfig.build.cjs.${process.pid}.json`;
process.on("exit", () => {
  for (const path of [building, former, configOfCommonJs]) rmSync(path, { recursive: true, force: true });
});
compile("tsconfig.build.json", "esm");
copyGenerated("esm");
if (!flags["esm-only"]) {
  // tsc resolves ${configDir} from the file it is given, so the config for CommonJS is written into the package.
  writeFileSync(configOfCommonJs, JSON.stringify({ extends: join(repository, "tsconfig.build.cjs.json") }));
  compile(configOfCommonJs, "cjs");
  writeFileSync(`${building}/cjs/package.json`, `${JSON.stringify({ type: "commonjs" })}\n`);
  copyGenerated("cjs");
}
swap();

/** Another build may put its own dist/ in place between the two renames: then that one is moved away as well. */
function swap() {
  for (;;) {
    rmSync(former, { recursive: true, force: true });
    renameUnless("ENOENT", flags.out, former);
    if (renameUnless("ENOTEMPTY", building, flags.out)) return;
  }
}

/** Whether it was renamed; false where it failed for that reason (EEXIST is another word for ENOTEMPTY). */
function renameUnless(reason, from, to) {
  try {
    renameSync(from, to);
    return true;
  } catch (error) {
    if (error.code === reason || (reason === "ENOTEMPTY" && error.code === "EEXIST")) return false;
    throw error;
  }
}

function compile(config, format) {
  const options = ["-p", config, "--outDir", `${building}/${format}`, ...compilerFlags];
  const { status } = spawnSync(process.execPath, [tsc, ...options], { stdio: "inherit", cwd: folder });
  if (status !== 0) process.exit(status ?? 1);
}

/** The generated codec is JavaScript with declarations of its own: tsc does not copy such a pair. */
function copyGenerated(format) {
  const source = "src/gen";
  if (!existsSync(source)) return;
  const target = `${building}/${format}/gen`;
  mkdirSync(target, { recursive: true });
  cpSync(`${source}/${format === "cjs" ? "cjs/" : ""}pulsar-api.js`, `${target}/pulsar-api.js`);
  writeFileSync(`${target}/pulsar-api.d.ts`, readFileSync(`${source}/pulsar-api.d.ts`));
}
