import { type Consumer, identityOf, type Message, type PulsarClient, Schema } from "@pulsewire/client";
import { encodeCommand } from "@pulsewire/protocol";
import { describe, expect } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { read, receive, receiveRest, subscribe } from "../../src/suite/receiving.ts";
import { byKey, createScalable, numbersOf, range, sendDuring, sendNumbers } from "../../src/suite/scalable-traffic.ts";

/** Subscribes with a listener that records and acknowledges every message. */
function collect(client: PulsarClient, topic: string, seen: number[], more: object): Promise<Consumer<Uint8Array>> {
  const messageListener = (message: Message<Uint8Array>, consumer: Consumer<Uint8Array>): Promise<void> => {
    seen.push(...numbersOf([message]));
    return consumer.acknowledge(message);
  };
  return client.subscribe({ topic, subscription: "s", messageListener, ...more });
}

const sorted = (numbers: readonly number[]): number[] => numbers.toSorted((a, b) => a - b);
const untilSeen = (seen: readonly number[], count: number): Promise<void> =>
  eventually(async () => expect(new Set(seen).size).toBe(count), 45_000);

onEachBroker(
  "consumers of scalable topics",
  (behaviour) =>
    describe.concurrent("with splits and merges", () => {
      for (const [subscriptionType, subscriptionMode] of [
        ["Shared", "Durable"],
        ["Exclusive", "Durable"],
        ["Key_Shared", "NonDurable"],
      ] as const) {
        behaviour(`${subscriptionMode} ${subscriptionType} gets every message once`, async (test) => {
          const { admin, connect } = test;
          const topic = await createScalable(admin, test.topic);
          const seen: number[] = [];
          await collect(connect(), topic, seen, { subscriptionType, subscriptionMode });
          const producer = await connect().createProducer({ topic });
          let count = await sendDuring(producer, 0, admin.scalableTopics.splitSegment(topic, 0));
          count = await sendDuring(producer, count, admin.scalableTopics.mergeSegments(topic, 1, 2));
          await sendNumbers(producer, count, count + 50);
          await untilSeen(seen, count + 50);
          expect(byKey(subscriptionType === "Shared" ? sorted(seen) : seen)).toEqual(byKey(range(0, count + 50)));
          expect(producer.statistics()).toMatchObject({ totalMsgsSent: count + 50, totalSendFailed: 0 });
        });
      }

      behaviour("keeps key order when connections are cut during a split", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const proxy = await test.startProxy();
        const client = test.connect({ serviceUrl: proxy.serviceUrl });
        const seen: number[] = [];
        await collect(client, topic, seen, { subscriptionType: "Failover" });
        const producer = await client.createProducer({ topic });
        await sendNumbers(producer, 0, 100);
        const split = test.admin.scalableTopics.splitSegment(topic, 0).then(() => proxy.cutAll());
        const sending = sendDuring(producer, 100, split);
        proxy.cutAll();
        const count = await sending;
        await sendNumbers(producer, count, count + 50);
        await untilSeen(seen, count + 50);
        expect(byKey([...new Set(seen)])).toEqual(byKey(range(0, count + 50)));
      });

      behaviour("holds back new segments if the broker reports their parent's end too early", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const proxy = await test.startProxy();
        proxy.onFrame(({ command, bytes }) => {
          if (command.type !== "MESSAGE") return pass;
          const end = encodeCommand("REACHED_END_OF_TOPIC", { consumerId: command.body.consumerId });
          return { kind: "replace", bytes: [end, bytes] };
        });
        const client = test.connect({ serviceUrl: proxy.serviceUrl });
        const consumer = await subscribe(client, topic, { subscriptionMode: "NonDurable" });
        const producer = await test.connect().createProducer({ topic });
        await sendNumbers(producer, 0, 1);
        const held = await receive(consumer, 1);
        await test.admin.scalableTopics.splitSegment(topic, 0);
        await sendNumbers(producer, 16, 17);
        expect(numbersOf(await receiveRest(consumer))).toEqual([]);
        await consumer.acknowledge(held);
        expect(numbersOf(await receive(consumer, 1))).toEqual([16]);
      });

      behaviour("applies Latest only to a new subscription", async ({ admin, connect, topic: name }) => {
        const topic = await createScalable(admin, name);
        const client = connect();
        const options = { topic, subscriptionType: "Shared", subscriptionInitialPosition: "Latest" } as const;
        await (await client.subscribe({ ...options, subscription: "old" })).close();
        const producer = await client.createProducer({ topic });
        await admin.scalableTopics.splitSegment(topic, 0);
        await sendNumbers(producer, 0, 20);
        const old = await client.subscribe({ ...options, subscription: "old" });
        const stream = await client.subscribe({ topic, subscription: "new", subscriptionInitialPosition: "Latest" });
        // The controller assigns the children only after it has found their parent drained.
        await sendNumbers(producer, 20, 40);
        expect(sorted(numbersOf(await receive(old, 40)))).toEqual(range(0, 40));
        expect(sorted(numbersOf(await receive(stream, 20)))).toEqual(range(20, 40));
      });

      behaviour("registers a queue, so that the controller keeps its sealed segments", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const consumer = await subscribe(test.connect(), topic, { subscriptionType: "Shared" });
        await eventually(async () => {
          const { subscriptions } = await test.admin.scalableTopics.getStats(topic);
          const member = expect.objectContaining({ consumerName: "shared-subscription", connected: true });
          expect(subscriptions).toMatchObject({ s: { consumers: expect.arrayContaining([member]) } });
        });
        await expect(consumer.seek({ timestamp: 0 })).rejects.toThrow(/seek\(\) is not supported/);
        await expect(consumer.unsubscribe()).rejects.toThrow(/unsubscribe\(\) is not supported/);
      });

      behaviour(
        "shares a segment by bucket once its owner has acknowledged",
        async ({ admin, connect, topic: name }) => {
          const topic = await createScalable(admin, name);
          const first = await subscribe(connect(), topic, { subscriptionType: "Key_Shared" });
          const producer = await connect().createProducer({ topic, batchingType: "MixedKeys" });
          await sendNumbers(producer, 0, 16);
          const held = await receive(first, 16);
          const second = await subscribe(connect(), topic, { subscriptionType: "Key_Shared" });
          expect(await receiveRest(second)).toEqual([]);
          await first.acknowledge(held);
          await eventually(async () => {
            for (const consumer of [first, second]) {
              expect(await consumer.getBrokerConsumerStats()).toMatchObject([{ type: "Key_Shared" }]);
            }
          });
          await sendNumbers(producer, 16, 336);
          await eventually(async () => expect(first.queuedMessages + second.queuedMessages).toBe(320));
          const [own, other] = [await receiveRest(first), await receiveRest(second)];
          expect(own.some(({ messageId }) => messageId.batchSize > 1)).toBe(true);
          expect(Math.min(own.length, other.length)).toBeGreaterThan(0);
          expect(other.filter(({ key }) => own.some((message) => message.key === key))).toEqual([]);
          expect(byKey(numbersOf([...own, ...other]))).toEqual(byKey(range(16, 336)));

          // A cumulative acknowledgement leaves the other consumer's messages alone.
          for (const last of own.slice(-1)) await first.acknowledgeCumulative(last);
          await second.close();
          const again: number[] = [];
          while (new Set(again).size < other.length) {
            const message = await first.receive({ timeoutMs: 20_000 });
            again.push(...numbersOf([message]));
            await first.acknowledge(message);
          }
          expect(byKey([...new Set(again)])).toEqual(byKey(numbersOf(other)));
        },
      );

      behaviour("acknowledges cumulatively across segments", async ({ admin, connect, topic: name }) => {
        const topic = await createScalable(admin, name, 2);
        const client = connect();
        const consumer = await subscribe(client, topic);
        await sendNumbers(await client.createProducer({ topic }), 0, 64);
        await eventually(async () => expect(consumer.queuedMessages).toBe(64));
        const messages = await receive(consumer, 50);
        for (const last of messages.slice(29, 30)) await consumer.acknowledgeCumulative(last);
        await consumer.close();
        const done = numbersOf(messages.slice(0, 30));
        const next = await subscribe(client, topic);
        const rest = numbersOf([...(await receive(next, 34)), ...(await receiveRest(next))]);
        expect(sorted(rest)).toEqual(range(0, 64).filter((n) => !done.includes(n)));
      });

      behaviour("moves on from a sealed segment that ends in half a chunked message", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const client = test.connect();
        const consumer = await subscribe(client, topic, { expireTimeOfIncompleteChunkedMessageMs: 0 });
        const reader = await client.createReader({ topic, startMessageId: "earliest" });
        const [segment = ""] = await client.getPartitionsForTopic(topic);
        const metadata = { uuid: "cut", chunkId: 0, numChunksFromMsg: 2, totalChunkMsgSize: 2 };
        await (await createProducer(await test.connectRaw(), segment)).send("a", { metadata });
        await test.admin.scalableTopics.splitSegment(topic, 0);
        const producer = await client.createProducer({
          topic,
          chunkingEnabled: true,
          chunkMaxMessageSizeBytes: 1,
          batchingEnabled: false,
        });
        await sendNumbers(producer, 100, 101);
        expect(numbersOf([...(await read(reader, 1)), ...(await receive(consumer, 1, 45_000))])).toEqual([100, 100]);
      });

      behaviour(
        "redelivers what is unacknowledged at a handover, and accepts the late acknowledgement",
        async (test) => {
          const topic = await createScalable(test.admin, test.topic, 2);
          const options = { subscriptionType: "Failover" };
          const slow = await subscribe(test.connect({ operationTimeoutMs: 8000 }), topic, {
            ...options,
            consumerName: "a",
          });
          await sendNumbers(await test.connect().createProducer({ topic }), 0, 32);
          const held = await receive(slow, 32);
          const moved = held.filter(({ messageId }) => messageId.partitionIndex === 1);
          const next = await subscribe(test.connect(), topic, { ...options, consumerName: "b" });
          expect(numbersOf(await receive(next, moved.length))).toEqual(numbersOf(moved));
          await slow.acknowledge(held);
          expect(slow.statistics().totalMsgsReceived).toBe(32);
          await next.close();
          expect(numbersOf(await receive(slow, moved.length))).toEqual(numbersOf(moved));
        },
      );

      behaviour("hands a segment over once its messages have reached the ack timeout", async (test) => {
        const topic = await createScalable(test.admin, test.topic, 2);
        const client = test.connect({ operationTimeoutMs: 600_000 });
        const slow = await subscribe(client, topic, { consumerName: "a", ackTimeoutMs: 1000 });
        await sendNumbers(await client.createProducer({ topic }), 0, 32);
        // If some came a second after the others, the ack timeout would put repeats among the 32.
        await eventually(async () => expect(slow.queuedMessages).toBe(32));
        const moved = (await receive(slow, 32)).filter(({ messageId }) => messageId.partitionIndex === 1);
        const next = await subscribe(test.connect(), topic, { consumerName: "b" });
        expect(numbersOf(await receive(next, moved.length))).toEqual(numbersOf(moved));
      });

      behaviour("keeps asking for the message of an aborted transaction", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const proxy = await test.startProxy();
        const client = test.connect({ serviceUrl: proxy.serviceUrl });
        const consumer = await subscribe(client, topic);
        await sendNumbers(await client.createProducer({ topic }), 0, 1);
        // As if the segment applied the abort only after the consumer has stopped holding its messages back.
        let ignored = 0;
        proxy.onFrame(({ type }) =>
          type === "REDELIVER_UNACKNOWLEDGED_MESSAGES" && ignored++ < 8 ? { kind: "drop" } : pass,
        );
        const transaction = await client.newTransaction();
        await consumer.acknowledge(await receive(consumer, 1), { transaction });
        await transaction.abort();
        expect(numbersOf([await consumer.receive({ timeoutMs: 45_000 })])).toEqual([0]);
      });

      behaviour("redelivers after a negative acknowledgement before it reads the children", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const client = test.connect();
        const consumer = await subscribe(client, topic);
        const producer = await client.createProducer({ topic });
        await sendNumbers(producer, 0, 1);
        await test.admin.scalableTopics.splitSegment(topic, 0);
        await sendNumbers(producer, 16, 17);
        consumer.negativeAcknowledge(await receive(consumer, 1), { delayMs: 2500 });
        const again = await receive(consumer, 1);
        await consumer.acknowledge(again);
        expect(numbersOf([...again, ...(await receive(consumer, 1))])).toEqual([0, 16]);
      });

      behaviour("consumes scalable and classic topics together", async ({ admin, connect, newTopic }) => {
        const topics = [await createScalable(admin, newTopic()), newTopic(), await createScalable(admin, newTopic())];
        const client = connect();
        const consumer = await client.subscribe({ topics, subscription: "s", subscriptionType: "Shared" });
        for (const [index, topic] of topics.entries())
          await sendNumbers(await client.createProducer({ topic }), index, index + 1);
        const messages = await receive(consumer, 3);
        await consumer.acknowledge(messages.map(({ messageId }) => messageId));
        expect(sorted(numbersOf(messages))).toEqual([0, 1, 2]);
        expect(Object.fromEntries(consumer.topics)).toEqual(
          Object.fromEntries(topics.map((topic) => [topic, "ready"])),
        );
        const [scalable = ""] = topics;
        await expect(consumer.addTopic(`${scalable}2`)).rejects.toThrow(/addTopic\(\) is not supported/);
        await expect(consumer.removeTopic(scalable)).rejects.toThrow(/removeTopic\(\) is not supported/);
        const classicName = scalable.replace("topic:", "persistent:");
        await expect(subscribe(client, classicName)).rejects.toThrow(`use the name ${scalable}`);
      });

      behaviour("retries and dead-letters with a schema", async ({ connect, topic: name }) => {
        const topic = name.replace("persistent:", "topic:");
        const client = connect();
        const schema = Schema.avro<{ id: number }>({
          type: "record",
          name: "R",
          fields: [{ name: "id", type: "int" }],
        });
        const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "s" };
        const consumer = await client.subscribe({
          topic,
          subscription: "s",
          schema,
          retryEnable: true,
          deadLetterPolicy,
        });
        const producer = await client.createProducer({ topic, schema });
        await producer.send({ key: "a", value: { id: 7 } });
        const first = await receive(consumer, 1);
        await consumer.reconsumeLater(first, 100);
        await consumer.reconsumeLater(await receive(consumer, 1), 100);
        const letters = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s", schema });
        const [letter] = await receive(letters, 1);
        expect([letter?.value?.id, letter?.properties["REAL_TOPIC"]]).toEqual([7, topic]);
        expect([letter && identityOf(letter)]).toEqual(first.map(identityOf));
        await expect(client.createProducer({ topic, schema: Schema.string })).rejects.toMatchObject({
          code: "INCOMPATIBLE_SCHEMA",
        });
      });

      behaviour("retries one message, and acknowledges the earlier ones of every segment", async (test) => {
        const topic = await createScalable(test.admin, test.topic, 2);
        const client = test.connect();
        const options = { subscriptionType: "Exclusive", retryEnable: true, ackReceiptEnabled: true } as const;
        const consumer = await subscribe(client, topic, options);
        await sendNumbers(await client.createProducer({ topic, batchingEnabled: false }), 0, 16);
        const messages = await receive(consumer, 16);
        expect(new Set(messages.map(({ messageId }) => messageId.topic)).size, "segments").toBe(2);
        await consumer.reconsumeLaterCumulative(messages[14] as Message<Uint8Array>, 0);
        await consumer.close();
        const next = await subscribe(client, topic, options);
        const redelivered = [...(await receive(next, 2)), ...(await receiveRest(next, 500))];
        expect(sorted(numbersOf(redelivered))).toEqual(sorted(numbersOf(messages.slice(14))));
      });

      for (const subscriptionType of ["Exclusive", "Shared"]) {
        behaviour(
          `commits and aborts transactions on ${subscriptionType}, also across a split`,
          async ({ admin, connect, newTopic }) => {
            const [input, output] = [await createScalable(admin, newTopic()), await createScalable(admin, newTopic())];
            const client = connect();
            const source = await subscribe(client, input, { subscriptionType });
            const results = await subscribe(client, output, { subscriptionType: "Shared" });
            const producer = await client.createProducer({ topic: output });
            await sendNumbers(await client.createProducer({ topic: input }), 0, 1);
            const aborted = await client.newTransaction();
            await producer.send({ value: Buffer.from("-1") }, { transaction: aborted });
            await source.acknowledge(await receive(source, 1), { transaction: aborted });
            await aborted.abort();
            await client.transaction(async (transaction) => {
              await source.acknowledge(await receive(source, 1), { transaction });
              await producer.send({ value: Buffer.from("0") }, { transaction });
              await admin.scalableTopics.splitSegment(output, 0);
              // The admin response can arrive first. A send to the sealed segment would fail, as the next test shows.
              await eventually(async () => expect(producer.statistics().partitions?.size).toBe(2));
              await producer.send({ value: Buffer.from("1") }, { transaction });
            });
            expect(sorted(numbersOf(await receive(results, 2)))).toEqual([0, 1]);
            expect([await receiveRest(results), await receiveRest(source)]).toEqual([[], []]);

            const classic = await client.createProducer({ topic: newTopic() });
            const send = (to: typeof producer, scalable: boolean): Promise<unknown> =>
              client.transaction((transaction) => to.send({ value: null }, { transaction }), { scalable });
            await expect(send(classic, true)).rejects.toThrow(/scalable: false/);
            await expect(send(producer, false)).rejects.toThrow(/scalable: true/);
          },
        );
      }

      behaviour("fails a transaction whose message is in flight when its segment is sealed", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const proxy = await test.startProxy();
        const client = test.connect({ serviceUrl: proxy.serviceUrl });
        const consumer = await subscribe(client, topic, { subscriptionType: "Shared" });
        const producer = await client.createProducer({ topic });
        const publish = (): Promise<unknown> =>
          client.transaction((transaction) => producer.send({ value: Buffer.from("0") }, { transaction }));
        let receipts = 0;
        proxy.onFrame(({ type }) => (type === "SEND_RECEIPT" && receipts++ === 0 ? { kind: "drop" } : pass));
        const failure = publish().catch((error: unknown) => error);
        await eventually(async () => expect(receipts).toBe(1));
        await test.admin.scalableTopics.splitSegment(topic, 0);
        expect(await failure).toMatchObject({ code: "NOT_CONNECTED", message: expect.stringContaining("was sealed") });
        await publish();
        expect(numbersOf([...(await receive(consumer, 1)), ...(await receiveRest(consumer))])).toEqual([0]);
      });

      behaviour("recovers a message of a sealed segment that an earlier consumer's transaction held", async (test) => {
        const topic = await createScalable(test.admin, test.topic);
        const client = test.connect();
        const first = await subscribe(client, topic);
        const producer = await client.createProducer({ topic, batchingEnabled: false });
        await sendNumbers(producer, 0, 2);
        const transaction = await client.newTransaction();
        await first.acknowledge(await receive(first, 1), { transaction });
        await first.close();
        const seen: number[] = [];
        await collect(client, topic, seen, { subscription: first.subscription });
        await untilSeen(seen, 1);
        await test.admin.scalableTopics.splitSegment(topic, 0);
        await transaction.abort();
        await sendNumbers(producer, 2, 3);
        await untilSeen(seen, 3);
        expect(seen).toEqual([1, 0, 2]);
      });

      behaviour("continues an Exclusive consumer in the middle of a batch across a migration", async (test) => {
        const { scalableTopics, topics } = test.admin;
        const topic = test.topic.replace("persistent:", "topic:");
        await topics.createNonPartitionedTopic(test.topic);
        const client = test.connect();
        const consumer = await client.subscribe({ topic, subscription: "s", batchIndexAckEnabled: false });
        const producer = await client.createProducer({ topic, batchingType: "KeyBased" });
        const next = async () => {
          const message = await consumer.receive({ timeoutMs: 20_000 });
          await consumer.acknowledge(message);
          return message.data.toString();
        };
        await producer.sendMany(["a", "b"].map((text) => ({ key: "k", value: Buffer.from(text) })));
        expect(await next()).toBe("a");
        await scalableTopics.migrateToScalable(topic);
        await eventually(async () => {
          const { subscriptions } = await scalableTopics.getStats(topic);
          expect(subscriptions).toMatchObject({ s: { consumers: [{ segmentIds: [0] }] } });
        });
        await producer.send({ key: "k", value: Buffer.from("c") });
        expect([await next(), await next()]).toEqual(["b", "c"]);
      });

      behaviour("stays active between a migration and the first assignment", async (test) => {
        const topic = test.topic.replace("persistent:", "topic:");
        await test.admin.topics.createPartitionedTopic(test.topic, 2);
        const proxy = await test.startProxy();
        const consumer = await subscribe(test.connect({ serviceUrl: proxy.serviceUrl }), topic);
        await sendNumbers(await test.connect().createProducer({ topic }), 0, 1);
        let registrations = 0;
        proxy.onFrame(({ type }) => {
          if (type !== "SCALABLE_TOPIC_SUBSCRIBE") return pass;
          registrations++;
          return { kind: "drop" };
        });
        await test.admin.scalableTopics.migrateToScalable(topic);
        await eventually(async () => expect(registrations).toBeGreaterThan(0));
        expect(numbersOf(await receive(consumer, 1))).toEqual([0]);
        expect(consumer.isActive).toBe(true);
      });

      behaviour("follows a migration, after which the classic name points to the new one", async (test) => {
        const { admin, connect } = test;
        const topic = test.topic.replace("persistent:", "topic:");
        await admin.topics.createPartitionedTopic(test.topic, 3);
        const client = connect();
        const stream: number[] = [];
        const queue: number[] = [];
        await collect(client, topic, stream, { subscriptionType: "Key_Shared" });
        await collect(client, topic, queue, { subscriptionType: "Shared", subscription: "queue" });
        const reader = await client.createReader({ topic, startMessageId: "earliest" });
        const classic = await client.createProducer({ topic: test.topic, batchingType: "KeyBased" });
        await sendNumbers(classic, 0, 50);
        await classic.close();
        const producer = await client.createProducer({ topic, batchingType: "KeyBased" });
        const count = (await sendDuring(producer, 50, admin.scalableTopics.migrateToScalable(topic))) + 50;
        await sendNumbers(producer, count - 50, count);
        const read = new Set<number>();
        while (read.size < count) read.add(Number((await reader.readNext({ timeoutMs: 20_000 })).data.toString()));
        await Promise.all([untilSeen(stream, count), untilSeen(queue, count)]);
        for (const seen of [stream, read]) expect(byKey([...new Set(seen)])).toEqual(byKey(range(0, count)));
        await expect(client.createProducer({ topic: test.topic })).rejects.toThrow(`use the name ${topic}`);
      });
    }),
  { minVersion: "5.0" },
);
