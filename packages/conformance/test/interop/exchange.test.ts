import { createHash } from "node:crypto";
import { MessageId } from "@pulsewire/client";
import { expect, inject } from "vitest";
import type { CompressionName, PeerMessage } from "../../src/interop/peer.ts";
import type { PeerName } from "../../src/interop/prepare-peers.ts";
import { withPeer } from "../../src/interop/with-peer.ts";
import { receive } from "../../src/suite/receiving.ts";

const compressions: readonly CompressionName[] = ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"];

const eventTime = 1_700_000_000_123;

/** Returns one message of each kind that the peer supports. */
function kindsOfMessages(peer: PeerName, peerRole: "reads" | "writes"): readonly PeerMessage[] {
  const base64 = (text: string): string => Buffer.from(text).toString("base64");
  const kinds: readonly PeerMessage[] = [
    { payload: base64("plain") },
    { payload: base64("key"), key: "k-1" },
    { payload: base64("unicode ключ 열쇠 🔑"), key: "ключ-열쇠-🔑", properties: { имя: "значение", 열쇠: "🔑" } },
    { payload: base64("properties"), properties: { a: "1", b: "two words" } },
    { payload: base64("event time"), eventTime },
    // The Go client skips an unbatched empty payload unless it has properties.
    { payload: "", ...(peer === "go" ? { properties: { kind: "empty" } } : {}) },
    { payload: Buffer.alloc(1024 * 1024, "megabyte ").toString("base64"), key: "big" },
  ];
  // The Rust client has no null value, and the Go client only reads one.
  const hasNull = peer !== "rust" && (peer !== "go" || peerRole === "reads");
  return hasNull ? [...kinds, { payload: null, key: "tombstone" }] : kinds;
}

/** Returns the fields that both clients must agree on. Absent fields are undefined. */
function fields(message: PeerMessage): object {
  return {
    payload: message.payload === null ? null : Buffer.from(message.payload, "base64").toString("latin1").slice(0, 100),
    digest: createHash("sha256")
      .update(message.payload ?? "")
      .digest("hex"),
    key: message.key,
    properties: message.properties ?? {},
    eventTime: message.eventTime === 0 ? undefined : message.eventTime,
  };
}

/**
 * Normalizes a message id for comparison. The Go client uses partition 0 for a non-partitioned topic and batch index 0
 * for an unbatched message. The Rust client's receipts have no batch index.
 */
function normalizeId(id: MessageId, peer: PeerName): string {
  if (peer === "rust") return `${id.ledgerId}:${id.entryId}`;
  if (peer !== "go") return id.toString();
  return `${id.ledgerId}:${id.entryId}:${Math.max(id.batchIndex, 0)}`;
}

for (const state of inject("peers")) {
  withPeer(state.name, `exchange with the ${state.name} client`, (behaviour, peer) => {
    for (const compression of compressions) {
      for (const batching of [true, false]) {
        const kind = `${batching ? "batched" : "single"}, ${compression}`;

        // The Rust client reads only framed Snappy. We write raw Snappy, as the Java, C++ and Go clients do.
        const isReadable = state.name !== "rust" || compression !== "SNAPPY";
        if (isReadable)
          behaviour(`the peer reads our messages: ${kind}`, async ({ connect, topic }) => {
            const messages = kindsOfMessages(state.name, "reads");
            const producer = await connect().createProducer({
              topic,
              batchingEnabled: batching,
              batchingType: "MixedKeys",
              batchingMaxBytes: 4 * 1024 * 1024,
              batchingMaxPublishDelayMs: 10_000,
              compressionType: compression,
            });
            const sends = messages.map(({ payload, ...rest }) =>
              producer.send({ value: payload === null ? null : Buffer.from(payload, "base64"), ...rest }),
            );
            await producer.flush();
            const ids = await Promise.all(sends);
            expect(ids.every((id) => id.batchIndex >= 0)).toBe(batching);
            const consumer = await peer().subscribe({ topic, subscription: "s", type: "Exclusive" });
            const received = await consumer.receive(messages.length, 10_000);
            await consumer.close();
            expect(received.map(fields)).toEqual(messages.map(fields));
            expect(received.map(({ producerName }) => producerName)).toEqual(messages.map(() => producer.name));
            const theirs = received.map(({ messageId }) => MessageId.fromBytes(Buffer.from(messageId, "base64")));
            expect(theirs.map((id) => normalizeId(id, state.name))).toEqual(
              ids.map((id) => normalizeId(id, state.name)),
            );
          });

        behaviour(`we read the peer's messages: ${kind}`, async ({ connect, topic }) => {
          const messages = [...kindsOfMessages(state.name, "writes"), { payload: "" }];
          const ids = await peer().produce({ topic, batching, compression, messages });
          const consumer = await connect().subscribe({
            topic,
            subscription: "s",
            subscriptionInitialPosition: "Earliest",
          });
          const received = await receive(consumer, messages.length);
          expect(
            received.map((message) =>
              fields({
                payload: message.isNull ? null : message.data.toString("base64"),
                ...(message.key === undefined ? {} : { key: message.key }),
                properties: message.properties,
                ...(message.eventTime === undefined ? {} : { eventTime: message.eventTime }),
              }),
            ),
          ).toEqual(messages.map(fields));
          const theirs = ids.map((id) => MessageId.fromBytes(id));
          const ours = received.map(({ messageId }) => messageId);
          expect(ours.map((id) => normalizeId(id, state.name))).toEqual(
            theirs.map((id) => normalizeId(id, state.name)),
          );
          expect(received.some(({ messageId }) => messageId.batchIndex >= 0)).toBe(batching);
        });
      }
    }

    behaviour("both clients split a Shared subscription", async ({ connect, topic }) => {
      const subscription = { topic, subscription: "s" };
      const theirs = await peer().subscribe({ ...subscription, type: "Shared", receiverQueueSize: 5 });
      const ours = await connect().subscribe({ ...subscription, subscriptionType: "Shared", receiverQueueSize: 5 });
      const producer = await connect().createProducer({ topic, batchingEnabled: false });
      const sent = Array.from({ length: 100 }, (_, index) => `m-${String(index)}`);
      const their = theirs.receive(sent.length, 2000);
      const our: string[] = [];
      const receiving = (async () => {
        for await (const message of ours) {
          our.push(message.data.toString());
          await ours.acknowledge(message);
        }
      })();
      await Promise.all(sent.map((value) => producer.send({ value: Buffer.from(value) })));
      const share = (await their).map(({ payload }) => Buffer.from(payload ?? "", "base64").toString());
      await theirs.close();
      await ours.close();
      await receiving;
      expect([...our, ...share].sort()).toEqual([...sent].sort());
      expect(our.length).toBeGreaterThan(0);
      expect(share.length).toBeGreaterThan(0);
    });
  });
}
