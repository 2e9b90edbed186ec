import { spawnSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type FoundProgram, packageFolder } from "./find-programs.ts";

const workFolder = join(packageFolder, ".pulsewire");

export const compiledFolder: string = join(workFolder, "compiled");

/** Test runners select files by extension, and Jest needs CommonJS. */
const extensions = {
  node: { source: { ts: "ts", js: "js" }, compiled: "js" },
  vitest: { source: { ts: "test.ts", js: "test.js" }, compiled: "test.js" },
  jest: { source: { ts: "test.cts", js: "test.cjs" }, compiled: "test.cjs" },
} as const;

export function compiledName({ name, runner }: FoundProgram): string {
  return `${name}.${extensions[runner].compiled}`;
}

/** Points a program at the test's broker and a free port, which `expectSuccess` passes in the environment. */
function redirect(source: string): string {
  return source
    .replaceAll('"pulsar://localhost:6650"', "String(process.env.PULSAR_SERVICE_URL)")
    .replaceAll('"http://localhost:8080"', "String(process.env.PULSAR_ADMIN_URL)")
    .replaceAll('"ws://localhost:8080"', "String(process.env.PULSAR_WEBSOCKET_URL)")
    .replaceAll(/(?<=\.listen\()3000\b/gu, "Number(process.env.PORT)");
}

/** Compiles all programs in one run. Returns the compiler's errors by program name. */
export function compilePrograms(programs: readonly FoundProgram[]): ReadonlyMap<string, string> {
  rmSync(workFolder, { recursive: true, force: true });
  mkdirSync(join(workFolder, "programs"), { recursive: true });
  for (const { name, language, runner, source } of programs) {
    writeFileSync(join(workFolder, "programs", `${name}.${extensions[runner].source[language]}`), redirect(source));
  }
  const tsc = join(packageFolder, "node_modules", "typescript", "bin", "tsc");
  const options = { cwd: packageFolder, encoding: "utf8" } as const;
  const { status, stdout } = spawnSync(process.execPath, [tsc, "-p", "tsconfig.programs.json"], options);
  // Stops Vitest from using this package's configuration.
  writeFileSync(join(compiledFolder, "vitest.config.js"), "export default {};\n");
  const compileErrors = new Map<string, string>();
  if (status === 0) return compileErrors;
  for (const line of stdout.split("\n")) {
    const name = /^\.pulsewire\/programs\/([^.]+)\./u.exec(line.replaceAll("\\", "/"))?.[1];
    if (name !== undefined) compileErrors.set(name, `${compileErrors.get(name) ?? ""}${line}\n`);
  }
  if (compileErrors.size === 0) throw new Error(`failed to compile the programs:\n${stdout}`);
  return compileErrors;
}
