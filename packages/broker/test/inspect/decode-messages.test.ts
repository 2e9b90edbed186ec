import {
  BatchWriter,
  compressionRegistry,
  encodeSendFrame,
  FrameDecoder,
  MarkerType,
  type MessageMetadata,
  TopicName,
} from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { decodeMessages } from "../../src/inspect/decode-messages.ts";
import { Entry } from "../../src/storage/entry.ts";

const topic = TopicName.parse("t-partition-2");

function entryOf(fields: Partial<MessageMetadata>, payload: Uint8Array): Entry {
  const metadata: MessageMetadata = { producerName: "p", sequenceId: 9, publishTime: 1000, ...fields };
  const frame = encodeSendFrame({ producerId: 1, sequenceId: 9 }, metadata, payload);
  let bytes = Buffer.alloc(0);
  new FrameDecoder().decode(frame, ({ buffer, commandEnd, end }) => {
    bytes = Buffer.from(buffer.subarray(commandEnd, end));
  });
  return new Entry({ ledgerId: 4, entryId: 5 }, bytes, undefined);
}

it("decodes a single message with its key, properties and timestamps", async () => {
  const entry = entryOf(
    {
      partitionKey: "AQI=",
      partitionKeyB64Encoded: true,
      orderingKey: Buffer.from([7]),
      properties: [{ key: "a", value: "b" }],
      eventTime: 5,
      deliverAtTime: 6,
    },
    Buffer.from("hello"),
  );
  const [message] = await decodeMessages(topic, entry);
  expect(message).toMatchObject({
    topic: "persistent://public/default/t-partition-2",
    text: "hello",
    hasValue: true,
    key: "AQI=",
    keyBytes: Buffer.from([1, 2]),
    orderingKey: Buffer.from([7]),
    properties: { a: "b" },
    producerName: "p",
    sequenceId: 9n,
    publishTimeMs: 1000,
    eventTimeMs: 5,
    deliverAtMs: 6,
    isEncrypted: false,
  });
  expect(message?.messageId.toString()).toBe("4:5:2");
});

it("splits a batch and omits compacted messages", async () => {
  const batch = new BatchWriter();
  batch.add({ partitionKey: "k", sequenceId: 1 }, Buffer.from("one"));
  batch.add({ compactedOut: true }, Buffer.alloc(0));
  batch.add({ nullValue: true, partitionKey: "gone" }, Buffer.alloc(0));
  const bytes = batch.bytes();
  const codec = await compressionRegistry.load("ZSTD");
  const metadata = { numMessagesInBatch: 3, compression: 3, uncompressedSize: bytes.length };
  const messages = await decodeMessages(topic, entryOf(metadata, codec.compress(bytes)));
  expect(messages.map(({ text, key, hasValue, sequenceId }) => [text, key, hasValue, sequenceId])).toEqual([
    ["one", "k", true, 1n],
    ["", "gone", false, 9n],
  ]);
  expect(messages.map(({ messageId }) => messageId.toString())).toEqual(["4:5:2:0", "4:5:2:2"]);
});

it("returns encrypted messages and chunks undecoded", async () => {
  const encryptionKeys = [{ key: "k", value: Buffer.alloc(1) }];
  const encrypted = await decodeMessages(
    topic,
    entryOf({ encryptionKeys, numMessagesInBatch: 2, compression: 1, uncompressedSize: 99 }, Buffer.from("secret")),
  );
  expect(encrypted).toMatchObject([{ text: "secret", isEncrypted: true }]);
  const chunk = entryOf({ numChunksFromMsg: 2, chunkId: 0, compression: 1, uncompressedSize: 99 }, Buffer.from("half"));
  expect(await decodeMessages(topic, chunk)).toMatchObject([{ text: "half", isEncrypted: false }]);
});

it("omits markers", async () => {
  expect(await decodeMessages(topic, entryOf({ markerType: MarkerType.TXN_COMMIT }, Buffer.alloc(0)))).toEqual([]);
});
