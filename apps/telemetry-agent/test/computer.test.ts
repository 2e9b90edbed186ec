import { setTimeout as pause } from "node:timers/promises";
import { metrics } from "@pulsewire/messages";
import { expect, it } from "vitest";
import { Computer, parseTraffic } from "../src/computer.ts";

it("samples each metric once with the same timestamp", async () => {
  const computer = new Computer();
  await pause(20);
  const measurements = computer.measure();
  const known = Object.keys(metrics);
  expect(new Set(measurements.map(({ metric }) => metric)).size).toBe(measurements.length);
  expect(new Set(measurements.map(({ at }) => at)).size).toBe(1);
  for (const { metric, value } of measurements) {
    expect(known).toContain(metric);
    expect(value).toBeGreaterThanOrEqual(0);
    if (metrics[metric].unit === "share") expect(value).toBeLessThanOrEqual(1);
  }
});

it("sums traffic over all network interfaces except loopback", () => {
  const text = [
    "Inter-|   Receive                                                |  Transmit",
    " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed",
    "    lo:  900       1    0    0    0     0          0         0      900       1    0    0    0     0       0          0",
    "  eth0:  100       1    0    0    0     0          0         0       20       1    0    0    0     0       0          0",
    " wlan0:5000        1    0    0    0     0          0         0        3       1    0    0    0     0       0          0",
    "",
  ].join("\n");
  expect(parseTraffic(text)).toEqual({ received: 5100, sent: 23 });
});

it("returns undefined when network statistics are unavailable", () => {
  expect(parseTraffic(undefined)).toBeUndefined();
});
