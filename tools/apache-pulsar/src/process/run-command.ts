import { spawn } from "node:child_process";
import { StringDecoder } from "node:string_decoder";
import type { Deadline } from "../deadline.ts";

export interface CommandResult {
  /** Exit code, or null if killed by a signal. */
  readonly code: number | null;
  /** Interleaved stdout and stderr. */
  readonly output: string;
}

/**
 * Runs a command to completion, calling `onLine` for each line of output. Rejects if it can't be spawned. Kills it and
 * rejects if the deadline passes.
 */
export async function runCommand(
  file: string,
  args: readonly string[],
  deadline: Deadline,
  onLine?: (line: string) => void,
): Promise<CommandResult> {
  deadline.check();
  // Windows needs a shell to run mvn.cmd.
  const shell = process.platform === "win32" && file.endsWith(".cmd");
  const child = spawn(file, [...args], { stdio: ["ignore", "pipe", "pipe"], shell });
  const onAbort = (): void => {
    child.kill("SIGKILL");
  };
  deadline.signal.addEventListener("abort", onAbort);
  let output = "";
  let rest = "";
  const decoder = new StringDecoder("utf8");
  const onData = (chunk: Buffer): void => {
    const text = decoder.write(chunk);
    output += text;
    if (onLine === undefined) return;
    const lines = (rest + text).split(/\r?\n/u);
    rest = lines.pop() ?? "";
    for (const line of lines) onLine(line);
  };
  child.stdout.on("data", onData);
  child.stderr.on("data", onData);
  try {
    const code = await new Promise<number | null>((resolve, reject) => {
      child.once("error", reject);
      child.once("close", resolve);
    });
    deadline.check();
    return { code, output };
  } finally {
    deadline.signal.removeEventListener("abort", onAbort);
  }
}
