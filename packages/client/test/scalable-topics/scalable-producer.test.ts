import type { ScalableTopicDAG } from "@pulsewire/protocol";
import { sendHeap } from "@pulsewire/protocol/internal";
import { describe, expect, it, onTestFinished } from "vitest";
import { createProducer } from "../../src/create/create-producer.ts";
import { NotConnectedError } from "../../src/errors.ts";
import { identityOfSend } from "../../src/message-identity.ts";
import { type ProducerOptions, resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { PrometheusMetrics } from "../../src/prometheus/prometheus-metrics.ts";
import { Schema } from "../../src/schema/schema.ts";
import { ClientTransaction } from "../../src/transaction/client-transaction.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { outcomes, send } from "../producer/producer-fixture.ts";
import { brokerError, nth, outcome, TestBroker } from "../test-kit.ts";
import { LayoutConnection } from "./layout-connection.ts";
import { CLASSIC, FIRST, MIGRATED, SCALABLE, SPLIT } from "./layouts.ts";

/** In the second half of the hash range. */
const key = "k1";

async function setUp(options: Partial<ProducerOptions<string>> = {}, initial = FIRST) {
  let dag = initial;
  const broker = new TestBroker(() => new LayoutConnection(() => dag), { memoryLimiter: new Limiter(0) });
  const given = { topic: SCALABLE, schema: Schema.string, batchingEnabled: false, ...options };
  const producer = await createProducer(resolveProducerOptions(given), broker.context);
  return {
    broker,
    producer,
    sendAll: (...values: string[]) => values.map((value) => send(producer, { key, value })),
    /** Returns the newest connection of the segment or partition with this number. */
    segment: (id: number) =>
      nth(
        broker.connections.filter(({ producerRequests }) => producerRequests[0]?.topic.endsWith(`-${id}`)),
        -1,
      ),
    push: async (next: ScalableTopicDAG) => {
      dag = next;
      nth(broker.connections, 0).watcher?.onLayout?.({ sessionId: 1, dag });
      await broker.clock.advance(0);
    },
  };
}

describe("a producer on a scalable topic", () => {
  it("resends what a sealed segment rejected ahead of later messages", async () => {
    const { broker, producer, sendAll, segment, push } = await setUp();
    const sent = sendAll("a", "b", "c");
    segment(0).receipt(0);
    segment(0).sendError(1, "TopicTerminatedError");
    sent.push(...sendAll("d"));
    await push(SPLIT);
    sent.push(...sendAll("e"));
    expect(segment(2).texts()).toEqual(["b", "c", "d", "e"]);
    segment(2).receiptAll();
    expect((await Promise.all(sent)).map(({ partitionIndex }) => partitionIndex)).toEqual([0, 2, 2, 2, 2]);
    expect(producer.statistics()).toMatchObject({ totalMsgsSent: 5, totalSendFailed: 0, totalAcksReceived: 5 });
    expect([producer.state, broker.context.memoryLimiter.used]).toEqual(["ready", 0]);
  });

  it.each([1, 2])("stores the ids of an entry of %i that a sealed segment may have stored", async (size) => {
    const { sendAll, segment, push } = await setUp({ batchingEnabled: true, batchingMaxMessages: size });
    void sendAll(...["a", "b"].slice(0, size));
    const { metadata } = nth(segment(0).sends(), 0);
    segment(0).sendError(Number(metadata.sequenceId), "TopicTerminatedError");
    await push(SPLIT);
    const resent = nth(segment(2).sends(), 0);
    const stored = resent.messages.map(({ single }) => (single ?? resent.metadata).properties?.[0]?.value.slice(0, 32));
    const topic = nth(segment(0).producerRequests, 0).topic;
    expect(stored).toEqual((size === 1 ? [-1] : [0, 1]).map((index) => identityOfSend(topic, metadata, index)));
    expect(stored).not.toContain(undefined);
  });

  it("keeps the order of a list that waits for room across a split", async () => {
    const { broker, producer, segment, push } = await setUp({ maxPendingMessages: 2, blockIfQueueFull: true });
    const sent = producer.sendMany(["a", "b", "c", "d", "e"].map((value) => ({ key, value })));
    const closed = producer.close();
    expect(producer.statistics().waitingMessages).toBe(1);
    segment(0).receipt(0);
    segment(0).sendError(1, "TopicTerminatedError");
    await push(SPLIT);
    for (let index = 0; index < 4; index++) {
      segment(2).receipt(nth(segment(2).sends(), index).sequenceId);
      await broker.clock.advance(0);
    }
    await closed;
    expect(segment(2).texts()).toEqual(["b", "c", "d", "e"]);
    expect((await sent).map(({ partitionIndex }) => partitionIndex)).toEqual([0, 2, 2, 2, 2]);
  });

  it.each([0, 1])("refuses sends beyond the heap's limit, with maxPendingMessages %i", async (maxPendingMessages) => {
    const { broker, sendAll } = await setUp({ maxPendingMessages, blockIfQueueFull: true, sendTimeoutMs: 100 });
    const { limitBytes, usedBytes } = sendHeap;
    onTestFinished(() => void Object.assign(sendHeap, { limitBytes }));
    sendHeap.limitBytes = usedBytes + 6000;
    const sent = sendAll("a", "b", "c", "d");
    await broker.clock.advance(100);
    expect(await outcomes(sent)).toEqual(["TIMEOUT", "TIMEOUT", expect.any(String), "MEMORY_BUFFER_IS_FULL"]);
    expect(sendHeap.usedBytes).toBe(usedBytes);
  });

  it("keeps the counts of a sealed segment in its Prometheus metrics", async () => {
    const { producer, sendAll, segment, push } = await setUp();
    const { topic, name } = producer;
    const metrics = new PrometheusMetrics({
      statistics: () => [{ of: producer, topic, name, subscription: undefined, statistics: producer.statistics() }],
      on: () => () => {},
    });
    void sendAll("a");
    segment(0).receipt(0);
    await push(SPLIT);
    expect(metrics.text()).toContain(`pulsar_client_producer_messages_sent_total{topic="${SCALABLE}"} 1`);
  });

  it("holds new messages until those on the old segment have settled", async () => {
    const { broker, sendAll, segment, push } = await setUp();
    const sent = sendAll("a", "b");
    await push(SPLIT);
    sent.push(...sendAll("c"));
    segment(0).receipt(0);
    expect(await outcomes(sent)).toEqual(["sent", "pending", "pending"]);
    broker.prepare = (connection) => {
      broker.prepare = () => {};
      connection.producerAnswer = brokerError("TopicTerminatedError");
    };
    segment(0).closeProducer();
    await broker.reconnect();
    expect(segment(2).texts()).toEqual(["b", "c"]);
  });

  it("follows a migration, whose layout has the same epoch, and ignores a stale layout", async () => {
    const { sendAll, segment, push } = await setUp({}, CLASSIC);
    expect(segment(0).producerRequests[0]?.metadata).toEqual([{ key: "__pulsar.v5.managed", value: "true" }]);
    await push(MIGRATED);
    await push(CLASSIC);
    void sendAll("a");
    expect(segment(4).texts()).toEqual(["a"]);
  });

  it("keeps an ordering key on one partition of a topic that is not migrated yet", async () => {
    const { producer, segment } = await setUp({}, CLASSIC);
    for (const value of ["a", "b", "c"]) void send(producer, { orderingKey: Buffer.from(key), value });
    expect([0, 1, 2, 3].map((id) => segment(id).texts())).toContainEqual(["a", "b", "c"]);
  });

  it("starts a new batch with each new key, also within a bucket", async () => {
    const { broker, producer, segment } = await setUp({ batchingEnabled: true });
    for (const value of ["k1", "k1", "Zürich", "k1"]) void send(producer, { key: value, value });
    await broker.clock.advance(1);
    const entries = segment(0).sends();
    expect(entries.map(({ messages }) => messages.map(({ text }) => text))).toEqual([["k1", "k1"], ["Zürich"], ["k1"]]);
  });

  it("mixes only the keys of one bucket, and records each entry's range of hashes", async () => {
    const { broker, producer, segment } = await setUp({ batchingEnabled: true, batchingType: "MixedKeys" });
    for (const value of ["k1", "key1", "Zürich"]) void send(producer, { key: value, value });
    await broker.clock.advance(1);
    const entries = segment(0).sends();
    expect(entries.map(({ messages }) => messages.map(({ text }) => text))).toEqual([["key1"], ["k1", "Zürich"]]);
    expect(entries.map(({ metadata }) => [metadata.entryHashMin, metadata.entryHashMax])).toEqual([
      [0x0125, 0x0125],
      [0x5951, 0x602a],
    ]);
  });

  it("drains held and blocked messages on close without waiting for the batch delay", async () => {
    const batching = { batchingEnabled: true, batchingMaxPublishDelayMs: 20_000 };
    const { broker, producer, sendAll, segment, push } = await setUp({
      ...batching,
      maxPendingMessages: 1,
      blockIfQueueFull: true,
    });
    const sent = sendAll("a", "b");
    const closing = producer.close();
    await broker.clock.advance(0);
    segment(0).sendError(0, "TopicTerminatedError");
    await push(SPLIT);
    for (const sequenceId of [0, 1]) {
      expect(await outcome(closing)).toBe("pending");
      segment(2).receipt(sequenceId);
    }
    expect(segment(2).texts()).toEqual(["a", "b"]);
    expect([await outcomes(sent), await outcome(closing)]).toEqual([["sent", "sent"], "resolved"]);
  });

  it("times out a message whose segment is never replaced, and limits those that wait", async () => {
    const { broker, sendAll, segment } = await setUp({ sendTimeoutMs: 2500, maxPendingMessages: 2 });
    broker.prepare = (connection) => {
      connection.producerAnswer = brokerError("TopicTerminatedError");
    };
    const sent = sendAll("a");
    segment(0).sendError(0, "TopicTerminatedError");
    sent.push(...sendAll("b", "c"));
    for (let elapsedMs = 0; elapsedMs < 2700; elapsedMs += 100) await broker.clock.advance(100);
    expect(await outcomes(sent)).toEqual(["TIMEOUT", "TIMEOUT", "PRODUCER_QUEUE_IS_FULL"]);
    expect(broker.context.memoryLimiter.used).toBe(0);
  });

  it("rejects the blocked messages when a segment's send times out", async () => {
    const { broker, sendAll, segment } = await setUp({
      sendTimeoutMs: 1000,
      maxPendingMessages: 1,
      blockIfQueueFull: true,
    });
    const sent = sendAll("a");
    await broker.clock.advance(600);
    sent.push(...sendAll("b"));
    await broker.clock.advance(400);
    expect([await outcomes(sent), segment(0).texts()]).toEqual([["TIMEOUT", "TIMEOUT"], ["a"]]);
  });

  it.each([
    ["ProducerBlockedQuotaExceededException", "PRODUCER_BLOCKED_QUOTA_EXCEEDED", 100],
    ["TopicTerminatedError", "TIMEOUT", 500],
  ] as const)("fails a whole list when a segment answers with %s", async (error, code, waitMs) => {
    const { broker, producer, segment } = await setUp({
      sendTimeoutMs: 500,
      maxPendingMessages: 1,
      blockIfQueueFull: true,
    });
    const failure = producer
      .sendMany(["a", "b", "c"].map((value) => ({ key, value })))
      .catch((error: unknown) => error);
    broker.prepare = (connection) => {
      connection.producerAnswer = brokerError(error);
    };
    segment(0).close(new NotConnectedError("lost"));
    for (let elapsedMs = 0; elapsedMs < waitMs; elapsedMs += 100) await broker.clock.advance(100);
    expect(await outcome(failure)).toMatchObject({ results: Array(3).fill({ reason: { code } }) });
  });

  it("moves a transactional message during the commit, unless it may be stored already", async () => {
    const { broker, producer, segment, push } = await setUp();
    const done = (): Promise<void> => Promise.resolve();
    const open = (txnidLeastBits: number): ClientTransaction =>
      new ClientTransaction({
        ...broker.context,
        bits: { txnidMostBits: 0, txnidLeastBits },
        timeoutMs: 60_000,
        startedAtMs: 0,
        startTimeMs: broker.clock.now(),
        coordinators: { closed: new AbortController().signal, addTopic: done, addSubscription: done, end: done },
        onEnded: () => {},
      });
    const [first, second] = [open(1), open(2)];
    const written = send(producer, { key, value: "a" }, { transaction: first });
    await broker.clock.advance(0);
    segment(0).closeProducer();
    const unwritten = send(producer, { key, value: "b" }, { transaction: second });
    const committing = second.commit();
    broker.prepare = (connection) => {
      broker.prepare = () => {};
      connection.producerAnswer = brokerError("TopicTerminatedError");
    };
    await broker.reconnect();
    await push(SPLIT);
    expect(segment(2).texts()).toEqual(["b"]);
    segment(2).receiptAll();
    expect(await outcomes([written, unwritten, committing])).toEqual(["NOT_CONNECTED", "sent", "resolved"]);
  });

  it("fails when it is fenced on an active segment", async () => {
    const { broker, producer, sendAll, push } = await setUp({ accessMode: "ExclusiveWithFencing" });
    broker.prepare = (connection) => {
      connection.producerAnswer = brokerError("ProducerFenced", "segment://public/default/t/0000-7fff-1");
    };
    await push(SPLIT);
    expect(broker.connection.producerRequests[0]?.producerAccessMode).toBe(1);
    expect([producer.state, ...(await outcomes(sendAll("a")))]).toEqual(["failed", "PRODUCER_FENCED"]);
  });
});
