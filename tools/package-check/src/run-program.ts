import { spawnSync } from "node:child_process";

export interface ProgramResult {
  readonly code: number | null;
  readonly output: string;
}

/** Returns the environment without the test runner's variables. */
export function inheritedEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) =>
        !/^(VITEST|NODE_ENV|NODE_OPTIONS|NODE_PATH|GIT_(DIR|INDEX_FILE|WORK_TREE)$|TEST$|npm_package_|npm_lifecycle_)/u.test(
          name,
        ),
    ),
  );
}

/** Runs a program to completion with `settings` in its environment. */
export function runProgram(
  file: string,
  args: readonly string[],
  cwd: string,
  settings: Readonly<Record<string, string>> = {},
): ProgramResult {
  const { status, stdout, stderr, error } = spawnSync(file, args, {
    cwd,
    env: { ...inheritedEnvironment(), ...settings },
    encoding: "utf8",
  });
  return { code: status, output: error === undefined ? `${stdout}${stderr}` : String(error) };
}

/** Runs a program and returns its output. Throws if it fails. */
export function runOrThrow(
  file: string,
  args: readonly string[],
  cwd: string,
  settings: Readonly<Record<string, string>> = {},
): string {
  const { code, output } = runProgram(file, args, cwd, settings);
  if (code !== 0) throw new Error(`${file} ${args.join(" ")} exited with code ${code}:\n${output}`);
  return output;
}
