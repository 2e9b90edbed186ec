import { expect, it, onTestFinished, vi } from "vitest";

it("calls back after the turn where setImmediate is missing", async () => {
  onTestFinished(() => {
    vi.unstubAllGlobals();
    vi.resetModules();
  });
  vi.stubGlobal("setImmediate", undefined);
  vi.resetModules();
  const { afterTurn, setImmediate } = await import("../../src/internal/timers.ts");
  expect(setImmediate).toBeUndefined();
  const order: string[] = [];
  await new Promise<void>((resolve) => {
    afterTurn(() => {
      order.push("callback");
      resolve();
    });
    queueMicrotask(() => order.push("microtask"));
  });
  expect(order).toEqual(["microtask", "callback"]);
});

it("cancels the system clock's timers where a polyfill defines only setImmediate", async () => {
  onTestFinished(() => {
    vi.unstubAllGlobals();
    vi.resetModules();
  });
  vi.stubGlobal("clearImmediate", undefined);
  vi.resetModules();
  const { systemClock } = await import("../../src/internal/clock.ts");
  const fired = await new Promise<object>((resolve) => {
    const timer = systemClock.setTimeout(() => resolve(timer), 0, true);
  });
  expect(() => systemClock.clearTimeout(fired)).not.toThrow();
});
