import type { PulsarAdmin } from "@pulsewire/admin";
import { expect, it } from "vitest";
import { isCursorStalled } from "../../src/model/admin.ts";

function isStalled(cursor: object, maxReadPosition: string, subscription: object = { type: "Failover" }) {
  const admin = {
    topics: {
      getInternalStats: async () => ({ cursors: { s: cursor } }),
      getStats: async () => ({ subscriptions: { s: subscription } }),
    },
    request: async () => ({ maxReadPosition }),
  };
  return isCursorStalled(admin as unknown as PulsarAdmin, "t");
}

it.each([
  ["7:9", "7:20", true, true],
  ["9:5", "10:0", true, true],
  ["7:20", "7:20", true, true],
  ["7:21", "7:20", true, false],
  ["7:0", "7:-1", true, false],
  ["7:9", "7:20", false, false],
])("a cursor at %s of %s, waiting: %s, is stalled: %s", async (readPosition, last, waitingReadOp, expected) => {
  expect(await isStalled({ readPosition, waitingReadOp }, last)).toBe(expected);
});

const ready = { availablePermits: 1, unackedMessages: 0 };

it.each([
  ["every consumer is ready", 4, [ready, ready], true],
  ["there is nothing to replay", 0, [ready, ready], false],
  ["there is no consumer", 4, [], false],
  ["a consumer has no permits", 4, [ready, { ...ready, availablePermits: 0 }], false],
  ["a consumer holds a message", 4, [ready, { ...ready, unackedMessages: 1 }], false],
])("checks a Key_Shared cursor at the end of the topic when %s", async (_, msgInReplay, consumers, expected) => {
  const subscription = { type: "Key_Shared", msgInReplay, consumers };
  expect(await isStalled({ readPosition: "7:21", waitingReadOp: true }, "7:20", subscription)).toBe(expected);
});
