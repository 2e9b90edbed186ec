// @module-tag long-on-pulsar
import { AckType, SubType, serverErrorName } from "@pulsewire/protocol";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import { type AckedId, type RawConsumer, subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer, type RawProducer } from "../../../src/raw/raw-producer.ts";
import { openTransaction, type RawTransaction } from "../../../src/raw/raw-transaction.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

async function sendIn({ id }: RawTransaction, producer: RawProducer, text: string): Promise<void> {
  await producer.send(text, { send: id, metadata: id });
}

async function ackIn({ id }: RawTransaction, consumer: RawConsumer, ids: readonly AckedId[]): Promise<unknown> {
  return (await consumer.ack(ids, id)).body;
}

onEachBroker("protocol: transactions", (behaviour) => {
  behaviour("puts the coordinator id in the high bits and a counter in the low bits", async ({ connectRaw }) => {
    const client = await connectRaw();
    const [one, two] = [await openTransaction(client), await openTransaction(client)];
    expect([one.id.txnidMostBits, two.id.txnidMostBits]).toEqual([0, 0]);
    expect(two.id.txnidLeastBits).toBeGreaterThan(Number(one.id.txnidLeastBits));
  });

  behaviour("hides messages until commit", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const txn = await openTransaction(client);
    await txn.addTopics(topic);
    await sendIn(txn, producer, "a");
    await sendIn(txn, producer, "b");
    await consumer.expectNone();
    expect((await txn.commit()).error).toBeUndefined();
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
    await consumer.expectNone();
  });

  behaviour("never delivers aborted messages", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const txn = await openTransaction(client);
    await txn.addTopics(topic);
    await sendIn(txn, producer, "lost");
    expect((await txn.abort()).error).toBeUndefined();
    await producer.send("after");
    expect(await consumer.receiveTexts(1)).toEqual(["after"]);
  });

  behaviour("holds back messages sent after an open transaction's first message", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const txn = await openTransaction(client);
    await txn.addTopics(topic);
    await sendIn(txn, producer, "inside");
    await producer.send("outside");
    await consumer.expectNone();
    await txn.commit();
    expect(await consumer.receiveTexts(2)).toEqual(["inside", "outside"]);
  });

  behaviour("commits across topics", async ({ connectRaw, newTopic }) => {
    const client = await connectRaw();
    const topics = [newTopic(), newTopic()];
    const consumers: RawConsumer[] = [];
    const txn = await openTransaction(client);
    for (const topic of topics) {
      const consumer = await subscribe(client, topic);
      consumer.flow(10);
      consumers.push(consumer);
      await txn.addTopics(topic);
      await sendIn(txn, await createProducer(client, topic, { txnEnabled: true }), "x");
    }
    await txn.commit();
    for (const consumer of consumers) expect(await consumer.receiveTexts(1)).toEqual(["x"]);
  });

  behaviour("applies acknowledgements on commit", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await consumer.receive(2);
    const txn = await openTransaction(client);
    await txn.addSubscription(topic);
    await ackIn(txn, consumer, ids);
    await txn.commit();
    consumer.redeliver();
    await consumer.expectNone();
  });

  behaviour("rolls back acknowledgements on abort", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    consumer.flow(10);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await consumer.receive(2);
    const txn = await openTransaction(client);
    await txn.addSubscription(topic);
    await ackIn(txn, consumer, ids);
    await txn.abort();
    consumer.redeliver(ids);
    expect((await consumer.receiveTexts(2)).toSorted()).toEqual(["a", "b"]);
  });

  for (const type of ["Shared", "Key_Shared"] as const) {
    behaviour(`confirms but ignores a cumulative acknowledgement on ${type}`, async ({ connectRaw, topic }) => {
      const client = await connectRaw();
      const consumer = await subscribe(client, topic, { subType: SubType[type] });
      consumer.flow(10);
      const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
      await consumer.receive(2);
      const txn = await openTransaction(client);
      await txn.addSubscription(topic);
      const { body } = await consumer.ack(ids.slice(1), { ...txn.id, ackType: AckType.Cumulative });
      expect((body as { readonly error?: number }).error).toBeUndefined();
      expect((await txn.commit()).error).toBeUndefined();
      consumer.redeliver(ids);
      expect((await consumer.receiveTexts(2)).toSorted()).toEqual(["a", "b"]);
    });
  }

  behaviour("acknowledges part of a batch", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    consumer.flow(10);
    const id = await (await createProducer(client, topic)).sendBatch(["a", "b", "c"]);
    await consumer.next();
    const txn = await openTransaction(client);
    await txn.addSubscription(topic);
    await ackIn(txn, consumer, [{ ...id, batchSize: 3, ackSet: [0b110] }]);
    await txn.commit();
    consumer.redeliver([id]);
    expect((await consumer.next()).texts).toEqual(["a", "b", "c"]);
  });

  behaviour("rejects an acknowledgement held by another transaction", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    consumer.flow(10);
    const ids = await (await createProducer(client, topic)).sendAll(["a"]);
    await consumer.receive(1);
    const [one, two] = [await openTransaction(client), await openTransaction(client)];
    await one.addSubscription(topic);
    await two.addSubscription(topic);
    await ackIn(one, consumer, ids);
    const { error } = (await ackIn(two, consumer, ids)) as { readonly error?: number };
    expect(serverErrorName(error ?? -1)).toBe("TransactionConflict");
  });

  behaviour("returns TransactionNotFound for a finished transaction", async ({ connectRaw }) => {
    const client = await connectRaw();
    const txn = await openTransaction(client);
    await txn.commit();
    expect(serverErrorName((await txn.commit()).error ?? -1)).toBe("TransactionNotFound");
  });

  behaviour("returns TransactionNotFound for an unknown transaction", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const { client: same } = await openTransaction(client);
    const body = { txnidMostBits: 0, txnidLeastBits: 4_000_000, partitions: [topic] };
    expect(await errorName(same.request("ADD_PARTITION_TO_TXN", body))).toBe("TransactionNotFound");
  });

  behaviour("aborts after the timeout, which is in milliseconds", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const txn = await openTransaction(client, 1000);
    await txn.addTopics(topic);
    await sendIn(txn, producer, "lost");
    await producer.send("after");
    expect(await consumer.receiveTexts(1)).toEqual(["after"]);
    expect(serverErrorName((await txn.commit()).error ?? -1)).toBe("TransactionNotFound");
  });

  behaviour("writes hidden markers that consume entry ids", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const txn = await openTransaction(client);
    await txn.addTopics(topic);
    await sendIn(txn, producer, "a");
    await txn.commit();
    const consumer = await subscribe(client, topic, { initialPosition: 1 });
    consumer.flow(10);
    expect((await consumer.next()).id.entryId).toBe(0);
    expect((await producer.sendForId("b")).entryId).toBe(2);
    expect((await consumer.next()).texts).toEqual(["b"]);
  });

  behaviour("excludes aborted messages and markers from the last message id", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const { consumerId } = await subscribe(client, topic);
    const producer = await createProducer(client, topic, { txnEnabled: true });
    const last = await producer.sendForId("seen");
    const txn = await openTransaction(client);
    await txn.addTopics(topic);
    await sendIn(txn, producer, "lost");
    await txn.abort();
    const answer = await client.ask("GET_LAST_MESSAGE_ID", { consumerId }, "GET_LAST_MESSAGE_ID_RESPONSE");
    expect(answer.lastMessageId.entryId).toBe(last.entryId);
  });
});
