// @module-tag quick
import { randomBytes } from "node:crypto";
import { namespacePath } from "@pulsewire/admin";
import {
  type Consumer,
  type CryptoKeyReader,
  MemoryCryptoKeyReader,
  type Message,
  PulsarClient,
  Schema,
  type UnreadableMessage,
} from "@pulsewire/client";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { createCurveKeyPair, createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, read, receive, receiveRest, sendAll, texts } from "../../src/suite/receiving.ts";
import { sendBatch } from "../../src/suite/sending.ts";

const pairs = { alice: createRsaKeyPair(), bob: createCurveKeyPair(), carol: createRsaKeyPair() };

const publicKeys = new MemoryCryptoKeyReader({
  publicKeys: { alice: pairs.alice.publicKey, bob: pairs.bob.publicKey, carol: pairs.carol.publicKey },
});
const FOUR_HOURS_MS = 4 * 3_600_000;
const forAll = { encryptionKeys: ["alice", "bob", "carol"], cryptoKeyReader: publicKeys } as const;
const forAlice = { encryptionKeys: ["alice"], cryptoKeyReader: publicKeys } as const;

/** Returns an asynchronous key reader with one recipient's private key. */
function keyReaderFor(name: keyof typeof pairs): CryptoKeyReader {
  return {
    getPublicKey: () => undefined,
    getPrivateKey: async (wanted) => (wanted === name ? { key: pairs[name].privateKey } : undefined),
  };
}

/** A real-time clock, except that tests can jump ahead and fire the four-hour key rotation timer. */
class RotationClock {
  #offsetMs = 0;
  #rotateKey: () => void = () => {};

  now(): number {
    return Date.now();
  }

  monotonicNow(): number {
    return performance.now() + this.#offsetMs;
  }

  setTimeout(fn: () => void, ms: number): object {
    if (ms !== FOUR_HOURS_MS) return setTimeout(fn, ms);
    this.#rotateKey = fn;
    return {};
  }

  clearTimeout(timer: object | undefined): void {
    clearTimeout(timer as NodeJS.Timeout | undefined);
  }

  advance(hours = 4): void {
    this.#offsetMs += hours * 3_600_000;
    this.#rotateKey();
  }
}

/** Collects a consumer's `unreadableMessage` events. */
function unreadable(consumer: Consumer<Uint8Array>): UnreadableMessage[] {
  const events: UnreadableMessage[] = [];
  consumer.on("unreadableMessage", (event) => events.push(event));
  return events;
}

/** Acknowledges each message as it arrives, so the ack timeout cannot redeliver it. */
async function take(consumer: Consumer<Uint8Array>, count: number): Promise<Message<Uint8Array>[]> {
  const messages: Message<Uint8Array>[] = [];
  while (messages.length < count) {
    const [message] = await receive(consumer, 1);
    if (message === undefined) continue;
    await consumer.acknowledge(message);
    messages.push(message);
  }
  return messages;
}

function numberOfKeys(messages: readonly Message<unknown>[]): number {
  const keys = messages.flatMap(({ encryptionContext }) => [...(encryptionContext?.keys.values() ?? [])]);
  return new Set(keys.map(({ value }) => value.toString("hex"))).size;
}

onEachBroker("encrypted messages", (behaviour) => {
  behaviour("can be forwarded without the key", async ({ connect, topic, newTopic }) => {
    const client = connect();
    const target = newTopic();
    const relay = await client.subscribe({ topic, subscription: "relay", cryptoFailureAction: "CONSUME" });
    const alice = await client.subscribe({
      topic: target,
      subscription: "alice",
      cryptoKeyReader: keyReaderFor("alice"),
    });
    const alone = await client.createProducer({ topic, ...forAlice, batchingEnabled: false, compressionType: "LZ4" });
    await alone.send({ value: Buffer.from("alone") });
    await sendBatch(
      await client.createProducer({ topic, ...forAlice, batchingMaxPublishDelayMs: 10_000 }),
      numbered(3),
    );
    const forwarder = await client.createProducer({ topic: target });
    for (let entry = 0; entry < 2; entry++) {
      const { data: value, encryptionContext } = await relay.receive();
      await forwarder.send({ value, encryptionContext });
    }
    expect(texts(await receive(alice, 4))).toEqual(["alone", ...numbered(3)]);
  });

  behaviour(
    "are decrypted by every recipient, with or without batching and compression",
    async ({ connect, topic }) => {
      const client = connect();
      const consumers = await Promise.all(
        (["alice", "bob", "carol"] as const).map((name) =>
          client.subscribe({ topic, subscription: name, cryptoKeyReader: keyReaderFor(name) }),
        ),
      );
      const sent: string[] = [];
      for (const compressionType of ["NONE", "LZ4", "ZSTD"] as const) {
        const producer = await client.createProducer({
          topic,
          ...forAll,
          compressionType,
          batchingMaxPublishDelayMs: 10_000,
        });
        const values = [`${compressionType} 0`, `${compressionType} 1`, "x".repeat(5000)];
        const ids = await sendBatch(producer, values);
        expect(ids.map(({ batchIndex }) => batchIndex)).toEqual([0, 1, 2]);
        const [alone] = await sendBatch(producer, ["alone"]);
        expect(alone?.batchIndex).toBe(-1);
        sent.push(...values, "alone");
        await producer.close();
      }
      for (const consumer of consumers) {
        const messages = await receive(consumer, sent.length);
        expect(texts(messages)).toEqual(sent);
        expect([...(messages[0]?.encryptionContext?.keys.keys() ?? [])]).toEqual(["alice", "bob", "carol"]);
        await consumer.acknowledge(messages);
      }
    },
  );

  behaviour("are chunked and reassembled when they exceed the broker's size limit", async ({ connect, topic }) => {
    const client = connect();
    const cryptoKeyReader = keyReaderFor("carol");
    const consumer = await client.subscribe({ topic, subscription: "s", cryptoKeyReader });
    const producer = await client.createProducer({ topic, ...forAll, chunkingEnabled: true, compressionType: "LZ4" });
    const large = randomBytes(11 * 1024 * 1024);
    const [before, id] = await Promise.all([
      producer.send({ value: Buffer.from("before") }),
      producer.send({ value: large, key: "k" }),
      producer.send({ value: Buffer.from("after") }),
    ]);
    expect(id.firstChunkMessageId?.compareTo(before)).toBe(1);
    const messages = await receive(consumer, 3);
    expect(messages.map(({ data }) => data.length)).toEqual([6, large.length, 5]);
    expect(messages[1]?.data.equals(large)).toBe(true);
  });

  behaviour(
    "share one data key across partitions and are decrypted by readers too",
    async ({ admin, connect, topic }) => {
      await admin.topics.createPartitionedTopic(topic, 3);
      const client = connect();
      let asked = 0;
      const cryptoKeyReader: CryptoKeyReader = {
        getPublicKey: () => undefined,
        getPrivateKey: async () => {
          asked += 1;
          return { key: pairs.alice.privateKey };
        },
      };
      const consumer = await client.subscribe({ topic, subscription: "s", cryptoKeyReader });
      const producer = await client.createProducer({ topic, ...forAlice, batchingEnabled: false });
      const values = numbered(60);
      await sendAll(producer, values);
      const messages = await receive(consumer, values.length);
      expect(texts(messages).toSorted()).toEqual(values.toSorted());
      expect([new Set(messages.map(({ topic: partition }) => partition)).size, numberOfKeys(messages)]).toEqual([3, 1]);
      expect(asked).toBe(1);
      const reader = await client.createReader({
        topic,
        startMessageId: "earliest",
        cryptoKeyReader: keyReaderFor("alice"),
      });
      expect(texts(await read(reader, values.length)).toSorted()).toEqual(values.toSorted());
    },
  );

  behaviour("stay in order when the data key rotates or the recipients change", async (context) => {
    const { broker, connect, topic } = context;
    const clock = new RotationClock();
    const producing = new PulsarClient({ serviceUrl: broker.serviceUrl }, { clock });
    context.onEnd(() => producing.close());
    const subscription = { topic, subscriptionInitialPosition: "Earliest" } as const;
    const producer = await producing.createProducer({ topic, ...forAlice, batchingMaxMessages: 7 });
    const values = numbered(400);
    const sends: Promise<unknown>[] = [];
    for (const [index, value] of values.entries()) {
      sends.push(producer.send({ value: Buffer.from(value) }));
      if (index % 10 === 0) await sends.at(-1);
      if (index === 100) clock.advance();
      if (index === 200) await producer.setEncryptionKeys(["alice", "bob"]);
      if (index === 300) await producer.setEncryptionKeys(["bob"]);
    }
    await Promise.all(sends);
    const client = connect();
    const bob = await client.subscribe({
      ...subscription,
      subscription: "bob",
      cryptoKeyReader: keyReaderFor("bob"),
      startPaused: true,
    });
    const alice = await client.subscribe({
      ...subscription,
      subscription: "alice",
      cryptoKeyReader: keyReaderFor("alice"),
    });
    const forAliceOnly = unreadable(bob);
    bob.resume();
    const theirs = await receive(alice, 301);
    expect(texts(theirs)).toEqual(values.slice(0, 301));
    // The initial key, the key after four hours, and the key after adding bob, which is wrapped once per recipient.
    expect(numberOfKeys(theirs)).toBe(4);
    expect(texts(await receive(bob, 199))).toEqual(values.slice(201));
    expect(forAliceOnly.length).toBeGreaterThan(0);
    expect(await receiveRest(alice)).toEqual([]);
  });

  behaviour("are accepted by a namespace that requires encryption, unlike plaintext", async (context) => {
    const { admin, connect, newTopic, namespace } = context;
    await admin.request("POST", `${namespacePath(namespace)}/encryptionRequired`, { body: true });
    const topic = newTopic(namespace);
    // Longer than the test's timeout, so the refusal must not be retried.
    const client = connect({ operationTimeoutMs: 120_000 });
    const producer = await client.createProducer({ topic, ...forAlice });
    expect((await producer.send({ value: Buffer.from("a") })).entry).toBe(0);
    await expect(client.createProducer({ topic })).rejects.toMatchObject({
      name: "BrokerMetadataError",
      code: "BROKER_METADATA",
      message: expect.stringMatching(/^Encryption is required in .*set encryptionKeys and cryptoKeyReader$/),
    });
  });

  behaviour("are deduplicated by sequence id", async ({ admin, connect, newTopic, namespace }) => {
    await admin.namespaces.setDeduplicationStatus(namespace, true);
    const topic = newTopic(namespace);
    const producer = await connect().createProducer({ topic, name: "p", ...forAlice });
    const first = await producer.send({ value: Buffer.from("a"), sequenceId: 5 });
    const again = await producer.send({ value: Buffer.from("a"), sequenceId: 5 });
    expect([first.entry >= 0, again.entry]).toEqual([true, -1]);
  });
});

onEachBroker("encrypted messages without the right key", (behaviour) => {
  behaviour(
    "FAIL: stay unacknowledged, return their permits and are redelivered once the key is available",
    async (context) => {
      const { connect, topic } = context;
      const client = connect();
      let isKeyAvailable = false;
      const cryptoKeyReader: CryptoKeyReader = {
        getPublicKey: () => undefined,
        getPrivateKey: (name) => (isKeyAvailable ? keyReaderFor("alice").getPrivateKey(name, {}) : undefined),
      };
      const consumer = await client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Shared",
        cryptoKeyReader,
        receiverQueueSize: 4,
        ackTimeoutMs: 1000,
        ackTimeoutTickMs: 100,
      });
      const events = unreadable(consumer);
      const secret = await client.createProducer({ topic, ...forAlice, batchingMaxPublishDelayMs: 10_000 });
      const plain = await client.createProducer({ topic });
      for (let count = 0; count < 5; count++) await sendBatch(secret, [`s${count}-a`, `s${count}-b`]);
      // The encrypted messages exceed the queue size, so these arrive only if their permits are returned.
      await sendAll(plain, numbered(20));
      const readable = await take(consumer, 20);
      expect(texts(readable)).toEqual(numbered(20));
      expect(events[0]).toMatchObject({ error: { code: "CRYPTO", topic }, isAcknowledged: false });
      isKeyAvailable = true;
      const messages = await take(consumer, 10);
      expect(texts(messages).toSorted()).toEqual([0, 1, 2, 3, 4].flatMap((count) => [`s${count}-a`, `s${count}-b`]));
      expect(messages.every(({ redeliveryCount }) => redeliveryCount > 0)).toBe(true);
    },
  );

  behaviour("DISCARD: are acknowledged and dropped", async ({ admin, connect, topic }) => {
    const client = connect();
    const options = { topic, subscription: "s", cryptoFailureAction: "DISCARD" } as const;
    const consumer = await client.subscribe({ ...options, cryptoKeyReader: keyReaderFor("bob") });
    const events = unreadable(consumer);
    const producer = await client.createProducer({ topic, ...forAlice, batchingMaxPublishDelayMs: 10_000 });
    await sendBatch(producer, ["a", "b", "c"]);
    await producer.setEncryptionKeys(["alice", "bob"]);
    await sendBatch(producer, ["d"]);
    const messages = await receive(consumer, 1);
    expect([texts(messages), events.map(({ isAcknowledged }) => isAcknowledged)]).toEqual([["d"], [true]]);
    await consumer.acknowledge(messages);
    await eventually(async () => {
      const { subscriptions } = await admin.topics.getStats(topic);
      expect(subscriptions["s"]).toMatchObject({ msgBacklog: 0 });
    });
  });

  behaviour("CONSUME: are delivered encrypted, with each batch as one message", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      cryptoFailureAction: "CONSUME",
      receiverQueueSize: 2,
    });
    const producer = await client.createProducer({
      topic,
      ...forAll,
      compressionType: "ZLIB",
      batchingMaxPublishDelayMs: 10_000,
    });
    const rounds = 5;
    for (let count = 0; count < rounds; count++) {
      await sendBatch(producer, ["a", "b", "c"]);
      await producer.send({ value: Buffer.from("alone"), deliverAfterMs: 0 });
    }
    const messages = await receive(consumer, 2 * rounds);
    expect(messages.map(({ encryptionContext }) => encryptionContext?.batchSize)).toEqual(
      Array.from({ length: rounds }, () => [3, undefined]).flat(),
    );
    for (const { encryptionContext, data } of messages) {
      expect(encryptionContext).toMatchObject({ isDecryptionFailed: true, compressionType: "ZLIB" });
      expect(encryptionContext?.param).toHaveLength(12);
      expect(data.includes("alone")).toBe(false);
    }
    await consumer.acknowledge(messages);
    await consumer.close();
    const next = await client.subscribe({ topic, subscription: "s", cryptoFailureAction: "CONSUME" });
    expect(await receiveRest(next)).toEqual([]);
  });
});

onEachBroker("a producer whose public key becomes unavailable", (behaviour) => {
  behaviour("rejects with FAIL, or sends plaintext with SEND, until the key is back", async (context) => {
    const { broker, connect, newTopic } = context;
    for (const cryptoFailureAction of ["FAIL", "SEND"] as const) {
      const topic = newTopic();
      const clock = new RotationClock();
      const producing = new PulsarClient({ serviceUrl: broker.serviceUrl }, { clock });
      context.onEnd(() => producing.close());
      let isKeyAvailable = true;
      const cryptoKeyReader: CryptoKeyReader = {
        getPublicKey: (name, metadata) =>
          isKeyAvailable ? publicKeys.getPublicKey(name) : keyReaderFor("bob").getPublicKey(name, metadata),
        getPrivateKey: () => undefined,
      };
      const options = { topic, encryptionKeys: ["alice"], cryptoKeyReader, cryptoFailureAction } as const;
      const producer = await producing.createProducer(options);
      const consumer = await connect().subscribe({
        topic,
        subscription: "s",
        subscriptionInitialPosition: "Earliest",
        cryptoKeyReader: keyReaderFor("alice"),
      });
      await producer.send({ value: Buffer.from("before") });
      isKeyAvailable = false;
      clock.advance(8);
      if (cryptoFailureAction === "FAIL") {
        await eventually(async () => {
          const code = await producer.send({ value: Buffer.from("before") }).then(String, (error) => error.code);
          expect(code).toBe("CRYPTO");
        });
      } else {
        await eventually(async () => {
          await producer.send({ value: Buffer.from("readable") });
          const messages = await receive(consumer, 1);
          expect(messages[0]?.encryptionContext).toBeUndefined();
        });
      }
      isKeyAvailable = true;
      await producer.setEncryptionKeys(["alice"]);
      await producer.send({ value: Buffer.from("after") });
      const last = (await receiveRest(consumer, 1000)).at(-1);
      expect([last?.data.toString(), last?.encryptionContext?.isDecryptionFailed]).toEqual(["after", false]);
    }
  });
});

onEachBroker("retry and dead letter copies of encrypted messages", (behaviour) => {
  behaviour("are encrypted for the original recipients", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      cryptoKeyReader: keyReaderFor("alice"),
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 1, retryLetterProducer: { compressionType: "LZ4" } },
    });
    const raw = { subscription: "raw", cryptoFailureAction: "CONSUME" } as const;
    const rawConsumer = await client.subscribe({ topics: [`${topic}-s-RETRY`, `${topic}-s-DLQ`], ...raw });
    const producer = await client.createProducer({ topic, ...forAll, batchingMaxPublishDelayMs: 10_000 });
    const dead = await client.subscribe({
      topic: `${topic}-s-DLQ`,
      subscription: "bob",
      cryptoKeyReader: keyReaderFor("bob"),
    });
    await sendBatch(producer, ["secret a", "secret b"]);
    for (let times = 0; times < 2; times++) {
      const messages = await receive(consumer, 2);
      expect(texts(messages).toSorted()).toEqual(["secret a", "secret b"]);
      await consumer.reconsumeLater(messages, 10);
    }
    const copies = await receive(rawConsumer, 4);
    expect(copies.every(({ encryptionContext }) => encryptionContext?.isDecryptionFailed === true)).toBe(true);
    expect(copies.some(({ data }) => data.includes("secret"))).toBe(false);
    expect(texts(await receive(dead, 2)).toSorted()).toEqual(["secret a", "secret b"]);
  });

  behaviour("are all encrypted on a topic with a schema, including the first", async ({ connect, topic }) => {
    const client = connect();
    const schema = Schema.string;
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      schema,
      cryptoKeyReader: keyReaderFor("alice"),
      retryEnable: true,
    });
    const producer = await client.createProducer({ topic, schema, ...forAlice });
    await Promise.all(numbered(3).map((value) => producer.send({ value })));
    await consumer.reconsumeLater(await receive(consumer, 3), 0);
    const retried = await receive(consumer, 3);
    expect(texts(retried).toSorted()).toEqual(numbered(3));
    expect(retried.every(({ encryptionContext }) => encryptionContext !== undefined)).toBe(true);
  });

  behaviour("use other keys, or none, if deadLetterProducer says so", async ({ connect, topic }) => {
    const client = connect();
    const variants = [
      {
        name: "others",
        deadLetterProducer: { encryptionKeys: ["carol"], cryptoKeyReader: publicKeys },
        keys: ["carol"],
      },
      { name: "readable", deadLetterProducer: { encryptionKeys: [] }, keys: [] },
    ];
    for (const { name, deadLetterProducer, keys } of variants) {
      const consumer = await client.subscribe({
        topic,
        subscription: name,
        subscriptionType: "Shared",
        subscriptionInitialPosition: "Latest",
        cryptoKeyReader: keyReaderFor("alice"),
        negativeAckRedeliveryDelayMs: 100,
        deadLetterPolicy: { maxRedeliverCount: 1, deadLetterProducer },
      });
      const cryptoKeyReader = keyReaderFor("carol");
      const dead = await client.subscribe({ topic: `${topic}-${name}-DLQ`, subscription: "s", cryptoKeyReader });
      const producer = await client.createProducer({ topic, ...forAlice });
      await producer.send({ value: Buffer.from(name) });
      for (let times = 0; times < 2; times++) consumer.negativeAcknowledge(await receive(consumer, 1));
      const [deadLetter] = await receive(dead, 1);
      expect([deadLetter?.data.toString(), [...(deadLetter?.encryptionContext?.keys.keys() ?? [])]]).toEqual([
        name,
        keys,
      ]);
      await consumer.close();
    }
  });

  behaviour("remain decryptable when the consumer had no key", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      cryptoFailureAction: "CONSUME",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    const cryptoKeyReader = keyReaderFor("bob");
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s", cryptoKeyReader });
    const producer = await client.createProducer({
      topic,
      ...forAll,
      compressionType: "ZSTD",
      batchingMaxPublishDelayMs: 10_000,
    });
    await sendBatch(producer, ["a", "b", "c"]);
    for (let times = 0; times < 2; times++) consumer.negativeAcknowledge(await receive(consumer, 1));
    expect(texts(await receive(dead, 3))).toEqual(["a", "b", "c"]);
  });
});
