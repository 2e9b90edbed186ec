// @module-tag long
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const LIBRARIES = ["Zod", "Valibot", "ArkType"];
const HANG_MS = 300_000;
const options = { timeout: HANG_MS + 30_000 };

/** Resolves with the output. A separate process, because running out of memory aborts it. */
async function runWithSmallHeap(file: string, library: string): Promise<string> {
  const args = ["--max-old-space-size=256", "--expose-gc", fileURLToPath(new URL(file, import.meta.url)), library];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { timeout: HANG_MS });
  return stdout + stderr;
}

it.each([...LIBRARIES, "Zod 4.0", "Zod 3"])(
  "stops %s on costly values, and not on large ones",
  options,
  async (library) => {
    expect(await runWithSmallHeap("costly-decoding.mjs", library)).toBe("");
  },
);

it.each(LIBRARIES)(
  "keeps routes, the gateway, workers, NestJS and requests running with %s",
  options,
  async (library) => {
    const log = await runWithSmallHeap("costly-services.mjs", library);
    expect(log).toContain("maxValidationBytes");
    expect(log.length).toBeLessThan(100_000);
  },
);
