import { expect, it } from "vitest";
import { timeOf } from "../src/messages/time-text.ts";

it("prints each time as a Date does, whichever came before it", () => {
  const times = [0, 7, 999, 1000, 1050, 999, -1, -1000, -1001, 1_700_000_000_123, Date.UTC(10_000) - 1];
  expect(times.map(timeOf)).toEqual(times.map((ms) => new Date(ms).toISOString()));
});

it("prints a time after the year 9999 as a number", () => {
  expect([Date.UTC(10_000), 2 ** 63].map(timeOf)).toEqual([Date.UTC(10_000), 2 ** 63]);
});
