// @module-tag quick
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it, onTestFinished, vi } from "vitest";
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

it("lists only a few combined signals in a long-lived source, also through nesting", () => {
  const any = vi.spyOn(AbortSignal, "any");
  onTestFinished(() => any.mockRestore());
  const { signal } = new AbortController();
  const nested = anySignal(signal);
  for (let count = 0; count < 500; count++) anySignal(count % 2 === 0 ? signal : nested, new AbortController().signal);
  const uses = any.mock.calls.filter(([sources]) => [...sources].some((used) => used === signal || used === nested));
  expect(uses.length).toBeLessThan(50);
});

it("aborts every combined signal that only its listener refers to, after a garbage collection", async () => {
  setFlagsFromString("--expose-gc");
  const source = new AbortController();
  const reasons: unknown[] = [];
  for (let count = 0; count < 500; count++) {
    anySignal(source.signal).addEventListener("abort", function (this: AbortSignal) {
      reasons.push(this.reason);
    });
  }
  await setImmediate();
  runInNewContext("gc")();
  await setImmediate();
  source.abort("stop");
  expect(reasons).toEqual(Array.from({ length: 500 }, () => "stop"));
});
