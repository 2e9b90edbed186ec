import { expect, it, vi } from "vitest";
import { createMessageRouter, type HashingScheme, type MessageRouter } from "../../src/producer/message-routing.ts";
import { type ProducerOptions, resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { ManualClock } from "../util/manual-clock.ts";

function routerOf(options: Partial<ProducerOptions<string>>, partitions: number, now = () => 0): MessageRouter<string> {
  const clock = new ManualClock();
  vi.spyOn(clock, "monotonicNow").mockImplementation(now);
  const resolved = resolveProducerOptions({ topic: "t", batchingEnabled: false, ...options });
  return createMessageRouter(resolved, { clock, random: () => 0.5 }, partitions);
}

/** The Java client's choices by partition count. Producers in both languages must agree on them. */
const JAVA: readonly (readonly [key: string, scheme: HashingScheme, expected: Readonly<Record<number, number>>])[] = [
  ["", "JavaStringHash", { 1: 0, 2: 0, 3: 0, 7: 0, 16: 0 }],
  ["a", "JavaStringHash", { 1: 0, 2: 1, 3: 1, 7: 6, 16: 1 }],
  ["b", "JavaStringHash", { 1: 0, 2: 0, 3: 2, 7: 0, 16: 2 }],
  ["a", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 2, 7: 4, 16: 2 }],
  ["b", "Murmur3_32Hash", { 1: 0, 2: 1, 3: 0, 7: 6, 16: 3 }],
  ["key", "JavaStringHash", { 1: 0, 2: 1, 3: 2, 7: 1, 16: 15 }],
  ["key", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 2, 7: 6, 16: 4 }],
  ["key-1", "JavaStringHash", { 1: 0, 2: 1, 3: 0, 7: 4, 16: 3 }],
  ["key-1", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 1, 7: 6, 16: 0 }],
  ["key-2", "JavaStringHash", { 1: 0, 2: 0, 3: 1, 7: 5, 16: 4 }],
  ["key-2", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 1, 7: 4, 16: 12 }],
  ["k1", "JavaStringHash", { 1: 0, 2: 0, 3: 0, 7: 6, 16: 6 }],
  ["k1", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 2, 7: 2, 16: 10 }],
  ["k2", "JavaStringHash", { 1: 0, 2: 1, 3: 1, 7: 0, 16: 7 }],
  ["k2", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 1, 7: 1, 16: 8 }],
  ["é", "JavaStringHash", { 1: 0, 2: 1, 3: 2, 7: 2, 16: 9 }],
  ["é", "Murmur3_32Hash", { 1: 0, 2: 1, 3: 1, 7: 3, 16: 7 }],
  ["ñandú", "JavaStringHash", { 1: 0, 2: 0, 3: 0, 7: 6, 16: 4 }],
  ["ñandú", "Murmur3_32Hash", { 1: 0, 2: 1, 3: 0, 7: 0, 16: 11 }],
  ["안녕", "JavaStringHash", { 1: 0, 2: 1, 3: 0, 7: 6, 16: 13 }],
  ["안녕", "Murmur3_32Hash", { 1: 0, 2: 1, 3: 0, 7: 1, 16: 15 }],
  ["열쇠", "JavaStringHash", { 1: 0, 2: 0, 3: 0, 7: 4, 16: 12 }],
  ["열쇠", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 2, 7: 3, 16: 8 }],
  ["日本語", "JavaStringHash", { 1: 0, 2: 1, 3: 2, 7: 5, 16: 7 }],
  ["日本語", "Murmur3_32Hash", { 1: 0, 2: 1, 3: 1, 7: 6, 16: 7 }],
  ["🙂", "JavaStringHash", { 1: 0, 2: 1, 3: 1, 7: 5, 16: 5 }],
  ["🙂", "Murmur3_32Hash", { 1: 0, 2: 1, 3: 0, 7: 4, 16: 3 }],
  ["mixed-한글-1", "JavaStringHash", { 1: 0, 2: 0, 3: 1, 7: 3, 16: 10 }],
  ["mixed-한글-1", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 2, 7: 2, 16: 0 }],
  ["ÿ", "JavaStringHash", { 1: 0, 2: 1, 3: 0, 7: 3, 16: 15 }],
  ["ÿ", "Murmur3_32Hash", { 1: 0, 2: 0, 3: 1, 7: 0, 16: 14 }],
];

it("routes keys to the same partitions as the Java client", () => {
  for (const [key, hashingScheme, expected] of JAVA) {
    for (const [count, partition] of Object.entries(expected)) {
      const router = routerOf({ hashingScheme }, Number(count));
      const chosen = router({ value: "v", key }, { numPartitions: Number(count) });
      expect(chosen, `${hashingScheme} of ${JSON.stringify(key)} over ${count}`).toBe(partition);
    }
  }
});

it("hashes a binary key as base64, as the Java client does", () => {
  const router = routerOf({}, 7);
  const key = Buffer.from([1, 2, 250]);
  const topic = { numPartitions: 7 };
  expect(router({ value: "v", key }, topic)).toBe(router({ value: "v", key: key.toString("base64") }, topic));
});

it("routes by key in SinglePartition mode and ignores the ordering key", () => {
  const router = routerOf({ messageRoutingMode: "SinglePartition" }, 3);
  const topic = { numPartitions: 3 };
  expect(router({ value: "v", key: "b" }, topic)).toBe(2);
  expect(router({ value: "v", orderingKey: Buffer.from("b") }, topic)).toBe(1);
});

it("switches partitions on every message with a publish delay of 0", () => {
  const router = routerOf({ batchingEnabled: true, batchingMaxPublishDelayMs: 0 }, 4);
  expect([4, 4, 4].map((numPartitions) => router({ value: "v" }, { numPartitions }))).toEqual([2, 3, 0]);
});

it("keeps a single partition when the topic grows", () => {
  const router = routerOf({ messageRoutingMode: "SinglePartition" }, 4);
  expect([4, 4, 8].map((numPartitions) => router({ value: "v" }, { numPartitions }))).toEqual([2, 2, 2]);
});

it("routes round-robin from a random partition when batching is off", () => {
  const router = routerOf({}, 3);
  expect([3, 3, 3, 4, 4].map((numPartitions) => router({ value: "v" }, { numPartitions }))).toEqual([1, 2, 0, 1, 2]);
});

it("stays on a partition for the switch interval when batching", () => {
  let now = 1000;
  const router = routerOf({ batchingEnabled: true }, 3, () => now);
  const chosen = [0, 9, 10, 19, 20, 35].map((elapsed) => {
    now = 1000 + elapsed;
    return router({ value: "v" }, { numPartitions: 3 });
  });
  expect(chosen).toEqual([1, 1, 2, 2, 0, 1]);
});

it("uses a custom router even for keyed messages", () => {
  const router = routerOf(
    { messageRoutingMode: "CustomPartition", messageRouter: ({ value }) => value?.length ?? 0 },
    3,
  );
  expect(router({ value: "two", key: "a" }, { numPartitions: 9 })).toBe(3);
});
