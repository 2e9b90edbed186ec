import { afterEach, expect, it, vi } from "vitest";

afterEach(() => {
  vi.unstubAllGlobals();
});

function blockEventLoop(): void {
  const until = performance.now() + 20;
  while (performance.now() < until);
}

it.each(["Node", "a browser"])("clears a timer in %s that has expired but not yet run", async (host) => {
  if (host === "a browser") vi.stubGlobal("setImmediate", undefined);
  vi.resetModules();
  const { systemClock: clock } = await import("../../src/internal/clock.ts");
  const called: string[] = [];
  const timer = clock.setTimeout(() => called.push("forgotten"), 1);
  await new Promise<void>((resolve) => {
    setTimeout(resolve, 1);
    // Makes both timers due, so they fire back to back.
    blockEventLoop();
  });
  clock.clearTimeout(timer);
  await new Promise<void>((resolve) => void clock.setTimeout(resolve, 5, true));
  expect(called).toEqual([]);
});

it("loads and combines signals without Node's timers and modules", async () => {
  vi.stubGlobal("setImmediate", undefined);
  vi.stubGlobal("clearImmediate", undefined);
  vi.resetModules();
  const { anySignal, systemClock } = await import("../../src/internal/index.ts");
  const source = new AbortController();
  vi.stubGlobal("process", undefined);
  const signal = anySignal(source.signal);
  vi.unstubAllGlobals();
  systemClock.clearTimeout(systemClock.setTimeout(() => source.abort("cleared"), 1));
  systemClock.setTimeout(() => source.abort("fired"), 1);
  await expect.poll(() => signal.reason).toBe("fired");
});
