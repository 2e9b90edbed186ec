import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

/** Runs a program that prints `[row, result]` for each argument. It replaces the timers, so it needs its own process. */
export async function runRows<Result>(program: URL, rows: readonly string[]): Promise<ReadonlyMap<string, Result>> {
  const args = ["--no-warnings", "--import=tsx", fileURLToPath(program), ...rows];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  const lines = stdout.trim().split("\n");
  return new Map(lines.map((line) => JSON.parse(line)));
}
