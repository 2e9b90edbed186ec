import { expect, it } from "vitest";
import { createReconnectLimiter } from "../../src/session/reconnect-limiter.ts";
import { ManualClock } from "../util/manual-clock.ts";

it("allows a burst of 200 attempts, then 1,000 per second", () => {
  const limiter = createReconnectLimiter(new ManualClock());
  const waits = Array.from({ length: 2200 }, () => limiter.reserve());
  expect(waits.slice(0, 200).every((wait) => wait === 0)).toBe(true);
  expect([waits[200], waits[1199], waits[2199]]).toEqual([1, 1000, 2000]);
});

it("refills over time", async () => {
  const clock = new ManualClock();
  const limiter = createReconnectLimiter(clock);
  for (let turns = 0; turns < 300; turns++) limiter.reserve();
  await clock.advance(250);
  const waits = Array.from({ length: 150 }, () => limiter.reserve());
  expect(waits.every((wait) => wait === 0)).toBe(true);
  expect(limiter.reserve()).toBe(1);
});
