import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import type { PartitionConsumer } from "../../src/consumer/partition-consumer.ts";
import { TransactionConflictError } from "../../src/errors.ts";
import { nth, outcome, TOPIC } from "../test-kit.ts";
import { FakeCoordinators, openTransaction } from "../transaction/transaction-fixture.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll } from "./consumer-fixture.ts";
import { batch, chunk, single, texts } from "./entries.ts";

const IDS = { txnidMostBits: 0, txnidLeastBits: 5 };

async function setUp(subscriptionType: "Shared" | "Exclusive") {
  const broker = new FakeConsumerBroker();
  const consumer: PartitionConsumer<string> = await broker.subscribe({ subscriptionType });
  const coordinators = new FakeCoordinators();
  return { broker, consumer, coordinators, transaction: openTransaction(broker.clock, coordinators) };
}

describe("acknowledging in a transaction", () => {
  it("sends one id per entry, with an ack_set for a partial batch", async () => {
    const { broker, consumer, coordinators, transaction } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"), batch(1, texts("b", 10)), batch(2, texts("c", 2)));
    const messages = await takeAll(consumer);
    const [a, b0, , , b3] = messages;
    await consumer.acknowledge(
      [a, b0, b3, ...messages.slice(-2)].flatMap((one) => one ?? []),
      { transaction },
    );
    expect(coordinators.calls).toEqual([`subscription ${TOPIC} s`]);
    expect(broker.connection.acks).toMatchObject([
      {
        ...IDS,
        ackType: 0,
        messageId: [
          { ledgerId: 1, entryId: 0 },
          { ledgerId: 1, entryId: 1, batchSize: 10, ackSet: [0b1111110110] },
          { ledgerId: 1, entryId: 2, batchSize: 2 },
        ],
      },
    ]);
    // The rest of the batch can still be acknowledged outside the transaction.
    await consumer.acknowledge(nth(messages, 2));
    await broker.clock.advance(100);
    expect(broker.connection.acked.at(-1)).toBe("1:1[1021]");
    await consumer.acknowledge([], { transaction });
  });

  it("rejects if the consumer detaches during the call", async () => {
    const { broker, consumer, coordinators, transaction } = await setUp("Shared");
    const enlisted = new Deferred<void>();
    coordinators.addSubscription = () => enlisted.promise;
    broker.connection.answers.set("CLOSE_CONSUMER", () => new Promise(() => {}));
    broker.connection.deliver(single(0, "a"));
    const acknowledged = consumer.acknowledge(await consumer.receive(), { transaction });
    expect(await outcome(consumer.close())).toBe("pending");
    enlisted.resolve();
    expect([await outcome(acknowledged), broker.connection.acked]).toEqual(["NOT_CONNECTED", []]);
  });

  it.each(["before", "during"])("rejects if a seek happens %s the call", async (when) => {
    const { broker, consumer, coordinators, transaction } = await setUp("Exclusive");
    const enlisted = new Deferred<void>();
    coordinators.addSubscription = () => enlisted.promise;
    broker.connection.deliver(single(0, "a"));
    const message = await consumer.receive();
    if (when === "before") await consumer.seek("earliest");
    const acknowledged = consumer.acknowledgeCumulative(message, { transaction });
    if (when === "during") await consumer.seek("earliest");
    enlisted.resolve();
    expect([await outcome(acknowledged), broker.connection.acked]).toEqual(["INVALID_MESSAGE", []]);
  });

  it("sends grouped acknowledgements before an abort redelivers their batch", async () => {
    const { broker, consumer, transaction } = await setUp("Shared");
    broker.connection.deliver(batch(0, texts("a", 2)));
    const messages = await takeAll(consumer);
    await consumer.acknowledge(nth(messages, 1), { transaction });
    await consumer.acknowledge(nth(messages, 0));
    const aborted = transaction.abort();
    expect(broker.connection.acked).toEqual(["1:0[1]", "1:0[2]"]);
    await aborted;
  });

  it("rejects a second acknowledgement of a redelivered message", async () => {
    const { broker, consumer, coordinators, transaction } = await setUp("Shared");
    const again = { redeliveryCount: 1 };
    broker.connection.deliver(
      batch(0, texts("a", 2)),
      single(1, "b"),
      batch(0, texts("a", 2), again),
      single(1, "b", again),
    );
    const messages = await takeAll(consumer);
    for (const message of messages.slice(0, 3)) await consumer.acknowledge(message, { transaction });
    const { length } = broker.connection.acks;
    for (const message of messages.slice(3)) {
      expect(await outcome(consumer.acknowledge(message, { transaction }))).toBe("TRANSACTION_CONFLICT");
    }
    const other = openTransaction(broker.clock, coordinators);
    expect(await outcome(consumer.acknowledge(nth(messages, 3), { transaction: other }))).toBe("TRANSACTION_CONFLICT");
    expect(broker.connection.acks).toHaveLength(length);
    expect(await outcome(transaction.commit())).toBe("TRANSACTION_HAS_OPERATION_FAILED");
    // After the rollback, the message can be acknowledged again.
    const next = openTransaction(broker.clock, coordinators);
    expect(await outcome(consumer.acknowledge(nth(messages, 3), { transaction: next }))).toBe("resolved");
  });

  it("sends the other acknowledgements of its batch even without batchIndexAckEnabled", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ batchIndexAckEnabled: false, acknowledgmentGroupTimeMs: 0 });
    const transaction = openTransaction(broker.clock, new FakeCoordinators());
    broker.connection.deliver(batch(0, texts("a", 3)));
    for (const options of [{}, { transaction }, {}]) await consumer.acknowledge(await consumer.receive(), options);
    expect(broker.connection.acked).toEqual(["1:0[6]", "1:0[5]", "1:0[2]"]);
  });

  it("covers every chunk of a message", async () => {
    const { broker, consumer, transaction } = await setUp("Shared");
    broker.connection.deliver(chunk(0, "u", 0, ["x", "y"]), chunk(1, "u", 1, ["x", "y"]));
    await consumer.acknowledge(await takeAll(consumer), { transaction });
    expect(broker.connection.acked).toEqual(["1:0", "1:1"]);
  });

  it("rejects and prevents the commit when disconnected before the response", async () => {
    const { broker, consumer, transaction } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"));
    broker.connection.answers.set("ACK", () => new Promise(() => {}));
    const acknowledged = consumer.acknowledge(await takeAll(consumer), { transaction });
    await reactions();
    // The connection stays open, so the request itself never settles.
    broker.connection.closeConsumer();
    expect(await outcome(acknowledged)).toBe("NOT_CONNECTED");
    expect(await outcome(transaction.commit())).toBe("TRANSACTION_HAS_OPERATION_FAILED");
  });

  it("rejects an invalid transaction without sending an ACK", async () => {
    const { broker, consumer } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"));
    const bad = consumer.acknowledge(await takeAll(consumer), { transaction: null as never });
    await expect(bad).rejects.toMatchObject({ code: "INVALID_CONFIGURATION" });
    expect(broker.connection.acks).toEqual([]);
  });
});

describe("after an abort", () => {
  it("redelivers everything on an ordered subscription", async () => {
    const { broker, consumer, transaction } = await setUp("Exclusive");
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    const messages = await takeAll(consumer);
    await consumer.acknowledgeCumulative(nth(messages, 1), { transaction });
    expect(broker.connection.acked).toEqual(["<=1:1"]);
    expect(broker.connection.redeliveries).toEqual([]);
    await transaction.abort();
    expect(broker.connection.redeliveries).toHaveLength(1);
    expect(broker.connection.redeliveries[0]?.messageIds ?? []).toEqual([]);
  });

  it("requests only messages whose ACK the broker did not register on Shared", async () => {
    const { broker, consumer, transaction } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"));
    const [a, b, c] = await takeAll(consumer);
    await consumer.acknowledge(a ?? [], { transaction });
    broker.connection.answers.set("ACK", () => Promise.reject(new TransactionConflictError("taken")));
    expect(await outcome(consumer.acknowledge(b ?? [], { transaction }))).toBe("TRANSACTION_CONFLICT");
    broker.connection.answers.set("ACK", () => Promise.reject(new Error("something else")));
    await outcome(consumer.acknowledge(c ?? [], { transaction }));
    await transaction.abort();
    const redelivered = broker.connection.redeliveries.flatMap(({ messageIds }) => messageIds ?? []);
    expect(redelivered).toMatchObject([{ entryId: 2 }]);
  });

  it("redelivers the rest of a list that conflicted with another transaction", async () => {
    const { broker, consumer, coordinators, transaction } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"), single(1, "b"), single(2, "c"), single(1, "b", { redeliveryCount: 1 }));
    const [a, b, c, again] = await takeAll(consumer);
    await consumer.acknowledge(b ?? [], { transaction });
    const other = openTransaction(broker.clock, coordinators);
    const list = [a, again, c].flatMap((one) => one ?? []);
    expect(await outcome(consumer.acknowledge(list, { transaction: other }))).toBe("TRANSACTION_CONFLICT");
    await other.abort();
    const redelivered = broker.connection.redeliveries.flatMap(({ messageIds }) => messageIds ?? []);
    expect(redelivered).toMatchObject([{ entryId: 0 }, { entryId: 2 }]);
    await transaction.commit();
  });

  it("redelivers a list in which the broker found a conflict", async () => {
    const { broker, consumer, transaction } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"), single(1, "b"));
    broker.connection.answers.set("ACK", () => Promise.reject(new TransactionConflictError("conflict")));
    expect(await outcome(consumer.acknowledge(await takeAll(consumer), { transaction }))).toBe("TRANSACTION_CONFLICT");
    await transaction.abort();
    expect(broker.connection.redeliveries[0]?.messageIds).toMatchObject([{ entryId: 0 }, { entryId: 1 }]);
  });

  it("immediately redelivers a message that is acknowledged too late", async () => {
    const { broker, consumer, transaction } = await setUp("Shared");
    broker.connection.deliver(single(0, "a"));
    await transaction.abort();
    const late = consumer.acknowledge(await takeAll(consumer), { transaction });
    expect(await outcome(late)).toBe("TRANSACTION_INVALID_STATUS");
    expect(broker.connection.redeliveries[0]?.messageIds).toMatchObject([{ entryId: 0 }]);
  });
});

describe.each(["acknowledge", "acknowledgeCumulative"] as const)("a chunked message passed to %s()", (method) => {
  it.each([
    ["keeps its last chunk after an abort, however often the first is skipped", "abort", 0],
    ["has a stray chunk acknowledged after a commit", "commit", 2],
  ] as const)("%s", async (_, end, plainAcks) => {
    const { broker, consumer, transaction } = await setUp("Exclusive");
    const last = () => chunk(1, "u", 1, ["x", "y"]);
    broker.connection.deliver(chunk(0, "u", 0, ["x", "y"]), last());
    await consumer[method](await consumer.receive(), { transaction });
    await transaction[end]();
    for (let round = 0; round < 2; round++) {
      broker.connection.deliver(last());
      await broker.clock.advance(1000);
    }
    expect(broker.connection.acks.slice(1)).toHaveLength(plainAcks);
  });
});
