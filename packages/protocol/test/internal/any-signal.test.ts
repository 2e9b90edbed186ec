import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { anySignal } from "../../src/internal/any-signal.ts";

it.each([
  ["a direct", () => AbortSignal.timeout(200)],
  ["a nested", () => anySignal(AbortSignal.timeout(200))],
])("aborts with %s timeout signal after a garbage collection", async (_, createSource) => {
  setFlagsFromString("--expose-gc");
  const signal = anySignal(new AbortController().signal, createSource());
  await setImmediate();
  runInNewContext("gc")();
  await expect.poll(() => signal.aborted, { timeout: 3000 }).toBe(true);
});
