import type { Consumer, Reader } from "@pulsewire/client";
import { expect, it } from "vitest";
import { toConsumer } from "../src/consumer.ts";
import { MessageId } from "../src/message-id.ts";
import { toReader } from "../src/reader.ts";

/** Has a message queued, and completes a seek without another turn of the event loop. */
const native = {
  state: "ready",
  queuedMessages: 1,
  receive: async () => ({}),
  readNext: async () => ({}),
  hasMessageAvailable: async () => true,
  seek: () => new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve))),
};
const consumer = toConsumer(native as unknown as Consumer<Uint8Array>);
const reader = toReader(native as unknown as Reader<Uint8Array>);

it.each([
  ["a consumer's seek()", () => consumer.receive(), () => consumer.seek(MessageId.earliest())],
  ["a consumer's seekTimestamp()", () => consumer.receive(), () => consumer.seekTimestamp(0)],
  ["a reader's seek()", () => reader.readNext(), () => reader.seek(MessageId.earliest())],
  ["a reader's seekTimestamp()", () => reader.readNext(), () => reader.seekTimestamp(0)],
])("resolves %s after a message that waits for its turn", async (_, receive, seek) => {
  const events: string[] = [];
  await Promise.all([receive().then(() => events.push("message")), seek().then(() => events.push("moved"))]);
  expect(events).toEqual(["message", "moved"]);
});

it("rejects a receive only after an earlier one that has its message", async () => {
  const failing = toConsumer({
    ...native,
    receive: () => Promise.reject(new Error()),
  } as unknown as Consumer<Uint8Array>);
  const events: string[] = [];
  await Promise.all([
    consumer.receive().then(() => events.push("message")),
    failing.receive().catch(() => events.push("error")),
  ]);
  expect(events).toEqual(["message", "error"]);
});
