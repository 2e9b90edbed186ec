import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ownCallback } from "../src/own-callback.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }));
afterEach(async () => {
  await nextTurn();
  vi.useRealTimers();
});

/** Asks for callbacks one at a time, and returns how many came in each turn of the event loop. */
async function callsPerTurn(count: number, callMs: number): Promise<number[]> {
  const turns: number[] = [];
  let calls = 0;
  for (let left = count; left > 0; left--) {
    await ownCallback();
    if (calls++ === 0) {
      setImmediate(() => {
        turns.push(calls);
        calls = 0;
      });
    }
    vi.advanceTimersByTime(callMs);
  }
  await nextTurn();
  return turns;
}

it("shares a turn among many quick calls, but not all", async () => {
  const turns = await callsPerTurn(300, 0);
  expect(turns.length).toBeLessThan(20);
  expect(Math.max(...turns)).toBe(32);
});

it("lets the event loop run after a slow call", async () => {
  expect(await callsPerTurn(50, 100)).toEqual(Array(50).fill(1));
});

it.each([0, 100])(
  "serves callers in order, each after the microtasks of the last, if they take %i ms",
  async (callMs) => {
    const events: number[] = [];
    await Promise.all(
      Array.from({ length: 100 }, async (_, caller) => {
        for (let round = 0; round < 3; round++) {
          await ownCallback();
          events.push(caller);
          vi.advanceTimersByTime(callMs);
          for (let step = 0; step < 10; step++) await Promise.resolve();
          events.push(caller);
        }
      }),
    );
    expect(events).toEqual(Array.from({ length: 600 }, (_, index) => Math.floor(index / 2) % 100));
  },
);

it("keeps the process alive only while a caller waits, and for one more turn", async () => {
  const immediates = (): number => process.getActiveResourcesInfo().filter((name) => name === "Immediate").length;
  const called = ownCallback();
  expect(immediates()).toBeGreaterThan(0);
  await called;
  await callsPerTurn(100, 0);
  await new Promise((resolve) => setTimeout(resolve));
  expect(immediates()).toBe(0);
});
