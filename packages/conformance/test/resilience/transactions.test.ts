// @module-tag long-on-pulsar
import { SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import type { RawClient } from "../../src/raw/raw-client.ts";
import { subscribe } from "../../src/raw/raw-consumer.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import { connectCoordinator, openTransaction, RawTransaction, type TxnIdBits } from "../../src/raw/raw-transaction.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { receive, receiveRest, sendAll, texts } from "../../src/suite/receiving.ts";

const LONG_TIMEOUT_MS = 120_000;

/** Resumes a transaction on another connection. */
async function resumeTransaction(client: RawClient, id: TxnIdBits): Promise<RawTransaction> {
  await connectCoordinator(client);
  return new RawTransaction(client, id);
}

onProfile("transactions across a broker crash", "restartable", (behaviour, brokerName) => {
  behaviour(
    "stay committed, aborted or open",
    async ({ admin, broker, connectRaw, newTopic, topic }) => {
      const acknowledged = newTopic();
      const before = await connectRaw();
      const producer = await createProducer(before, topic, { txnEnabled: true });
      // Create the subscriptions first so they see every message.
      await subscribe(before, topic);
      const consumer = await subscribe(before, acknowledged, { subType: SubType.Shared });
      consumer.flow(10);
      const ids = await (await createProducer(before, acknowledged)).sendAll(["a", "b", "c"]);
      await consumer.receive(3);
      const [committed, aborted, open] = [
        await openTransaction(before),
        await openTransaction(before),
        await openTransaction(before, LONG_TIMEOUT_MS),
      ];
      for (const [index, [name, txn]] of Object.entries({ committed, aborted, open }).entries()) {
        await txn.addTopics(topic);
        await producer.send(name, { send: txn.id, metadata: txn.id });
        await txn.addSubscription(acknowledged);
        const { error } = (await consumer.ack(ids.slice(index, index + 1), txn.id)).body as { readonly error?: number };
        expect(error).toBeUndefined();
      }
      await producer.send("plain");
      await committed.commit();
      await aborted.abort();

      await broker.kill();
      await broker.start();
      // Apache Pulsar recovers a topic on first use, which can fail temporarily after a kill. The raw client never retries,
      // so wait until both topics are loaded.
      if (brokerName === "apache-pulsar") {
        await eventually(async () => {
          for (const name of [topic, acknowledged]) await admin.topics.getStats(name);
        }, LONG_TIMEOUT_MS / 2);
      }
      const after = await connectRaw();
      const messages = await subscribe(after, topic);
      messages.flow(10);
      expect(await messages.receiveTexts(1)).toEqual(["committed"]);
      // The open transaction blocks the remaining messages.
      await messages.expectNone();
      const rest = await subscribe(after, acknowledged, { subType: SubType.Shared });
      rest.flow(10);
      expect(await rest.receiveTexts(1)).toEqual(["b"]);
      await rest.expectNone();
      expect((await (await resumeTransaction(after, open.id)).commit()).error).toBeUndefined();
      expect(await messages.receiveTexts(2)).toEqual(["open", "plain"]);
      rest.redeliver();
      expect(await rest.receiveTexts(1)).toEqual(["b"]);
      await rest.expectNone();
    },
    LONG_TIMEOUT_MS,
  );

  behaviour(
    "can be finished by the client that opened them",
    async ({ admin, broker, connect, newTopic, topic, namespace }) => {
      // Deduplication lets the client resend in-flight messages if the connection drops, even again during startup.
      await admin.namespaces.setDeduplicationStatus(namespace, true);
      // Operations must outlast the restart.
      const client = connect({ operationTimeoutMs: LONG_TIMEOUT_MS });
      const results = await client.subscribe({ topic, subscription: "s" });
      const source = newTopic();
      const consumer = await client.subscribe({ topic: source, subscription: "s", subscriptionType: "Shared" });
      await sendAll(await client.createProducer({ topic: source, batchingEnabled: false }), ["x", "y"]);
      const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
      const [committed, aborted] = [await client.newTransaction(), await client.newTransaction()];
      const [x, y] = await receive(consumer, 2);
      for (const [transaction, message] of [
        [committed, x],
        [aborted, y],
      ] as const) {
        await producer.send({ value: Buffer.from("before") }, { transaction });
        await consumer.acknowledge(message ?? [], { transaction });
      }

      const lost = new Promise<void>((resolve) => {
        producer.on("stateChange", ({ state }) => state === "reconnecting" && resolve());
      });
      await broker.kill();
      // A send made before the client notices the disconnect has an unknown outcome and is rejected.
      await lost;
      // Both wait for the broker to come back.
      const sent = producer.send({ value: Buffer.from("after") }, { transaction: committed });
      const ended = aborted.abort();
      await broker.start();

      await Promise.all([sent, ended]);
      await committed.commit();
      expect(texts(await receive(results, 2))).toEqual(["before", "after"]);
      expect(texts(await receiveRest(results))).toEqual([]);
      const again = [...(await receive(consumer, 1)), ...(await receiveRest(consumer))];
      const expected = texts(y === undefined ? [] : [y]);
      // If the consumer reconnects before the abort, Apache Pulsar delivers the message twice with the same redelivery
      // count, without a redelivery request. This happened in 23 of 29 restarts.
      if (brokerName === "apache-pulsar" && again.length === 2) expected.push(...expected);
      expect(texts(again)).toEqual(expected);
      expect(consumer.statistics().totalRedeliveriesRequested).toBe(0);
    },
    LONG_TIMEOUT_MS,
  );
});
