import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const run = promisify(execFile);

/**
 * Runs a program from interop/pulsar-client. These programs import this repository's code only as `pulsar-client`.
 * Resolves with the lines of stdout once the program exits on its own. Rejects if it fails or writes to stderr.
 */
export async function runProgram(
  name: string,
  env: Readonly<Record<string, string | undefined>>,
  signal: AbortSignal,
): Promise<string[]> {
  const file = fileURLToPath(new URL(`../../interop/pulsar-client/${name}`, import.meta.url));
  const { stdout, stderr } = await run(process.execPath, [file], { env: { ...process.env, ...env }, signal });
  if (stderr !== "") throw new Error(`${name}: ${stderr}`);
  return stdout.trimEnd().split("\n");
}
