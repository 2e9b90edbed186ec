import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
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
  // Windows needs a shell to run mvn.cmd, and Node does not quote for it.
  const shell = process.platform === "win32" && file.endsWith(".cmd");
  const quote = (word: string): string => (shell && /[\s&()^]/u.test(word) ? `"${word}"` : word);
  const child = spawn(quote(file), args.map(quote), { stdio: ["ignore", "pipe", "pipe"], shell });
  const onAbort = (): void => {
    child.kill("SIGKILL");
  };
  deadline.signal.addEventListener("abort", onAbort);
  let output = "";
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY }).on("line", (line) => {
      output += `${line}\n`;
      onLine?.(line);
    });
  }
  try {
    await once(child, "close");
    deadline.check();
    return { code: child.exitCode, output };
  } finally {
    deadline.signal.removeEventListener("abort", onAbort);
  }
}
