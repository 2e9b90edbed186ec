import { MessageId } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import { BrokerMetadataError, TimeoutError } from "../../src/errors.ts";
import { nth, outcome, TOPIC } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { batch, chunk, single, texts } from "./entries.ts";
import type { FakeConsumerConnection } from "./fake-consumer-connection.ts";

/** Holds each SEEK response until the test settles it. */
function holdSeeks(connection: FakeConsumerConnection, answers: Deferred<object>[] = []): Deferred<object>[] {
  connection.answers.set("SEEK", () => {
    const answer = new Deferred<object>();
    answers.push(answer);
    return answer.promise;
  });
  return answers;
}

describe("seek", () => {
  it("resolves once the broker has responded and the consumer has resubscribed", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    const answers = holdSeeks(connection);
    connection.deliver(single(5, "old"));
    const seeking = consumer.seek(MessageId.earliest);
    await reactions();
    const attaching = new Deferred<object>();
    broker.prepare = (next) => next.answers.set("SUBSCRIBE", () => attaching.promise);
    connection.closeConsumer();
    answers[0]?.resolve({});
    expect(await outcome(seeking)).toBe("pending");
    attaching.resolve({});
    expect(await outcome(seeking)).toBe("resolved");
    // Resubscribed without backoff.
    expect(broker.connections).toHaveLength(2);
    expect(consumer.queuedMessages).toBe(0);
    expect(connection.log).toEqual(["SUBSCRIBE", "FLOW", "SEEK"]);
    broker.connection.deliver(single(0, "first"));
    expect((await consumer.receive()).value).toBe("first");
  });

  it("resubscribes only after the response, when the broker has moved the cursor", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    const answers = holdSeeks(connection);
    const seeking = consumer.seek({ timestamp: 5 });
    await reactions();
    connection.closeConsumer();
    await reactions();
    expect(broker.connections.flatMap(({ log }) => log)).toEqual(["SUBSCRIBE", "FLOW", "SEEK"]);
    answers[0]?.resolve({});
    await seeking;
    broker.connection.deliver(single(0, "new", { metadata: { publishTime: 7 } }));
    expect(values(await takeAll(consumer))).toEqual(["new"]);
  });

  it("drops queued messages even if the broker does not close the consumer", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 4 });
    const { connection } = broker;
    connection.deliver(single(5, "old"), single(6, "old"));
    await consumer.seek(MessageId.earliest);
    expect(consumer.queuedMessages).toBe(0);
    expect(connection.permits).toBe(4);
  });

  it("pins a reader's latest position even if the broker does not close the consumer", async () => {
    const broker = new FakeConsumerBroker();
    const reader = await broker.read();
    const end = { ledgerId: 1, entryId: 5 };
    broker.prepare = (next) =>
      next.answers.set("GET_LAST_MESSAGE_ID", () => ({ lastMessageId: end, consumerMarkDeletePosition: end }));
    const seeking = reader.seek(MessageId.latest);
    await reactions();
    await broker.clock.advance(1000);
    await seeking;
    expect(broker.connection.log).toContain("GET_LAST_MESSAGE_ID");
  });

  it("keeps queued messages when it fails", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    connection.answers.set("SEEK", () => Promise.reject(new TimeoutError("no")));
    connection.deliver(single(5, "a"));
    await expect(consumer.seek(MessageId.earliest)).rejects.toMatchObject({ code: "TIMEOUT" });
    expect(values(await takeAll(consumer))).toEqual(["a"]);
  });

  it("sends an ack_set for a target inside a batch, and skips the target unless inclusive", async () => {
    const target = MessageId.of({ ledgerId: 1, entryId: 0, batchIndex: 50, batchSize: 100 });
    for (const startMessageIdInclusive of [false, true]) {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ startMessageIdInclusive, receiverQueueSize: 100 });
      await consumer.seek(target);
      const { body } = nth(broker.connection.requests, -1);
      const ackSet = (body as { messageId: { ackSet: (number | bigint)[] } }).messageId.ackSet;
      expect(ackSet.map((word) => BigInt.asUintN(64, BigInt(word)).toString(2).replaceAll("0", "").length)).toEqual([
        14, 36,
      ]);
      broker.connection.deliver(batch(0, texts("m", 100), { ackSet, charged: 50 }));
      const first = startMessageIdInclusive ? "m50" : "m51";
      expect((await takeAll(consumer))[0]?.value).toBe(first);
    }
  });

  it("skips and acknowledges earlier messages if the broker sends the whole batch", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 10 });
    await consumer.seek(MessageId.of({ ledgerId: 1, entryId: 0, batchIndex: 4, batchSize: 6 }));
    broker.connection.deliver(batch(0, texts("m", 6)));
    expect(values(await takeAll(consumer))).toEqual(["m5"]);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0[32]"]);
    // The tenth permit is below the FLOW threshold.
    expect(broker.connection.permits).toBe(9);
  });

  it("delivers the target message only with startMessageIdInclusive", async () => {
    for (const startMessageIdInclusive of [false, true]) {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ startMessageIdInclusive });
      await consumer.seek(MessageId.of({ ledgerId: 1, entryId: 3 }));
      broker.connection.deliver(single(3, "target"), single(4, "next"));
      expect((await consumer.receive()).value).toBe(startMessageIdInclusive ? "target" : "next");
    }
  });

  it("targets the first chunk of a chunked message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const id = MessageId.of({ ledgerId: 1, entryId: 7, firstChunkMessageId: { ledgerId: 1, entryId: 4 } });
    await consumer.seek(id);
    expect(nth(broker.connection.requests, -1).body).toMatchObject({ messageId: { ledgerId: 1, entryId: 4 } });
  });

  it("is retried when the connection is lost before the response", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    holdSeeks(broker.connection);
    const seeking = consumer.seek(MessageId.earliest);
    await reactions();
    broker.connection.close();
    await broker.reconnect();
    expect(await outcome(seeking)).toBe("resolved");
    expect(broker.connection.log).toContain("SEEK");
  });

  it("times out while disconnected", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.isDown = new TimeoutError("broker is down");
    broker.connection.close();
    const seeking = consumer.seek(MessageId.earliest);
    seeking.catch(() => {});
    await broker.clock.advance(30_000);
    expect(await outcome(seeking)).toBe("TIMEOUT");
    await consumer.close();
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("waits for the previous seek", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const answers = holdSeeks(broker.connection);
    const first = consumer.seek(MessageId.earliest);
    const second = consumer.seek(MessageId.latest);
    await reactions();
    expect(answers).toHaveLength(1);
    answers[0]?.resolve({});
    await first;
    await reactions();
    expect(answers).toHaveLength(2);
    answers[1]?.resolve({});
    await second;
  });

  it("flushes and forgets acknowledgements, so that messages can be replayed", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 60_000 });
    const { connection } = broker;
    connection.deliver(single(0, "a"), batch(1, ["b", "c"]));
    const messages = await takeAll(consumer);
    await consumer.acknowledge(nth(messages, 0));
    await consumer.acknowledge(nth(messages, 1));
    await consumer.seek(MessageId.earliest);
    expect(connection.log.indexOf("ACK")).toBeLessThan(connection.log.indexOf("SEEK"));
    connection.deliver(single(0, "a"), batch(1, ["b", "c"]));
    expect(values(await takeAll(consumer))).toEqual(["a", "b", "c"]);
  });

  it("rejects an invalid target", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    for (const target of [
      undefined,
      {},
      { timestamp: -1 },
      { timestamp: "5" },
      "first",
      "5",
      null,
      -1,
      1.5,
      new Date(Number.NaN),
    ]) {
      const seeking = consumer.seek(target as unknown as MessageId);
      await expect(seeking).rejects.toMatchObject({ code: "INVALID_CONFIGURATION" });
    }
  });

  it("stops filtering after reaching the target and reconnecting, in case of an admin reset", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    await consumer.seek(MessageId.of({ ledgerId: 1, entryId: 3 }));
    broker.connection.deliver(single(3, "target"), single(4, "next"));
    await takeAll(consumer);
    broker.connection.closeConsumer();
    await broker.reconnect();
    broker.connection.deliver(single(0, "zero"), single(3, "target"));
    expect(values(await takeAll(consumer))).toEqual(["zero", "target"]);
  });

  it("does not filter by timestamp, so producer clock skew loses no messages", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    await consumer.seek({ timestamp: 1000 });
    broker.connection.deliver(single(0, "slow", { metadata: { publishTime: 990 } }));
    broker.connection.deliver(single(1, "exact", { metadata: { publishTime: 1000 } }));
    expect(values(await takeAll(consumer))).toEqual(["slow", "exact"]);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual([]);
  });

  it("loses no messages when it fails after the broker closed the consumer", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    const answers = holdSeeks(connection);
    const seeking = consumer.seek(MessageId.of({ ledgerId: 1, entryId: 5 }));
    await reactions();
    connection.closeConsumer();
    await reactions();
    answers[0]?.reject(new TimeoutError("no"));
    await expect(seeking).rejects.toMatchObject({ code: "TIMEOUT" });
    await reactions();
    broker.connection.deliver(single(4, "a"), single(5, "b"));
    expect(values(await takeAll(consumer))).toEqual(["a", "b"]);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual([]);
  });

  it("is retried after a topic unload, whether reported before or after the error", async () => {
    for (const closesFirst of [true, false]) {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe();
      const { connection } = broker;
      const answers = holdSeeks(connection);
      broker.prepare = (next) => void holdSeeks(next, answers);
      const seeking = consumer.seek(MessageId.of({ ledgerId: 1, entryId: 5 }));
      await reactions();
      if (closesFirst) connection.closeConsumer();
      answers[0]?.reject(new BrokerMetadataError("Consumer not found"));
      await reactions();
      if (!closesFirst) connection.closeConsumer();
      for (let waitedMs = 0; waitedMs < 1000 && answers.length < 2; waitedMs += 50) await broker.clock.advance(50);
      expect(answers).toHaveLength(2);
      answers[1]?.resolve({});
      await seeking;
      await consumer.close();
    }
  });

  it("is retried if the consumer resubscribes on the same connection soon after the error", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    vi.spyOn(broker.context.connector, "connect").mockResolvedValue(connection);
    const answers = holdSeeks(connection);
    const seeking = consumer.seek(MessageId.earliest);
    await reactions();
    answers[0]?.reject(new BrokerMetadataError("Consumer not found"));
    await reactions();
    // A redirect is followed without a delay.
    connection.closeConsumer({ brokerServiceUrl: "pulsar://broker:6650" });
    await reactions();
    await broker.clock.advance(100);
    expect(answers).toHaveLength(2);
    answers[1]?.resolve({});
    await seeking;
  });

  it("rejects a broker error after a short delay if no unload follows", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.answers.set("SEEK", () => Promise.reject(new BrokerMetadataError("no")));
    const seeking = consumer.seek(MessageId.earliest);
    expect(await outcome(seeking)).toBe("pending");
    await broker.clock.advance(100);
    expect(await outcome(seeking)).toBe("BROKER_METADATA");
  });

  it("stops filtering when another consumer seeks back before the target is reached", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType: "Shared" });
    await consumer.seek(MessageId.of({ ledgerId: 1, entryId: 5 }));
    broker.connection.closeConsumer();
    await broker.reconnect();
    broker.connection.deliver(single(4, "a"), single(5, "b"));
    expect(values(await takeAll(consumer))).toEqual(["a", "b"]);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual([]);
  });

  it("acknowledges all chunks of a skipped message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const parts = ["x", "y", "z"];
    await consumer.seek(MessageId.of({ ledgerId: 1, entryId: 2, firstChunkMessageId: { ledgerId: 1, entryId: 0 } }));
    broker.connection.deliver(...parts.map((_, id) => chunk(id, "u", id, parts)), single(3, "next"));
    expect(values(await takeAll(consumer))).toEqual(["next"]);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0", "1:1", "1:2"]);
  });

  it("is cancelled by close(), as is getLastMessageId()", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    for (const type of ["SEEK", "GET_LAST_MESSAGE_ID"] as const) {
      connection.answers.set(type, () => new Promise(() => {}));
    }
    const asked = [consumer.seek(MessageId.earliest), consumer.getLastMessageId()];
    await reactions();
    expect(connection.log).toContain("SEEK");
    expect(connection.log).toContain("GET_LAST_MESSAGE_ID");
    await consumer.close();
    for (const promise of asked) expect(await outcome(promise)).toBe("ALREADY_CLOSED");
  });
});

describe("seek with a function", () => {
  it("uses the returned target, and does nothing for undefined", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const asked: string[] = [];
    await consumer.seek((topic) => {
      asked.push(topic);
      return undefined;
    });
    expect(broker.connection.log).not.toContain("SEEK");
    await consumer.seek(() => ({ timestamp: 7 }));
    expect(broker.connection.requests.at(-1)).toMatchObject({ type: "SEEK", body: { messagePublishTime: 7 } });
    expect(asked).toEqual([TOPIC]);
  });

  it("rejects if the function throws or returns an invalid target", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const error = new Error("no idea");
    const failing = consumer.seek(() => {
      throw error;
    });
    expect(await outcome(failing)).toBe(error);
    expect(await outcome(consumer.seek(() => -5))).toBe("INVALID_CONFIGURATION");
    expect(broker.connection.log).not.toContain("SEEK");
  });
});

describe("an acknowledgement during a seek", () => {
  it.each([
    ["is dropped if the seek succeeds", true, []],
    ["is sent once the seek has failed", false, ["1:0"]],
  ])("%s", async (_, succeeds, expected) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0 });
    const { connection } = broker;
    const answers = holdSeeks(connection);
    connection.deliver(single(0, "a"));
    const message = await consumer.receive();
    const seek = consumer.seek(MessageId.earliest);
    await reactions();
    await consumer.acknowledge(message);
    expect(connection.acked).toEqual([]);
    if (succeeds) nth(answers, 0).resolve({});
    else nth(answers, 0).reject(new TimeoutError("no response"));
    await outcome(seek);
    expect(connection.acked).toEqual(expected);
  });
});
