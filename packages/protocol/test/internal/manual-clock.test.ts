import { expect, it } from "vitest";
import { ManualClock } from "../../src/internal/manual-clock.ts";

it("runs no timers until advanced", () => {
  const clock = new ManualClock(1000);
  let fired = 0;
  clock.setTimeout(() => fired++, 0);
  expect(clock.now()).toBe(1000);
  expect(fired).toBe(0);
  clock.advance(0);
  expect(fired).toBe(1);
});

it("runs due timers in order, each at its scheduled time", () => {
  const clock = new ManualClock(0);
  const seen: string[] = [];
  clock.setTimeout(() => seen.push(`late ${clock.now()}`), 30);
  clock.setTimeout(() => seen.push(`early ${clock.now()}`), 10);
  clock.setTimeout(() => seen.push(`early too ${clock.now()}`), 10);
  clock.setTimeout(() => seen.push("never"), 31);
  clock.advance(30);
  expect(seen).toEqual(["early 10", "early too 10", "late 30"]);
  expect(clock.nextTimerAtMs).toBe(31);
});

it("runs timers scheduled during the same advance", () => {
  const clock = new ManualClock(0);
  const seen: number[] = [];
  const tick = (): void => {
    seen.push(clock.now());
    clock.setTimeout(tick, 10);
  };
  clock.setTimeout(tick, 10);
  clock.advance(35);
  expect(seen).toEqual([10, 20, 30]);
  expect(clock.now()).toBe(35);
});

it("skips a timer cleared by an earlier one", () => {
  const clock = new ManualClock(0);
  const seen: string[] = [];
  clock.setTimeout(() => clock.clearTimeout(second), 5);
  const second = clock.setTimeout(() => seen.push("second"), 5);
  clock.clearTimeout(undefined);
  clock.advance(5);
  expect(seen).toEqual([]);
  expect(clock.pendingTimers).toBe(0);
});

it("runs the remaining timers before rethrowing a callback's error", () => {
  const clock = new ManualClock(0);
  let fired = 0;
  clock.setTimeout(() => {
    throw new Error("mine");
  }, 1);
  clock.setTimeout(() => fired++, 2);
  expect(() => clock.advance(5)).toThrow("mine");
  expect(fired).toBe(1);
  expect(clock.now()).toBe(5);
});

it("keeps timer deadlines when set back", () => {
  const clock = new ManualClock(1000);
  let fired = 0;
  clock.setTimeout(() => fired++, 10);
  clock.set(500);
  clock.set(1009);
  expect(fired).toBe(0);
  clock.set(1010);
  expect(fired).toBe(1);
});

it("rejects invalid durations and times", () => {
  const clock = new ManualClock(0);
  for (const ms of [-1, Number.NaN, Number.POSITIVE_INFINITY]) expect(() => clock.advance(ms)).toThrow(RangeError);
  expect(() => clock.set(Number.NaN)).toThrow(RangeError);
  expect(() => new ManualClock(Number.POSITIVE_INFINITY)).toThrow(RangeError);
});

it("throws on an endless chain of zero-delay timers", () => {
  const clock = new ManualClock(0);
  const again = (): void => {
    clock.setTimeout(again, 0);
  };
  again();
  expect(() => clock.advance(1)).toThrow("rescheduling itself");
});
