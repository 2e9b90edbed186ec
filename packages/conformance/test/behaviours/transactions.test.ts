// @module-tag proxy
import type { Consumer, Message, Producer, PulsarClient, Transaction } from "@pulsewire/client";
import { expect } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import type { BehaviourBroker } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { type DeclareBehaviour, onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, sendAll, subscribe, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, sendBatch } from "../../src/suite/sending.ts";
import { nextState } from "../../src/suite/state-changes.ts";

type Behaviour = DeclareBehaviour<BehaviourBroker>;

function send(producer: Producer<Uint8Array>, text: string, transaction?: Transaction): Promise<unknown> {
  return producer.send({ value: Buffer.from(text) }, { transaction });
}

onEachBroker("transactional messages", (behaviour: Behaviour) => {
  behaviour("are delivered in order, only after commit", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({ topic });
    const transaction = await client.newTransaction();
    expect([transaction.state, transaction.id.toString()]).toEqual(["OPEN", expect.stringMatching(/^\(\d+,\d+\)$/)]);
    // The first sends are queued until the topic is registered with the coordinator.
    await Promise.all(numbered(500).map((text) => send(producer, text, transaction)));
    expect(texts(await receiveRest(consumer))).toEqual([]);
    const committed = transaction.commit();
    expect(transaction.state).toBe("COMMITTING");
    await committed;
    expect(transaction.state).toBe("COMMITTED");
    expect(texts(await receive(consumer, 500))).toEqual(numbered(500));
  });

  behaviour("from sendMany() are all committed, or none if one is invalid", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({ topic, maxPendingMessages: 5, blockIfQueueFull: true });
    const messages = numbered(20).map((text) => ({ value: Buffer.from(text) }));
    const failed = await client.newTransaction();
    const invalid = [{ value: Buffer.from("lost") }, { value: null, eventTime: -1 }];
    await expect(producer.sendMany(invalid, { transaction: failed })).rejects.toMatchObject({ code: "SEND_MANY" });
    await expect(failed.commit()).rejects.toMatchObject({ code: "TRANSACTION_HAS_OPERATION_FAILED" });
    const transaction = await client.newTransaction();
    await Promise.all([producer.sendMany(messages, { transaction }), transaction.commit()]);
    expect(texts(await receive(consumer, 20))).toEqual(numbered(20));
  });

  behaviour("are never delivered after an abort", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({ topic });
    const transaction = await client.newTransaction();
    await send(producer, "lost", transaction);
    await transaction.abort();
    expect(transaction.state).toBe("ABORTED");
    await send(producer, "after");
    expect(texts(await receive(consumer, 1))).toEqual(["after"]);
    expect(texts(await receiveRest(consumer))).toEqual([]);
  });

  behaviour("do not block the topic when aborted after a connection cut", async (context) => {
    // Apache Pulsar delays a topic's first transactional message for a snapshot, which is slowest in a new namespace.
    const { namespace } = context;
    const topic = context.newTopic(namespace);
    const consumer = await subscribe(context.connect(), topic);
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl, backoff: { initialMs: 1 } });
    const producer = await client.createProducer({ topic });
    // An older open transaction keeps the broker from cleaning up by its low watermark.
    await client.newTransaction();
    const transaction = await client.newTransaction();
    const sent = send(producer, "aborted", transaction).catch(() => {});
    const remove = proxy.onFrame(({ type }) => {
      if (type === "SEND") {
        remove();
        setTimeout(() => proxy.cutAll());
      }
      return pass;
    });
    await nextState(producer, "reconnecting");
    await transaction.abort();
    await sent;
    // Receipts of transactional messages keep their order, so the aborted message is stored by now.
    await client.transaction((next) => send(producer, "after", next));
    expect(texts(await receive(consumer, 1))).toEqual(["after"]);
  });

  behaviour("stay hidden after the topic is reloaded", async ({ connect, topic, admin }) => {
    const client = connect();
    await keepMessages(client, topic);
    // The producer predates every transaction.
    const producer = await client.createProducer({ topic });
    await send(producer, "before");
    const [aborted, open] = [await client.newTransaction(), await client.newTransaction()];
    await send(producer, "aborted", aborted);
    await send(producer, "open", open);
    await aborted.abort();
    await send(producer, "after");
    await admin.topics.unload(topic);
    const consumer = await subscribe(client, topic);
    expect(texts(await receive(consumer, 1))).toEqual(["before"]);
    expect(texts(await receiveRest(consumer))).toEqual([]);
    await open.commit();
    expect(texts(await receive(consumer, 2))).toEqual(["open", "after"]);
  });

  behaviour("are batched only with messages of the same transaction", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await createBatchProducer(client, topic);
    const [one, two] = [await client.newTransaction(), await client.newTransaction()];
    // Register the topic with the coordinator first, so later sends keep their order.
    const first = [send(producer, "1", one), send(producer, "2", two)];
    await producer.flush();
    await Promise.all(first);
    const rest = [
      send(producer, "a"),
      send(producer, "1a", one),
      send(producer, "1b", one),
      send(producer, "2a", two),
      send(producer, "b"),
    ];
    await producer.flush();
    await Promise.all(rest);
    await two.abort();
    await one.commit();
    expect(texts(await receive(consumer, 5))).toEqual(["1", "a", "1a", "1b", "b"]);
  });

  behaviour("commit atomically across topics and partitions", async ({ connect, newTopic, admin }) => {
    const client = connect();
    const [plain, partitioned] = [newTopic(), newTopic()];
    await admin.topics.createPartitionedTopic(partitioned, 3);
    const consumers = [await subscribe(client, plain), await subscribe(client, partitioned)];
    const producers = [
      await client.createProducer({ topic: plain }),
      await client.createProducer({ topic: partitioned }),
    ];
    const fill = async (transaction: Transaction, prefix: string): Promise<void> => {
      const values = numbered(30).map((value) => prefix + value);
      for (const producer of producers) {
        await Promise.all(values.map((key) => producer.send({ key, value: Buffer.from(key) }, { transaction })));
      }
    };
    const [aborted, committed] = [await client.newTransaction(), await client.newTransaction()];
    await Promise.all([fill(aborted, "aborted-"), fill(committed, "")]);
    for (const consumer of consumers) expect(texts(await receiveRest(consumer))).toEqual([]);
    await Promise.all([aborted.abort(), committed.commit()]);
    for (const consumer of consumers) {
      expect(texts(await receive(consumer, 30)).toSorted()).toEqual(numbered(30).toSorted());
      expect(texts(await receiveRest(consumer))).toEqual([]);
    }
  });

  behaviour("can be compressed, chunked or null", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({
      topic,
      batchingEnabled: false,
      chunkingEnabled: true,
      chunkMaxMessageSizeBytes: 1000,
      compressionType: "LZ4",
    });
    const large = Buffer.from(Array.from({ length: 5000 }, (_, index) => (index * 7919) % 251));
    await client.transaction(async (transaction) => {
      await producer.send({ value: large }, { transaction });
      await producer.send({ key: "k", value: null }, { transaction });
    });
    const [first, second] = await receive(consumer, 2);
    expect(first?.data.equals(large)).toBe(true);
    expect([second?.key, second?.isNull]).toEqual(["k", true]);
  });

  behaviour("are deduplicated by sequence id", async ({ connect, newTopic, admin, namespace }) => {
    await admin.namespaces.setDeduplicationStatus(namespace, true);
    const topic = newTopic(namespace);
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({ topic, name: "p" });
    await client.transaction(async (transaction) => {
      await producer.send({ value: Buffer.from("a"), sequenceId: 5 }, { transaction });
      await producer.send({ value: Buffer.from("a again"), sequenceId: 5 }, { transaction });
      await producer.send({ value: Buffer.from("b"), sequenceId: 6 }, { transaction });
    });
    expect(texts(await receive(consumer, 2))).toEqual(["a", "b"]);
    expect(texts(await receiveRest(consumer))).toEqual([]);
  });
});

onEachBroker("transactional acknowledgements", (behaviour: Behaviour) => {
  for (const subscriptionType of ["Exclusive", "Shared"] as const) {
    const setUp = async (client: PulsarClient, topic: string, count: number): Promise<Consumer<Uint8Array>> => {
      const consumer = await subscribe(client, topic, { subscriptionType });
      await sendAll(await client.createProducer({ topic, batchingEnabled: false }), numbered(count));
      return consumer;
    };

    behaviour(`take effect on commit: ${subscriptionType}`, async ({ connect, topic }) => {
      const client = connect();
      const consumer = await setUp(client, topic, 4);
      const [one, ...others] = await receive(consumer, 3);
      await client.transaction(async (transaction) => {
        await consumer.acknowledge(one ?? [], { transaction });
        await consumer.acknowledge(others, { transaction });
      });
      await consumer.close();
      const again = await subscribe(client, topic, { subscriptionType });
      expect(texts(await receive(again, 1))).toEqual(["m-3"]);
      expect(texts(await receiveRest(again))).toEqual([]);
    });

    behaviour(
      `are rolled back on abort, which redelivers the messages: ${subscriptionType}`,
      async ({ connect, topic }) => {
        const client = connect();
        const consumer = await setUp(client, topic, 3);
        const transaction = await client.newTransaction();
        await consumer.acknowledge(await receive(consumer, 3), { transaction });
        consumer.redeliverUnacknowledgedMessages();
        expect(texts(await receiveRest(consumer))).toEqual([]);
        await transaction.abort();
        const again = await receive(consumer, 3);
        expect(texts(again).toSorted()).toEqual(numbered(3));
        await client.transaction((next) => consumer.acknowledge(again, { transaction: next }));
        await consumer.close();
        expect(texts(await receiveRest(await subscribe(client, topic, { subscriptionType })))).toEqual([]);
      },
    );

    behaviour(`apply to individual messages in a batch: ${subscriptionType}`, async ({ connect, topic }) => {
      const client = connect();
      const consumer = await subscribe(client, topic, { subscriptionType });
      await sendBatch(await createBatchProducer(client, topic), numbered(10));
      const messages = await receive(consumer, 10);
      const of = (...indexes: number[]) => indexes.flatMap((index) => messages[index] ?? []);
      const [committed, aborted] = [await client.newTransaction(), await client.newTransaction()];
      await consumer.acknowledge(of(0, 3), { transaction: committed });
      await consumer.acknowledge(of(9), { transaction: committed });
      await consumer.acknowledge(of(1, 2), { transaction: aborted });
      await consumer.acknowledge(of(5));
      await aborted.abort();
      await committed.commit();
      await consumer.close();
      const again = await subscribe(client, topic, { subscriptionType });
      expect(texts(await receive(again, 6))).toEqual(["m-1", "m-2", "m-4", "m-6", "m-7", "m-8"]);
      expect(texts(await receiveRest(again))).toEqual([]);
    });
  }

  for (const [end, left] of [
    ["abort", ["m-0"]],
    ["commit", []],
  ] as const) {
    behaviour(`stay pending until ${end} when the rest of the batch is acknowledged`, async ({ connect, topic }) => {
      const client = connect();
      const settings = { subscriptionType: "Shared", negativeAckRedeliveryDelayMs: 100 };
      const consumer = await subscribe(client, topic, settings);
      await sendBatch(await createBatchProducer(client, topic), numbered(4));
      const messages = await receive(consumer, 4);
      const transaction = await client.newTransaction();
      await consumer.acknowledge(messages.slice(0, 1), { transaction });
      // The batch is redelivered without the first message, whose acknowledgement is pending.
      consumer.negativeAcknowledge(messages.slice(3));
      const rest = await receive(consumer, 3);
      expect(texts(rest)).toEqual(["m-1", "m-2", "m-3"]);
      await consumer.acknowledge(rest);
      await transaction[end]();
      expect(texts(await receive(consumer, left.length))).toEqual(left);
      await consumer.close();
      const again = await subscribe(client, topic, settings);
      expect(texts(await receive(again, left.length))).toEqual(left);
      expect(texts(await receiveRest(again))).toEqual([]);
    });
  }

  behaviour("can be cumulative, even in the middle of a batch", async ({ connect, topic }) => {
    const client = connect();
    const producer = await createBatchProducer(client, topic);
    await sendBatch(producer, numbered(10));
    await sendBatch(producer, numbered(10, 10));
    const consumer = await subscribe(client, topic);
    const messages = await receive(consumer, 20);
    const upTo = (index: number) => messages[index] ?? expect.fail();
    const aborted = await client.newTransaction();
    await consumer.acknowledgeCumulative(upTo(17), { transaction: aborted });
    await aborted.abort();
    const committed = await client.newTransaction();
    await consumer.acknowledgeCumulative(upTo(4), { transaction: committed });
    await consumer.acknowledgeCumulative(upTo(14), { transaction: committed });
    await committed.commit();
    await consumer.close();
    const again = await subscribe(client, topic);
    expect(texts(await receive(again, 5))).toEqual(numbered(5, 15));
    expect(texts(await receiveRest(again))).toEqual([]);
  });

  behaviour("conflict with another transaction's, which makes the commit fail", async (context) => {
    const { connect, topic } = context;
    const client = connect();
    const consumer = await subscribe(client, topic, { subscriptionType: "Shared" });
    await sendAll(await client.createProducer({ topic }), ["x"]);
    const messages = await receive(consumer, 1);
    const [one, two] = [await client.newTransaction(), await client.newTransaction()];
    await consumer.acknowledge(messages, { transaction: one });
    await send(await client.createProducer({ topic: context.newTopic() }), "of two", two);
    const conflict = { code: "TRANSACTION_CONFLICT", name: "TransactionConflictError", topic };
    await expect(consumer.acknowledge(messages, { transaction: two })).rejects.toMatchObject(conflict);
    await expect(two.commit()).rejects.toMatchObject({ code: "TRANSACTION_HAS_OPERATION_FAILED", cause: conflict });
    expect(two.state).toBe("ABORTED");
    await one.commit();
    const late = await client.newTransaction();
    await expect(consumer.acknowledge(messages, { transaction: late })).rejects.toMatchObject(conflict);
    await late.abort();
    expect(texts(await receiveRest(consumer))).toEqual([]);
  });

  behaviour("span topics and partitions of one consumer", async ({ connect, newTopic, admin }) => {
    const client = connect();
    const topics = [newTopic(), newTopic()];
    await admin.topics.createPartitionedTopic(topics[1] ?? "", 3);
    const options = { topics, subscription: "s", subscriptionInitialPosition: "Earliest" } as const;
    const consumer = await client.subscribe(options);
    for (const topic of topics) {
      const producer = await client.createProducer({ topic });
      await Promise.all(numbered(20).map((key) => producer.send({ key, value: Buffer.from(key) })));
    }
    const aborted = await client.newTransaction();
    await consumer.acknowledge(await receive(consumer, 40), { transaction: aborted });
    await aborted.abort();
    // After an abort both Apache Pulsar and the client rewind, so a message can arrive twice.
    const again = new Map<string, Message<Uint8Array>>();
    while (again.size < 40) {
      for (const message of await receive(consumer, 1)) again.set(`${message.topic} ${message.key}`, message);
    }
    await client.transaction((transaction) => consumer.acknowledge([...again.values()], { transaction }));
    await consumer.close();
    expect(texts(await receiveRest(await client.subscribe(options)))).toEqual([]);
  });
});

onEachBroker("a transaction", (behaviour: Behaviour) => {
  // With a Shared subscription, these tests always publish to a different topic than they consume. Apache Pulsar 4.0.7
  // deadlocks if it rolls back acknowledgements while skipping the same transaction's marker on that subscription.
  behaviour("rolls back on timeout and rejects later operations", async ({ connect, topic, newTopic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic, { subscriptionType: "Shared" });
    await send(await client.createProducer({ topic }), "in");
    const resultTopic = newTopic();
    const results = await subscribe(client, resultTopic);
    const producer = await client.createProducer({ topic: resultTopic });
    const transaction = await client.newTransaction({ timeoutMs: 1000 });
    await consumer.acknowledge(await receive(consumer, 1), { transaction });
    await send(producer, "lost", transaction);
    await send(producer, "after");
    // The timeout alone redelivers the acknowledged message and releases the one that was held back.
    expect(texts(await receive(consumer, 1))).toEqual(["in"]);
    expect(texts(await receive(results, 1))).toEqual(["after"]);
    await eventually(async () => expect(transaction.state).toBe("TIME_OUT"));
    const late = { code: "TRANSACTION_INVALID_STATUS", name: "InvalidTransactionStatusError" };
    await expect(send(producer, "late", transaction)).rejects.toMatchObject(late);
    await expect(consumer.acknowledge([], { transaction })).rejects.toMatchObject(late);
    await expect(transaction.commit()).rejects.toMatchObject(late);
    await transaction.abort();
    expect(texts([...(await receiveRest(consumer)), ...(await receiveRest(results))])).toEqual([]);
  });

  behaviour("allows a repeated commit or abort, but not one after the other", async ({ connect }) => {
    const client = connect();
    const [one, two] = [await client.newTransaction(), await client.newTransaction()];
    await Promise.all([one.commit(), one.commit()]);
    await one.commit();
    await expect(one.abort()).rejects.toMatchObject({ code: "TRANSACTION_INVALID_STATUS" });
    await Promise.all([two.abort(), two.abort()]);
    await two.abort();
    await expect(two.commit()).rejects.toMatchObject({ code: "TRANSACTION_INVALID_STATUS" });
  });

  behaviour("commits when its callback returns and aborts when it throws", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({ topic });
    const value = await client.transaction(async (transaction) => {
      // Not awaited: the commit waits for it.
      void send(producer, "kept", transaction);
      return 42;
    });
    expect(value).toBe(42);
    const failure = new Error("mine");
    const failed = client.transaction(async (transaction) => {
      await send(producer, "lost", transaction);
      throw failure;
    });
    await expect(failed).rejects.toBe(failure);
    await send(producer, "after");
    expect(texts(await receive(consumer, 2))).toEqual(["kept", "after"]);
  });

  behaviour("aborts when it is disposed or its client closes", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const other = connect();
    const producer = await other.createProducer({ topic });
    {
      await using transaction = await other.newTransaction();
      await send(producer, "lost", transaction);
    }
    await send(producer, "1");
    expect(texts(await receive(consumer, 1))).toEqual(["1"]);
    await send(producer, "lost too", await other.newTransaction());
    await send(producer, "2");
    await other.close();
    expect(texts(await receive(consumer, 1))).toEqual(["2"]);
  });

  behaviour("survives an unload of its coordinator", async ({ connect, topic, admin }) => {
    const client = connect();
    const consumer = await subscribe(client, topic);
    const producer = await client.createProducer({ topic });
    const transaction = await client.newTransaction();
    await send(producer, "a", transaction);
    await admin.namespaces.unload("pulsar/system");
    const other = await client.newTransaction();
    await send(producer, "b", transaction);
    await send(producer, "c", other);
    await admin.namespaces.unload("pulsar/system");
    await transaction.commit();
    await other.commit();
    expect(texts(await receive(consumer, 3))).toEqual(["a", "b", "c"]);
  });

  behaviour("redelivers and commits a message after a commit that never reached the coordinator", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl, operationTimeoutMs: 2000 });
    const consumer = await subscribe(client, context.topic);
    await (await client.createProducer({ topic: context.topic })).send({ value: Buffer.from("order") });
    const process = async (): Promise<void> => {
      const message = await consumer.receive({ timeoutMs: 20_000 });
      await client.transaction((transaction) => consumer.acknowledge(message, { transaction }), { timeoutMs: 4000 });
    };
    const remove = proxy.onFrame((frame) => ({ kind: frame.type === "END_TXN" ? "drop" : "pass" }));
    await expect(process()).rejects.toMatchObject({ code: "TIMEOUT" });
    remove();
    await process();
  });

  behaviour("commits exactly once when a request or response is lost", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await subscribe(context.connect(), context.topic);
    const producer = await client.createProducer({ topic: context.topic });
    for (const type of ["NEW_TXN_RESPONSE", "ADD_PARTITION_TO_TXN_RESPONSE", "END_TXN_RESPONSE", "END_TXN"]) {
      const remove = proxy.onFrame((frame) => {
        if (frame.type !== type) return { kind: "pass" };
        remove();
        return { kind: "cut", bytes: 0 };
      });
      const committed = client.transaction((transaction) => send(producer, type, transaction));
      // The coordinator has forgotten the transaction by the time the commit is retried.
      if (type === "END_TXN_RESPONSE") await expect(committed).rejects.toThrow(/outcome of transaction .* is unknown/);
      else await committed;
      expect(texts(await receive(consumer, 1))).toEqual([type]);
    }
    await eventually(async () => expect(producer.statistics().pendingQueueSize).toBe(0));
  });
});
