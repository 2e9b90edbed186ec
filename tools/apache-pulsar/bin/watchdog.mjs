// Cleans up after its parent process. Reads these commands from stdin:
//   +process PID   -process PID   +folder PATH   -folder PATH
// When stdin closes, including when the parent dies, kills the registered processes and removes the registered
// directories. Ignores signals, because Ctrl-C reaches every process in the terminal.
import { rmSync } from "node:fs";
import { createInterface } from "node:readline";

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});

const guarded = { process: new Set(), folder: new Set() };

const lines = createInterface({ input: process.stdin });
lines.on("line", (line) => {
  const match = /^([+-])(process|folder) (.+)$/u.exec(line);
  if (match === null) return;
  const [, sign, kind, value] = match;
  if (sign === "+") guarded[kind].add(value);
  else guarded[kind].delete(value);
});
lines.on("close", () => {
  for (const pid of guarded.process) {
    try {
      process.kill(Number(pid), "SIGKILL");
    } catch {
      // Already exited.
    }
  }
  for (const path of guarded.folder) {
    try {
      // Retry, because a process that was just killed may still be writing.
      rmSync(path, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
    } catch {
      // The parent is gone, so there is nowhere to report the error.
    }
  }
});
