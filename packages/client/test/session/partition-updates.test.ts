import { expect, it, vi } from "vitest";
import { PartitionUpdates } from "../../src/topics/partition-updates.ts";
import { TOPIC, testContext } from "../test-kit.ts";
import { ManualClock } from "../util/manual-clock.ts";

it("warns once if a topic has been replaced by one with fewer partitions", async () => {
  const clock = new ManualClock();
  const warn = vi.fn();
  const context = testContext(clock, { logger: { debug() {}, info() {}, warn, error() {} } });
  new PartitionUpdates({ topic: TOPIC, intervalMs: 1000, context, known: () => 3, onMore: async () => {} }).start();
  await clock.advance(5000);
  expect(warn.mock.calls).toMatchObject([[expect.stringContaining("from 3 to 0"), { topic: TOPIC }]]);
});
