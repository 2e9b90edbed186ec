import { MessageId } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { NotConnectedError } from "../../src/errors.ts";
import { nth, outcome } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { batch, chunk, single, texts } from "./entries.ts";

describe("individual acknowledgement", () => {
  it("is grouped and sent after the group time", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    for (const message of await takeAll(consumer)) await consumer.acknowledge(message);
    await broker.clock.advance(99);
    expect(broker.connection.acks).toEqual([]);
    await broker.clock.advance(1);
    expect(broker.connection.acks).toHaveLength(1);
    expect(broker.connection.acked).toEqual(["1:0", "1:1"]);
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("is sent when the group is full", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ maxAcknowledgmentGroupSize: 2 });
    broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"));
    for (const message of await takeAll(consumer)) await consumer.acknowledge(message);
    expect(broker.connection.acked).toEqual(["1:0", "1:1"]);
  });

  it("is sent immediately when the group time is 0", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0 });
    broker.connection.deliver(single(0, "a"));
    await consumer.acknowledge(await consumer.receive());
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("sends one id for a complete batch", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(batch(0, texts("a", 100)));
    await consumer.acknowledge(await takeAll(consumer));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("sends the remaining indexes of a partial batch as an ack_set", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(batch(0, texts("a", 10)));
    const messages = await takeAll(consumer);
    for (const index of [0, 3, 9]) await consumer.acknowledge(nth(messages, index));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0[502]"]);
  });

  it("waits for a complete batch when batchIndexAckEnabled is false", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ batchIndexAckEnabled: false });
    broker.connection.deliver(batch(0, texts("a", 3)));
    const messages = await takeAll(consumer);
    await consumer.acknowledge([nth(messages, 0), nth(messages, 1)]);
    await broker.clock.advance(1000);
    expect(broker.connection.acks).toEqual([]);
    await consumer.acknowledge(nth(messages, 2));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("accepts ids of messages that this consumer never received", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    await consumer.acknowledge([
      MessageId.of({ ledgerId: 5, entryId: 6 }),
      MessageId.of({ ledgerId: 5, entryId: 7, batchIndex: 1, batchSize: 10 }),
      MessageId.of({ ledgerId: 5, entryId: 8, batchIndex: 0, batchSize: 1 }),
    ]);
    await broker.clock.advance(100);
    // 1021: index 1 of 10.
    expect(broker.connection.acked.sort()).toEqual(["5:6", "5:7[1021]", "5:8"]);
  });

  it("combines ids and messages from the same batch", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(batch(0, texts("a", 2)));
    const [first, second] = await takeAll(consumer);
    await consumer.acknowledge(nth([first], 0)?.messageId ?? MessageId.latest);
    if (second !== undefined) await consumer.acknowledge(second);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("rejects an id without a batch size, and values that are not messages", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const id = MessageId.of({ ledgerId: 5, entryId: 7, batchIndex: 1 });
    await expect(consumer.acknowledge(id)).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
    await expect(consumer.acknowledge("1:2" as unknown as MessageId)).rejects.toMatchObject({
      code: "INVALID_MESSAGE",
    });
    await expect(consumer.acknowledge(undefined as unknown as MessageId)).rejects.toMatchObject({
      code: "INVALID_MESSAGE",
    });
  });

  it("drops duplicates and releases their permits only until it is sent", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 2 });
    broker.connection.deliver(single(0, "a"));
    await consumer.acknowledge(await consumer.receive());
    broker.connection.deliver(single(0, "a"));
    expect(consumer.queuedMessages).toBe(0);
    expect(broker.connection.permits).toBe(2);
    await broker.clock.advance(100);
    broker.connection.deliver(single(0, "a"));
    expect(consumer.queuedMessages).toBe(1);
  });

  it("covers every chunk, given either the message or its id", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const parts = ["ab", "cd", "e"];
    for (const uuid of ["u", "v"]) {
      const from = uuid === "u" ? 0 : 10;
      broker.connection.deliver(...parts.map((_, id) => chunk(from + id, uuid, id, parts)));
    }
    const messages = await takeAll(consumer);
    expect(values(messages)).toEqual(["abcde", "abcde"]);
    await consumer.acknowledge(nth(messages, 0));
    await consumer.acknowledge(nth(messages, 1).messageId);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0", "1:1", "1:2", "1:10", "1:11", "1:12"]);
  });
});

describe("cumulative acknowledgement", () => {
  it("sends only the highest id", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"));
    const messages = await takeAll(consumer);
    for (const index of [0, 2, 1]) await consumer.acknowledgeCumulative(nth(messages, index));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["<=1:2"]);
  });

  it("sends the remaining indexes of a partial batch as an ack_set", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(batch(4, texts("a", 10)));
    await consumer.acknowledgeCumulative(nth(await takeAll(consumer), 5));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["<=1:4[960]"]);
  });

  it("falls back to the previous entry inside a batch when batchIndexAckEnabled is false", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ batchIndexAckEnabled: false });
    broker.connection.deliver(batch(0, texts("a", 10)));
    const messages = await takeAll(consumer);
    await consumer.acknowledgeCumulative(nth(messages, 4));
    await broker.clock.advance(100);
    await consumer.acknowledgeCumulative(nth(messages, 9));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["<=1:-1", "<=1:0"]);
  });

  it("completes a batch whose remainder was acknowledged individually", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(batch(0, texts("a", 3)));
    const messages = await takeAll(consumer);
    await consumer.acknowledge(nth(messages, 2));
    await consumer.acknowledgeCumulative(nth(messages, 1));
    await broker.clock.advance(100);
    expect(broker.connection.acked).toContain("<=1:0");
  });

  it.each(["Shared", "Key_Shared"] as const)("is rejected on %s", async (subscriptionType) => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ subscriptionType });
    broker.connection.deliver(single(0, "a"));
    const refused = consumer.acknowledgeCumulative(await consumer.receive());
    await expect(refused).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    await broker.clock.advance(1000);
    expect(broker.connection.acked).toEqual([]);
  });
});

describe("acknowledgements on disconnect and close", () => {
  it("survive a reconnect and are sent before the first FLOW", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(batch(0, texts("a", 4)), single(1, "b"), single(2, "c"));
    const messages = await takeAll(consumer);
    await consumer.acknowledge(nth(messages, 0));
    await consumer.acknowledge(nth(messages, 4));
    broker.connection.close();
    await consumer.acknowledge(nth(messages, 5));
    const connection = await broker.reconnect();
    expect(connection.log).toEqual(["SUBSCRIBE", "ACK", "FLOW"]);
    expect(connection.acked.sort()).toEqual(["1:0[14]", "1:1", "1:2"]);
  });

  it("do not filter a redelivered message whose ACK was lost", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a"), batch(1, texts("b", 2)));
    const messages = await takeAll(consumer);
    await consumer.acknowledge(nth(messages, 1));
    await consumer.acknowledgeCumulative(nth(messages, 0));
    await broker.clock.advance(100);
    broker.connection.close();
    const connection = await broker.reconnect();
    connection.deliver(single(0, "a"), batch(1, texts("b", 2)));
    expect(values(await takeAll(consumer))).toEqual(["a", "b0", "b1"]);
  });

  it.each([
    { isRedelivered: false, acked: "1:0" },
    { isRedelivered: false, acked: "1:0", endsByMessage: true },
    { isRedelivered: true, acked: "1:0[1]" },
  ])(
    "add up by id across a reconnect until the batch is redelivered: %o",
    async ({ isRedelivered, acked, endsByMessage }) => {
      const broker = new FakeConsumerBroker();
      const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0 });
      broker.connection.deliver(batch(0, texts("a", 2)));
      const messages = await takeAll(consumer);
      await consumer.acknowledge(nth(messages, 0).messageId);
      broker.connection.close();
      const connection = await broker.reconnect();
      if (isRedelivered) connection.deliver(batch(0, texts("a", 2)));
      await consumer.acknowledge(endsByMessage ? nth(messages, 1) : nth(messages, 1).messageId);
      expect(connection.acked).toEqual([acked]);
    },
  );

  it("complete a batch after a reconnect, even if one of them is repeated", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0 });
    broker.connection.deliver(batch(0, texts("a", 3)));
    const ids = (await takeAll(consumer)).map(({ messageId }) => messageId);
    for (const id of ids.slice(0, 2)) await consumer.acknowledge(id);
    broker.connection.close();
    const connection = await broker.reconnect();
    for (const id of ids.slice(1)) await consumer.acknowledge(id);
    expect(connection.acked.at(-1)).toBe("1:0");
  });

  it("are flushed by close(), excluding prefetched messages", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const { connection } = broker;
    for (let entry = 0; entry < 100; entry++) connection.deliver(single(entry, "m"));
    for (let count = 0; count < 5; count++) await consumer.acknowledge(await consumer.receive());
    await consumer.close();
    expect(connection.acked).toEqual(["1:0", "1:1", "1:2", "1:3", "1:4"]);
    expect(connection.log.slice(-2)).toEqual(["ACK", "CLOSE_CONSUMER"]);
    expect(broker.clock.pendingTimers).toBe(0);
  });

  it("reject after close()", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a"));
    const message = await consumer.receive();
    await consumer.close();
    await expect(consumer.acknowledge(message)).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    await expect(consumer.acknowledgeCumulative(message)).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });
});

describe("acknowledgement receipts", () => {
  it("settle with the broker's response or error", async () => {
    const broker = new FakeConsumerBroker();
    const answers: Deferred<object>[] = [];
    broker.prepare = (connection) => {
      connection.answers.set("ACK", () => {
        const answer = new Deferred<object>();
        answers.push(answer);
        return answer.promise;
      });
    };
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    const [first, second] = await takeAll(consumer);
    if (first === undefined || second === undefined) throw new Error("nothing received");
    const acknowledged = consumer.acknowledge(first);
    await broker.clock.advance(100);
    expect(await outcome(acknowledged)).toBe("pending");
    answers[0]?.resolve({});
    expect(await outcome(acknowledged)).toBe("resolved");
    const failing = consumer.acknowledge(second);
    await broker.clock.advance(100);
    answers[1]?.reject(Object.assign(new Error("no"), { code: "X" }));
    expect(await outcome(failing)).toBe("X");
  });

  it("are requested again after a reconnect", async () => {
    const broker = new FakeConsumerBroker();
    let isAnswering = false;
    broker.prepare = (connection) => {
      connection.answers.set("ACK", () => (isAnswering ? {} : new Promise(() => {})));
    };
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(batch(0, texts("a", 2)), single(1, "b"));
    const messages = await takeAll(consumer);
    const acknowledged = consumer.acknowledge([nth(messages, 0), nth(messages, 2)]);
    await broker.clock.advance(100);
    isAnswering = true;
    broker.connection.close(new NotConnectedError("reset"));
    expect(await outcome(acknowledged)).toBe("pending");
    const connection = await broker.reconnect();
    await reactions();
    expect(connection.acked.sort()).toEqual(["1:0[2]", "1:1"]);
    expect(await outcome(acknowledged)).toBe("resolved");
  });

  it("arrive after a reconnect, if a later acknowledgement has completed the batch", async () => {
    const broker = new FakeConsumerBroker();
    let requests = 0;
    broker.prepare = (connection) => {
      connection.answers.set("ACK", () => (++requests > 1 ? {} : new Promise(() => {})));
    };
    const consumer = await broker.subscribe({ ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 });
    broker.connection.deliver(batch(0, texts("a", 2)));
    const messages = await takeAll(consumer);
    const first = consumer.acknowledge(nth(messages, 0));
    await consumer.acknowledge(nth(messages, 1));
    await reactions();
    broker.connection.close(new NotConnectedError("reset"));
    await broker.reconnect();
    expect(await outcome(first)).toBe("resolved");
  });

  it("are also awaited by a repeated acknowledgement", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 });
    const answer = new Deferred<object>();
    broker.connection.answers.set("ACK", () => answer.promise);
    broker.connection.deliver(batch(0, texts("a", 2)));
    const message = await consumer.receive();
    void consumer.acknowledge(message);
    const repeated = consumer.acknowledge(message);
    expect(await outcome(repeated)).toBe("pending");
    answer.resolve({});
    expect(await outcome(repeated)).toBe("resolved");
  });

  it("time out while disconnected, and the acknowledgement is still sent", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"));
    const message = await consumer.receive();
    broker.isDown = new NotConnectedError("down");
    broker.connection.close();
    const acknowledged = consumer.acknowledge(message);
    await broker.clock.advance(30_099);
    expect(await outcome(acknowledged)).toBe("pending");
    await broker.clock.advance(1);
    expect(await outcome(acknowledged)).toBe("TIMEOUT");
    broker.isDown = undefined;
    expect((await broker.reconnect()).acked).toEqual(["1:0"]);
  });

  it("are awaited by close()", async () => {
    const broker = new FakeConsumerBroker();
    const answer = new Deferred<object>();
    broker.prepare = (connection) => connection.answers.set("ACK", () => answer.promise);
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"));
    const acknowledged = consumer.acknowledge(await consumer.receive());
    const closed = consumer.close();
    expect(await outcome(closed)).toBe("pending");
    answer.resolve({});
    expect(await outcome(closed)).toBe("resolved");
    expect(await outcome(acknowledged)).toBe("resolved");
  });

  it("reject with AlreadyClosedError when the consumer closes while disconnected", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"));
    const acknowledged = consumer.acknowledge(await consumer.receive());
    broker.connection.close();
    await consumer.close();
    await expect(acknowledged).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  });

  it("are requested again after the broker closes the consumer", async () => {
    const broker = new FakeConsumerBroker();
    let isAnswering = false;
    broker.prepare = (connection) => {
      connection.answers.set("ACK", () => (isAnswering ? {} : new Promise(() => {})));
    };
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"));
    const acknowledged = consumer.acknowledge(await consumer.receive());
    await broker.clock.advance(100);
    isAnswering = true;
    broker.connection.closeConsumer();
    const connection = await broker.reconnect();
    expect(connection.acked).toEqual(["1:0"]);
    expect(await outcome(acknowledged)).toBe("resolved");
  });

  it("do not block close() when the broker closes the consumer first", async () => {
    const broker = new FakeConsumerBroker();
    broker.prepare = (connection) => connection.answers.set("ACK", () => new Promise(() => {}));
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"));
    const acknowledged = consumer.acknowledge(await consumer.receive());
    const closed = consumer.close();
    await reactions();
    broker.connection.closeConsumer();
    expect(await outcome(closed)).toBe("resolved");
    expect(await outcome(acknowledged)).toBe("NOT_CONNECTED");
  });

  it("are not requested again after a seek, which would move the cursor", async () => {
    const broker = new FakeConsumerBroker();
    broker.prepare = (connection) => connection.answers.set("ACK", () => new Promise(() => {}));
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    const acknowledged = consumer.acknowledgeCumulative(nth(await takeAll(consumer), 1));
    await broker.clock.advance(100);
    await consumer.seek(MessageId.earliest);
    broker.connection.close();
    const connection = await broker.reconnect();
    expect(connection.acked).toEqual([]);
    expect(await outcome(acknowledged)).toBe("NOT_CONNECTED");
  });

  it("settle for a batch whose earlier acknowledgements were dropped by a seek", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    const answer = new Deferred<object>();
    broker.connection.answers.set("SEEK", () => answer.promise);
    broker.connection.deliver(batch(0, texts("a", 3)));
    const messages = await takeAll(consumer);
    const seeking = consumer.seek(MessageId.latest);
    await reactions();
    const given = consumer.acknowledge(nth(messages, 0));
    answer.resolve({});
    await seeking;
    expect(await outcome(given)).toBe("ALREADY_CLOSED");
    const acknowledged = consumer.acknowledge(nth(messages, 1));
    await broker.clock.advance(100);
    expect(await outcome(acknowledged)).toBe("resolved");
    expect(broker.connection.acked).toEqual([]);
  });

  it("do not filter a redelivered batch after they fail", async () => {
    const broker = new FakeConsumerBroker();
    let answer = (): unknown => new Promise(() => {});
    broker.prepare = (connection) => connection.answers.set("ACK", () => answer());
    const consumer = await broker.subscribe({ ackReceiptEnabled: true });
    broker.connection.deliver(batch(0, texts("a", 2)), single(1, "b"));
    const messages = await takeAll(consumer);
    const sent = consumer.acknowledge(nth(messages, 2));
    await broker.clock.advance(100);
    const collected = consumer.acknowledge(messages.slice(0, 2));
    broker.connection.close();
    answer = () => Promise.reject(Object.assign(new Error("no"), { code: "X" }));
    const connection = await broker.reconnect();
    expect(await outcome(sent)).toBe("X");
    expect(await outcome(collected)).toBe("X");
    connection.deliver(batch(0, texts("a", 2)));
    expect(values(await takeAll(consumer))).toEqual(["a0", "a1"]);
  });
});

it("acknowledges the rest of a partly delivered batch by id, even without batch index acknowledgement", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ batchIndexAckEnabled: false, acknowledgmentGroupTimeMs: 0 });
  broker.connection.deliver(batch(0, ["a", "b"], { ackSet: [2] }));
  await consumer.acknowledge((await consumer.receive()).messageId);
  expect(broker.connection.acked).toEqual(["1:0[1]"]);
});

it("does not resend an acknowledgement whose receipt arrives together with CLOSE_CONSUMER", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 });
  let confirm: (() => void) | undefined;
  broker.connection.answers.set("ACK", (_, { onSuccess }) => {
    confirm = onSuccess;
    return {};
  });
  broker.connection.deliver(single(0, "a"));
  const acknowledged = consumer.acknowledge(await consumer.receive());
  confirm?.();
  broker.connection.closeConsumer();
  expect((await broker.reconnect()).acked).toEqual([]);
  await acknowledged;
});
