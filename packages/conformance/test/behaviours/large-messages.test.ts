import { generateKeyPairSync, randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Consumer, MemoryCryptoKeyReader, type Transaction } from "@pulsewire/client";
import { expect } from "vitest";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, texts } from "../../src/suite/receiving.ts";

const chunking = { chunkingEnabled: true, batchingEnabled: false, chunkMaxMessageSizeBytes: 4 };
const THREE_CHUNKS = "aaaabbbbcc";

async function newTopic(context: BehaviourContext<BehaviourBroker>, deduplication: boolean): Promise<string> {
  const namespace = `public/large-${randomBytes(6).toString("hex")}`;
  await context.admin.namespaces.createNamespace(namespace);
  await context.admin.namespaces.setDeduplicationStatus(namespace, deduplication);
  return context.newTopic(namespace);
}

function expectBacklog(consumer: Consumer<Uint8Array>, msgBacklog: number): Promise<void> {
  return eventually(async () => expect(await consumer.getBrokerConsumerStats()).toMatchObject([{ msgBacklog }]));
}

/** Metadata of one chunk of a two-byte message from an old backlog. */
function half(uuid: string, chunkId: number) {
  return { metadata: { uuid, chunkId, numChunksFromMsg: 2, totalChunkMsgSize: 2, publishTime: 1 } };
}

onEachBroker("chunked messages", (behaviour) => {
  for (const deduplication of [true, false]) {
    for (const stored of [2, 3]) {
      behaviour(
        `survive an unload with ${stored} of 3 chunks stored, deduplication ${deduplication}`,
        async (context) => {
          const topic = await newTopic(context, deduplication);
          const options = { topic, subscription: "s", subscriptionType: "Shared" } as const;
          await (await context.connect().subscribe(options)).close();
          const proxy = await context.startProxy();
          const producer = await context
            .connect({ serviceUrl: proxy.serviceUrl })
            .createProducer({ topic, ...chunking });
          let [sends, receipts] = [0, 0];
          const stopDropping = proxy.onFrame(({ type }) =>
            (type === "SEND" && ++sends > stored) || (type === "SEND_RECEIPT" && ++receipts > 1)
              ? { kind: "drop" }
              : pass,
          );
          const sent = producer.send({ value: Buffer.from(THREE_CHUNKS) });
          await eventually(async () => expect([sends, receipts]).toEqual([3, stored]));
          stopDropping();
          await context.admin.topics.unload(topic);
          await sent;
          await sendAll(producer, ["end"]);
          const expected = [THREE_CHUNKS, ...(stored === 3 && !deduplication ? [THREE_CHUNKS] : []), "end"];
          const consumer = await context.connect().subscribe(options);
          const messages = await receive(consumer, expected.length);
          expect(texts(messages)).toEqual(expected);
          expect([messages[0]?.producerName, messages[0]?.orderingKey]).toEqual([producer.name, undefined]);
          await consumer.acknowledge(messages);
          await expectBacklog(consumer, 0);
        },
      );
    }
  }

  behaviour(
    "keep their order when they are compressed in a worker thread and encrypted",
    async ({ connect, topic }) => {
      const { publicKey, privateKey } = generateKeyPairSync("ec", {
        namedCurve: "P-256",
        publicKeyEncoding: { type: "spki", format: "pem" },
        privateKeyEncoding: { type: "pkcs8", format: "pem" },
      });
      const cryptoKeyReader = new MemoryCryptoKeyReader({
        publicKeys: { k: publicKey },
        privateKeys: { k: privateKey },
      });
      const client = connect();
      const consumer = await client.subscribe({ topic, subscription: "s", cryptoKeyReader });
      const encryption = { encryptionKeys: ["k"], cryptoKeyReader };
      const producer = await client.createProducer({
        topic,
        chunkingEnabled: true,
        compressionType: "LZ4",
        ...encryption,
      });
      const values = [randomBytes(10), randomBytes(6 << 20), randomBytes(10), Buffer.alloc(5 << 20), randomBytes(10)];
      await Promise.all(values.map((value) => producer.send({ value })));
      const messages = await receive(consumer, values.length);
      expect(messages.map(({ data }) => values.findIndex((value) => value.equals(data)))).toEqual([0, 1, 2, 3, 4]);
      await consumer.acknowledge(messages);
      await expectBacklog(consumer, 0);
    },
  );

  behaviour("reach one Key_Shared consumer whole when they have no key", async ({ connect, topic }) => {
    const client = connect();
    const received: string[] = [];
    for (let count = 0; count < 3; count++) {
      await client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Key_Shared",
        messageListener: (message) => void received.push(message.data.toString()),
      });
    }
    const values = numbered(20, 1_000_000);
    await sendAll(await client.createProducer({ topic, ...chunking }), values);
    await eventually(async () => expect(received.toSorted()).toEqual(values));
  });

  behaviour("do not expire behind a full receiver queue", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      receiverQueueSize: 10,
      expireTimeOfIncompleteChunkedMessageMs: 100,
      startPaused: true,
    });
    const values = [...numbered(9), THREE_CHUNKS, "end"];
    await sendAll(await client.createProducer({ topic, ...chunking }), values);
    consumer.resume();
    await eventually(async () => expect(consumer.queuedMessages).toBe(9));
    await sleep(600);
    expect(texts(await receive(consumer, values.length))).toEqual(values);
  });

  behaviour("do not expire behind an open transaction", async ({ connect, connectRaw, topic }) => {
    const client = connect();
    const producer = await createProducer(await connectRaw(), topic);
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      expireTimeOfIncompleteChunkedMessageMs: 100,
      startPaused: true,
    });
    const transaction = await client.newTransaction();
    await producer.send("a", half("u", 0));
    await (await client.createProducer({ topic })).send({ value: Buffer.from("between") }, { transaction });
    await producer.send("b", half("u", 1));
    consumer.resume();
    await sleep(600);
    await transaction.commit();
    expect(texts(await receive(consumer, 2))).toEqual(["between", "ab"]);
  });

  for (const subscriptionType of ["Exclusive", "Shared", "Key_Shared"] as const) {
    behaviour(
      `expire when their producer has given up: ${subscriptionType}`,
      async ({ connect, connectRaw, topic }) => {
        const consumer = await connect().subscribe({
          topic,
          subscription: "s",
          subscriptionType,
          expireTimeOfIncompleteChunkedMessageMs: 100,
        });
        await (await createProducer(await connectRaw(), topic)).send("a", half("u", 0));
        await expectBacklog(consumer, 0);
      },
    );
  }

  behaviour(
    "from 15 interleaved producers all arrive, and a repeated last chunk leaves no backlog",
    async (context) => {
      const { topic } = context;
      const consumer = await context.connect().subscribe({ topic, subscription: "s" });
      const producer = await createProducer(await context.connectRaw(), topic);
      const letters = "abcdefghijklmno".split("");
      for (const chunkId of [0, 1]) for (const letter of letters) producer.write(letter, half(letter, chunkId));
      await producer.send("o", half("o", 1));
      const messages = await receive(consumer, letters.length);
      expect(texts(messages)).toEqual(letters.map((letter) => letter.repeat(2)));
      for (const message of messages) await consumer.acknowledgeCumulative(message);
      await expectBacklog(consumer, 0);
    },
  );
});

onEachBroker("compressed messages", (behaviour) => {
  for (const chunkingEnabled of [false, true]) {
    behaviour(
      `may exceed the broker's limit once decompressed, chunking ${chunkingEnabled}`,
      async ({ connect, topic }) => {
        const client = connect();
        const consumer = await client.subscribe({ topic, subscription: "s" });
        const chunks = chunkingEnabled ? { ...chunking, chunkMaxMessageSizeBytes: 4000 } : {};
        const producer = await client.createProducer({ topic, compressionType: "ZLIB", ...chunks });
        const value = Buffer.alloc(10 << 20, "x");
        await producer.send({ value });
        expect((await receive(consumer, 1))[0]?.data.equals(value)).toBe(true);
      },
    );
  }

  for (const isTransactional of [false, true]) {
    behaviour(
      `over the consumer's limit survive a cumulative acknowledgement, transaction ${isTransactional}`,
      async ({ connect, topic }) => {
        const client = connect();
        const options = { topic, subscription: "s" };
        const limited = await client.subscribe({ ...options, maxDecompressedSizeBytes: 5 });
        const reported = new Promise((resolve) => limited.on("unreadableMessage", resolve));
        const producer = await client.createProducer({ topic, compressionType: "LZ4", batchingEnabled: false });
        await sendAll(producer, ["a"]);
        await receive(limited, 1);
        await sendAll(producer, ["too large", "b", "c"]);
        const acknowledge = async (count: number, transaction?: Transaction): Promise<void> => {
          const messages = await receive(limited, count);
          for (const message of messages) await limited.acknowledgeCumulative(message, { transaction });
        };
        if (isTransactional) {
          // "a" needs a cumulative acknowledgement and the others individual ones. The second attempt uses one kind.
          const [first, second] = [await client.newTransaction(), await client.newTransaction()];
          await expect(acknowledge(2, first)).rejects.toMatchObject({ code: "TRANSACTION_CONFLICT" });
          await first.abort();
          await acknowledge(3, second);
          await second.commit();
        } else await acknowledge(2);
        const error = { message: expect.stringContaining("maxDecompressedSizeBytes") };
        expect(await reported).toMatchObject({ error, isAcknowledged: false });
        await expectBacklog(limited, 1);
        await limited.close();
        expect(texts(await receive(await client.subscribe(options), 1))).toEqual(["too large"]);
      },
    );
  }
});
