import { Backoff, DEFAULT_BACKOFF } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";

it("doubles from 100 ms to a minute and stays there", () => {
  const backoff = new Backoff(DEFAULT_BACKOFF, () => 0);
  const delays = Array.from({ length: 12 }, () => backoff.next());
  expect(delays).toEqual([100, 200, 400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200, 60_000, 60_000]);
});

it("shortens each delay by at most a tenth", () => {
  const backoff = new Backoff(DEFAULT_BACKOFF, () => 0.999);
  expect([backoff.next(), backoff.next(), backoff.next()]).toEqual([91, 181, 361]);
});

it("starts over after a reset", () => {
  const backoff = new Backoff({ initialMs: 7, maxMs: 10, unreachableMaxMs: 10 }, () => 0);
  expect([backoff.next(), backoff.next()]).toEqual([7, 10]);
  backoff.reset();
  expect(backoff.next()).toBe(7);
});

it("caps a delay and doubles from the cap", () => {
  const backoff = new Backoff(DEFAULT_BACKOFF, () => 0);
  const delays = Array.from({ length: 8 }, () => backoff.next(2000));
  expect(delays).toEqual([100, 200, 400, 800, 1600, 2000, 2000, 2000]);
  expect([backoff.next(), backoff.next()]).toEqual([4000, 8000]);
});

it("caps a custom policy's delays and replaces invalid ones with initialMs", () => {
  const answers = [5, 0.5, Number.POSITIVE_INFINITY, Number.NaN, -1, "x" as unknown as number];
  const asked: number[] = [];
  const policy = (attempt: number): number => {
    asked.push(attempt);
    if (attempt > answers.length) throw new Error("no more");
    return answers[attempt - 1] ?? 0;
  };
  const backoff = new Backoff({ ...DEFAULT_BACKOFF, policy }, () => 0);
  expect(Array.from({ length: 7 }, () => backoff.next())).toEqual([5, 1, 60_000, 100, 100, 100, 100]);
  backoff.reset();
  expect([backoff.next(), backoff.next(3)]).toEqual([5, 1]);
  expect(asked).toEqual([1, 2, 3, 4, 5, 6, 7, 1, 2]);
});
