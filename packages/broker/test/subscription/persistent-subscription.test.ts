import { AckType, encodeBrokerEntryMetadata } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { EARLIEST, LATEST } from "../../src/position/position.ts";
import { createDurableSubscription, openDurableSubscriptions } from "../../src/subscription/durable-subscription.ts";
import { createReaderSubscription } from "../../src/subscription/reader-subscription.ts";
import type { Subscription } from "../../src/subscription/subscription.ts";
import type { SubscribeRequest } from "../../src/topic/topic.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { subscribeRequest } from "../fixtures/requests.ts";
import { settle, TopicFixture } from "./subscription-fixture.ts";

function durable(topic: TopicFixture, start: "earliest" | "latest" = "earliest"): Subscription {
  return topic.keep(createDurableSubscription(topic.core, topic.asTopic, "s", start, { owner: "me" }));
}

async function received(subscription: Subscription, fields: Partial<SubscribeRequest> = {}): Promise<string[]> {
  const client = new FakeConnection();
  const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive", ...fields }));
  consumer.flow(1000);
  await settle();
  consumer.close();
  return client.texts;
}

function read(topic: TopicFixture, fields: Partial<SubscribeRequest>): Subscription {
  const request = subscribeRequest(new FakeConnection(), {
    type: "Exclusive",
    isDurable: false,
    initialPosition: "Latest",
    ...fields,
  });
  return topic.keep(createReaderSubscription(topic.core, topic.asTopic, "r", request));
}

describe("a durable subscription", () => {
  it("starts at the earliest or latest position", async () => {
    const topic = new TopicFixture();
    topic.publish("a");
    expect(await received(durable(topic, "latest"))).toEqual([]);
    expect(await received(durable(topic, "earliest"))).toEqual(["a"]);
  });

  it("restores its properties and acknowledgements after a reload", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const positions = ["a", "b", "c", "d"].map((text) => topic.publish(text, { numMessagesInBatch: 3 }));
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" }));
    const [a, b, c] = positions;
    if (a === undefined || b === undefined || c === undefined) throw new Error("nothing was published");
    const messageId = [a, c, { ...b, ackSet: [6] }];
    await consumer.acknowledge({ consumerId: 1, ackType: AckType.Individual, messageId });
    await subscription.close();
    await topic.ledger.close();
    topic.ledger = topic.openLedger();
    const [found] = openDurableSubscriptions(topic.core, topic.asTopic);
    expect(found).toMatchObject({ name: "s", isDurable: true, backlog: 2, properties: { owner: "me" } });
    if (found === undefined) return;
    const client = new FakeConnection();
    const again = await found.addConsumer(subscribeRequest(client, { type: "Shared" }));
    again.flow(10);
    await settle();
    expect(client.messages.map(({ message, entry }) => [entry.position, message.ackSet])).toEqual([
      [b, [6]],
      [positions[3], undefined],
    ]);
  });

  it("persists its cursor on creation and one second after a change", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const path = topic.storage.metadata.list("/cursors")[0] ?? "";
    expect(topic.storage.metadata.get(path)).toMatchObject({ markDelete: [1, -1] });
    const a = topic.publish("a");
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    await consumer.acknowledge({ consumerId: 1, ackType: AckType.Cumulative, messageId: [a] });
    expect(topic.storage.metadata.get(path)).toMatchObject({ markDelete: [1, -1] });
    topic.clock.advance(1000);
    expect(topic.storage.metadata.get(path)).toMatchObject({ markDelete: [1, 0] });
    subscription.delete();
    expect(topic.storage.metadata.list("/cursors")).toEqual([]);
    expect(topic.clock.pendingTimers).toBe(0);
  });

  it("closes its consumers and seeks to a message inside a batch", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    topic.publish("a");
    const b = topic.publish("b", { numMessagesInBatch: 5 });
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    await consumer.seek({ ...b, ackSet: [28] });
    expect(client.commands).toEqual([
      { type: "CLOSE_CONSUMER", body: { consumerId: consumer.consumerId, requestId: -1 } },
    ]);
    expect(subscription.consumers).toEqual([]);
    const next = new FakeConnection();
    (await subscription.addConsumer(subscribeRequest(next, { type: "Exclusive" }))).flow(10);
    await settle();
    expect(next.messages.map(({ message }) => message.ackSet)).toEqual([[28]]);
  });

  it("persists a seek before confirming it", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const [, b] = [topic.publish("a"), topic.publish("b")];
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    await consumer.seek(b);
    const path = topic.storage.metadata.list("/cursors")[0] ?? "";
    expect(topic.storage.metadata.get(path)).toMatchObject({ markDelete: [1, 0] });
  });

  it("seeks to earliest, latest and a publish time", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic, "latest");
    const start = topic.clock.now();
    for (const text of ["a", "b", "c"]) {
      topic.publish(text);
      topic.clock.advance(100);
    }
    const seek = async (target: Parameters<Subscription["reset"]>[0]): Promise<string[]> => {
      subscription.reset(target);
      return received(subscription);
    };
    expect(await seek(EARLIEST)).toEqual(["a", "b", "c"]);
    expect(await seek(LATEST)).toEqual([]);
    expect(await seek({ publishTimeMs: start + 100 })).toEqual(["b", "c"]);
    expect(await seek({ publishTimeMs: start - 5 })).toEqual(["a", "b", "c"]);
    expect(await seek({ publishTimeMs: start + 9999 })).toEqual([]);
  });

  it("expires by broker timestamp when there is one", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const takenAt = topic.clock.now() - 60_000;
    const brokerEntryMetadata = Buffer.from(encodeBrokerEntryMetadata({ brokerTimestamp: takenAt, index: 0 }));
    topic.publish("a", {}, brokerEntryMetadata);
    expect(subscription.expireBefore(takenAt)).toBe(false);
    expect(subscription.expireBefore(takenAt + 1)).toBe(true);
  });

  it("skips, clears and expires", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const start = topic.clock.now();
    const positions = Array.from({ length: 6 }, (_, i) => {
      topic.clock.advance(10);
      return topic.publish(`${i}`);
    });
    subscription.skip(2);
    expect(await received(subscription)).toEqual(["2", "3", "4", "5"]);
    expect(subscription.expireBefore(start + 40)).toBe(true);
    expect(subscription.expireBefore(start + 40)).toBe(false);
    expect(subscription.markDeletePosition).toEqual(positions[2]);
    expect(subscription.backlog).toBe(3);
    subscription.clearBacklog();
    expect(subscription.backlog).toBe(0);
    topic.publish("6");
    expect(await received(subscription)).toEqual(["6"]);
  });

  it("does not redeliver a message that expired while unacknowledged", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Shared" }));
    consumer.flow(10);
    topic.publish("a");
    await settle();
    topic.clock.advance(1000);
    expect(subscription.expireBefore(topic.clock.now())).toBe(true);
    expect(consumer.consumerStats(1).unackedMessages).toBe(0);
    consumer.redeliver([], undefined);
    await settle();
    expect(client.texts).toEqual(["a"]);
  });

  it("continues with the remaining entries after ledgers are trimmed", async () => {
    const topic = new TopicFixture({ config: { maxEntriesPerLedger: 2, minLedgerRolloverMs: 0 } });
    const subscription = durable(topic);
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" }));
    const positions = Array.from({ length: 6 }, (_, i) => {
      topic.clock.advance(1000);
      return topic.publish(`${i}`);
    });
    const second = positions[1];
    if (second === undefined) throw new Error("nothing was published");
    await consumer.acknowledge({ consumerId: 1, ackType: AckType.Individual, messageId: [second] });
    expect(subscription.backlog).toBe(5);
    consumer.close();
    topic.ledger.trim(positions[3] ?? second, () => true);
    expect(subscription.backlog).toBe(topic.ledger.entryCount);
    expect(await received(subscription)).toEqual(["4", "5"]);
  });

  it("requires force to unsubscribe with several consumers", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const [one, two] = [new FakeConnection(), new FakeConnection()];
    const first = await subscription.addConsumer(subscribeRequest(one, { type: "Shared" }));
    await subscription.addConsumer(subscribeRequest(two, { type: "Shared" }));
    expect(() => first.unsubscribe(false)).toThrow("Unconnected or shared consumer attempting to unsubscribe");
    first.unsubscribe(true);
    expect([one.types, two.types]).toEqual([[], ["CLOSE_CONSUMER"]]);
    expect(topic.subscriptions.size).toBe(0);
    await expect(subscription.addConsumer(subscribeRequest(one, { type: "Shared" }))).rejects.toMatchObject({
      serverError: 6,
    });
  });

  it("acknowledges cumulatively inside a batch only with batch index acknowledgement", async () => {
    for (const batchIndexAckEnabled of [true, false]) {
      const topic = new TopicFixture({ config: { batchIndexAckEnabled } });
      const subscription = durable(topic);
      const a = topic.publish("a");
      const b = topic.publish("b", { numMessagesInBatch: 10 });
      const client = new FakeConnection();
      const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
      const messageId = [{ ...b, ackSet: [960] }];
      await consumer.acknowledge({ consumerId: 1, ackType: AckType.Cumulative, messageId });
      expect(subscription.markDeletePosition).toEqual(a);
      consumer.flow(10);
      await settle();
      expect(client.messages.map(({ message }) => message.ackSet)).toEqual([batchIndexAckEnabled ? [960] : undefined]);
      expect(consumer.consumerStats(1).availablePermits).toBe(batchIndexAckEnabled ? 6 : 0);
    }
  });

  it("keeps the rest of a batch after a commit, even without batch index acknowledgement", async () => {
    const topic = new TopicFixture({ config: { batchIndexAckEnabled: false } });
    const subscription = durable(topic);
    const batch = topic.publish("a", { numMessagesInBatch: 3 });
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    const ack = { consumerId: 1, ackType: AckType.Individual, txnidMostBits: 0, txnidLeastBits: 0 };
    await consumer.acknowledge({ ...ack, messageId: [{ ...batch, ackSet: [0b110] }] });
    subscription.endTransaction({ mostBits: 0, leastBits: 0 }, "commit");
    consumer.flow(10);
    await settle();
    expect(client.messages.map(({ message }) => message.ackSet)).toEqual([[0b110]]);
  });

  it("applies a transactional cumulative acknowledgement on commit", async () => {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    const a = topic.publish("a");
    const ack = { consumerId: 1, ackType: AckType.Cumulative, messageId: [a], txnidMostBits: 0, txnidLeastBits: 0 };
    await consumer.acknowledge(ack);
    expect(subscription.backlog).toBe(1);
    subscription.endTransaction({ mostBits: 0, leastBits: 0 }, "commit");
    expect(subscription.backlog).toBe(0);
    await expect(consumer.acknowledge({ ...ack, txnidLeastBits: 1 })).rejects.toMatchObject({ serverError: 23 });
  });
});

it("restores pending transactional acknowledgements after a reload", async () => {
  const topic = new TopicFixture();
  const subscription = durable(topic);
  const positions = ["a", "b", "c"].map((text) => topic.publish(text, { numMessagesInBatch: 3 }));
  const [a, b, c] = positions;
  if (a === undefined || b === undefined || c === undefined) throw new Error("nothing was published");
  const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" }));
  const big = 2n ** 62n;
  const ack = { consumerId: 1, ackType: AckType.Individual, txnidMostBits: 0, txnidLeastBits: big };
  await consumer.acknowledge({ ...ack, messageId: [a, { ...b, ackSet: [6] }] });
  await consumer.acknowledge({ ...ack, txnidLeastBits: 2, messageId: [c, { ...b, ackSet: [5] }] });
  await subscription.close();
  const [found] = openDurableSubscriptions(topic.core, topic.asTopic);
  expect(found?.backlog).toBe(3);
  if (found === undefined) return;
  topic.subscriptions.clear();
  topic.keep(found);
  const client = new FakeConnection();
  (await found.addConsumer(subscribeRequest(client, { type: "Shared" }))).flow(100);
  await settle();
  expect(client.messages.map(({ message, entry }) => [entry.position, message.ackSet])).toEqual([[b, [4]]]);
  found.endTransaction({ mostBits: 0, leastBits: big }, "commit");
  expect(found.backlog).toBe(2);
  found.endTransaction({ mostBits: 0, leastBits: 2 }, "abort");
  await settle();
  expect(client.messages.slice(1).map(({ message, entry }) => [entry.position, message.ackSet])).toEqual([
    [b, [6]],
    [c, undefined],
  ]);
});

describe("a reader's subscription", () => {
  it("sends the whole entry that it starts at", async () => {
    const topic = new TopicFixture();
    topic.publish("a");
    const b = topic.publish("b", { numMessagesInBatch: 5 });
    topic.publish("c");
    expect(await received(read(topic, { startPosition: { ...b, batchIndex: 2 } }))).toEqual(["b", "c"]);
    expect(await received(read(topic, { startPosition: { ...b, batchIndex: -1 } }))).toEqual(["b", "c"]);
    expect(await received(read(topic, { startPosition: { ...EARLIEST, batchIndex: -1 } }))).toEqual(["a", "b", "c"]);
    expect(await received(read(topic, { startPosition: { ...LATEST, batchIndex: -1 } }))).toEqual([]);
    expect(await received(read(topic, {}))).toEqual([]);
  });

  it("can roll back by time", async () => {
    const topic = new TopicFixture();
    topic.publish("a");
    topic.clock.advance(10_000);
    topic.publish("b");
    expect(await received(read(topic, { startMessageRollbackDurationMs: 5000 }))).toEqual(["b"]);
  });

  it("is never persisted and is removed with its last consumer, except during a seek", async () => {
    const topic = new TopicFixture();
    const subscription = read(topic, {});
    const a = topic.publish("a");
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    await consumer.seek(a);
    expect(topic.subscriptions.size).toBe(1);
    expect(await received(subscription)).toEqual(["a"]);
    expect(topic.subscriptions.size).toBe(0);
    topic.clock.advance(5000);
    expect(topic.storage.metadata.list("/cursors")).toEqual([]);
  });
});

it("moves keys to a new Key_Shared consumer once transactions have acknowledged their batches", async () => {
  const topic = new TopicFixture();
  const subscription = durable(topic);
  const [first, second] = [new FakeConnection(), new FakeConnection()];
  const consumer = await subscription.addConsumer(subscribeRequest(first, { type: "Key_Shared" }));
  consumer.flow(1000);
  const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
  const batches = keys.map((partitionKey) => topic.publish("batch", { partitionKey, numMessagesInBatch: 2 }));
  await settle();
  (await subscription.addConsumer(subscribeRequest(second, { type: "Key_Shared" }))).flow(1000);
  for (const partitionKey of keys) topic.publish("later", { partitionKey });
  await settle();
  for (const [leastBits, word] of [0b10, 0b01].entries()) {
    const messageId = batches.map((position) => ({ ...position, ackSet: [word] }));
    await consumer.acknowledge({
      consumerId: 1,
      ackType: AckType.Individual,
      messageId,
      txnidMostBits: 0,
      txnidLeastBits: leastBits,
    });
    subscription.endTransaction({ mostBits: 0, leastBits }, "commit");
  }
  await settle();
  expect(second.texts).toContain("later");
  expect(first.texts.length + second.texts.length).toBe(2 * keys.length);
});

describe("stored transactional acknowledgements", () => {
  async function acknowledgeInTransactions(count: number) {
    const topic = new TopicFixture();
    const subscription = durable(topic);
    const consumer = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" }));
    const positions = Array.from({ length: count }, () => topic.publish("a"));
    const { metadata } = topic.core.storage;
    const put = vi.spyOn(metadata, "put");
    for (const [txnidLeastBits, position] of positions.entries()) {
      const ack = { consumerId: 1, ackType: AckType.Individual, txnidMostBits: 0, txnidLeastBits };
      await consumer.acknowledge({ ...ack, messageId: [position] });
    }
    return { topic, subscription, metadata, put };
  }

  it("are written once each", async () => {
    const { put } = await acknowledgeInTransactions(20);
    // The first document stands for the log itself.
    expect(put.mock.calls.slice(1).map(([, document]) => document)).toMatchObject(
      Array(20).fill({ individual: { length: 1 } }),
    );
  });

  it("are deleted with their transaction or subscription, also after a reload", async () => {
    const { topic, subscription, metadata } = await acknowledgeInTransactions(12);
    subscription.endTransaction({ mostBits: 0, leastBits: 0 }, "abort");
    await subscription.close();
    const [found] = openDurableSubscriptions(topic.core, topic.asTopic);
    found?.endTransaction({ mostBits: 0, leastBits: 11 }, "commit");
    expect(found?.backlog).toBe(11);
    expect(metadata.list("/pending-acks")).toHaveLength(10);
    found?.delete();
    expect(metadata.list("/pending-acks")).toEqual([]);
  });

  it("move out of an earlier release's cursor, even if that was interrupted before", async () => {
    const { topic, subscription, metadata } = await acknowledgeInTransactions(2);
    await subscription.close();
    const [path = ""] = metadata.list("/cursors");
    const pendingAcks = metadata.list("/pending-acks").map((each) => metadata.get(each) ?? null);
    metadata.put(path, { ...(metadata.get(path) as object), pendingAcks });
    await openDurableSubscriptions(topic.core, topic.asTopic)[0]?.close();
    expect(metadata.get(path)).not.toHaveProperty("pendingAcks");
    const [found] = openDurableSubscriptions(topic.core, topic.asTopic);
    for (const leastBits of [0, 1]) found?.endTransaction({ mostBits: 0, leastBits }, "commit");
    expect(found?.backlog).toBe(0);
    expect(metadata.list("/pending-acks")).toEqual([]);
  });
});
