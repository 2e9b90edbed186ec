// @module-tag long
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";

const script = fileURLToPath(new URL("fuzz.mjs", import.meta.url));
/** Only ends an endless loop. The worst cases need about 20 s of CPU time, and share it with six other test files. */
const HANG_MS = 600_000;

// A separate process, because running out of memory aborts it and an endless loop cannot be interrupted.
it.each(["worst-cases", "mutations"])(
  "decoders survive %s with a 256 MB heap",
  { timeout: HANG_MS + 30_000 },
  async (mode) => {
    const failure = await new Promise<string | undefined>((resolve) => {
      execFile(process.execPath, ["--max-old-space-size=256", script, mode], { timeout: HANG_MS }, (error, stdout) => {
        const last = stdout.trim().split("\n").at(-1);
        resolve(error === null ? undefined : `${last}: ${error.killed ? "timed out" : error.message}`);
      });
    });
    expect(failure).toBeUndefined();
  },
);
