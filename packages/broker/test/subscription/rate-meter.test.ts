import { expect, it } from "vitest";
import { RateMeter } from "../../src/subscription/consumer/rate-meter.ts";

it("reports the rate of the last full minute, however rarely it is read", () => {
  const meter = new RateMeter(0);
  const hourMs = 3_600_000;
  for (let second = 0; second < 90; second++) meter.add(5, hourMs + second * 1000);
  expect(meter.perSecond(hourMs + 90_000)).toBe(5);
  expect(meter.perSecond(2 * hourMs)).toBe(0);
});
