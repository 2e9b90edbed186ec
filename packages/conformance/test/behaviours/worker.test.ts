// @module-tag quick
import { type Message, type PulsarClient, Schema, type Worker, type WorkerEvents } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, texts } from "../../src/suite/receiving.ts";

const common = { subscription: "s", schema: Schema.string } as const;
const retry = { maxAttempts: 3, minDelayMs: 20 } as const;
const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };

/** Sends the values as one batch per partition. */
async function send(client: PulsarClient, topic: string, values: readonly (string | null)[]): Promise<void> {
  const producer = await client.createProducer({ topic, schema: Schema.string, batchingMaxPublishDelayMs: 50 });
  await Promise.all(values.map((value) => producer.send({ value })));
}

function events<K extends keyof WorkerEvents>(worker: Worker, name: K, count: number): Promise<WorkerEvents[K][]> {
  const seen: WorkerEvents[K][] = [];
  return new Promise((resolve) => worker.on(name, (event) => seen.push(event) === count && resolve(seen)));
}

/** Subscribes at `Latest`, so it only finds what an existing subscription has retained. */
async function deadLetters(client: PulsarClient, topic: string, count: number): Promise<Message<Uint8Array>[]> {
  return receive(await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" }), count);
}

function fail(): never {
  throw new Error("card declined");
}

onEachBroker("a worker", (behaviour) => {
  behaviour("handles the messages from before its first start, and acknowledges them", async (context) => {
    const { connect, topic, admin } = context;
    const client = connect();
    await admin.topics.createNonPartitionedTopic(topic);
    await admin.topics.createSubscription(topic, "other", "earliest");
    await send(client, topic, numbered(20));
    const handled: string[] = [];
    const worker = await client.createWorker({ ...common, topic, handler: (value) => handled.push(value) });
    await eventually(async () => expect(handled).toEqual(numbered(20)));
    expect((await client.checkHealth()).isHealthy).toBe(true);
    await worker.close();
    expect([worker.state, await backlogOf(context, topic, "s")]).toEqual(["closed", 0]);
    expect(client.statistics().filter(({ subscription }) => subscription === "s")).toEqual([]);
  });

  behaviour("backs off, then stores one dead letter, without repeating the rest of the batch", async (context) => {
    const { connect, topic } = context;
    const calls: { value: string; attempt: number; atMs: number }[] = [];
    const start = (client: PulsarClient): Promise<Worker> =>
      client.createWorker({
        ...common,
        topic,
        retry: { maxAttempts: 3, minDelayMs: 100 },
        handler: (value, { attempt }) => {
          calls.push({ value, attempt, atMs: performance.now() });
          if (value === "bad") fail();
        },
      });
    const client = connect(quiet);
    const workers = [await start(client), await start(connect(quiet))];
    const stored = Promise.race(workers.map((worker) => events(worker, "deadLetter", 1)));
    await send(client, topic, ["a", "bad", "c"]);
    expect(await stored).toMatchObject([{ reason: "card declined", deadLetterTopic: `${topic}-s-DLQ` }]);
    expect(calls.map(({ value, attempt }) => value + attempt).sort()).toEqual(["a1", "bad1", "bad2", "bad3", "c1"]);
    const [first = 0, second = 0, third = 0] = calls.filter(({ value }) => value === "bad").map(({ atMs }) => atMs);
    expect(second - first).toBeGreaterThan(95);
    expect(third - second).toBeGreaterThan(195);
    const [letter] = await deadLetters(client, `${topic}-s-DLQ`, 1);
    expect(letter?.properties).toMatchObject({ "pw-reason": "card declined", REAL_TOPIC: topic });
  });

  behaviour("continues the attempt count after a restart", async ({ connect, topic }) => {
    const attempts: number[] = [];
    const client = connect(quiet);
    await send(client, topic, []);
    for (const expected of [1, 2, 3]) {
      const own = connect(quiet);
      const worker: Worker = await own.createWorker({
        ...common,
        topic,
        retry,
        handler: (_, { attempt }) => {
          attempts.push(attempt);
          worker.pause();
          fail();
        },
      });
      const failed = events(worker, "failed", 1);
      if (expected === 1) await send(client, topic, ["bad"]);
      await failed;
      await own.close();
    }
    expect(attempts).toEqual([1, 2, 3]);
    expect(texts(await deadLetters(client, `${topic}-s-DLQ`, 1))).toEqual(["bad"]);
  });

  for (const kind of ["partitioned topic", "topic list", "pattern"] as const) {
    behaviour(`has one dead letter topic for a ${kind}`, async ({ connect, topic, admin, namespace }) => {
      const client = connect(quiet);
      const [a, b] = [`${topic}-a`, `${topic}-b`];
      await admin.topics.createPartitionedTopic(a, 2);
      await admin.topics.createNonPartitionedTopic(b);
      const subscription = topic.slice(-12);
      const { selection, sources, deadLetterTopic } = {
        "partitioned topic": { selection: { topic: a }, sources: [], deadLetterTopic: `${a}-${subscription}-DLQ` },
        "topic list": { selection: { topics: [a, b] }, sources: [b], deadLetterTopic: `${a}-${subscription}-DLQ` },
        pattern: {
          selection: { topicsPattern: `${topic}-.*` },
          sources: [b],
          deadLetterTopic: `persistent://${namespace}/${subscription}-DLQ`,
        },
      }[kind];
      const worker = await client.createWorker({ ...common, ...selection, subscription, retry, handler: fail });
      const all = [`${a}-partition-0`, `${a}-partition-1`, ...sources];
      const stored = events(worker, "deadLetter", all.length);
      for (const source of all) await send(client, source, [source]);
      await stored;
      const letters = await receive(await client.subscribe({ topic: deadLetterTopic, subscription }), all.length);
      expect(texts(letters).sort()).toEqual(all);
    });
  }

  behaviour("skips the retry and dead letter topics of others, unless its pattern names them", async (context) => {
    const { connect, topic, admin } = context;
    const client = connect(quiet);
    const topics = [topic, `${topic}-other-DLQ`, `${topic}-other-RETRY`];
    for (const name of topics) await admin.topics.createNonPartitionedTopic(name);
    await client.createWorker({ subscription: "all", topicsPattern: `${topic}.*`, handler() {} });
    await client.createWorker({ subscription: "audit", topicsPattern: `${topic}.*-DLQ`, handler() {} });
    const subscriptions = await Promise.all(topics.map((name) => admin.topics.getSubscriptions(name)));
    expect(subscriptions).toEqual([["all"], ["audit"], []]);
  });

  behaviour("stores the dead letters of topics with different schemas", async ({ connect, topic, newTopic }) => {
    const client = connect(quiet);
    const other = newTopic();
    const schema = Schema.avro<{ id: number }>({ type: "record", name: "A", fields: [{ name: "id", type: "int" }] });
    const orders = await client.createProducer({ topic, schema });
    const notes = await client.createProducer({ topic: other, schema: Schema.string });
    const options = { topics: [topic, other], subscription: "s", retry: { maxAttempts: 1 }, handler: fail };
    const worker = await client.createWorker(options);
    await Promise.all([events(worker, "deadLetter", 1), orders.send({ value: { id: 1 } })]);
    await Promise.all([events(worker, "deadLetter", 1), notes.send({ value: "note" })]);
    const [order, note] = await deadLetters(client, `${topic}-s-DLQ`, 2);
    expect(order?.schemaVersion).toHaveLength(8);
    expect([String(note?.data), note?.schemaVersion?.length ?? 0]).toEqual(["note", 0]);
  });

  behaviour("ignores a retry count that was forwarded from another topic", async ({ connect, topic }) => {
    const client = connect(quiet);
    const worker = await client.createWorker({ ...common, topic, retry, handler: fail });
    const failures = events(worker, "failed", 2);
    const producer = await client.createProducer({ topic, schema: Schema.string });
    await producer.send({ value: "bad", properties: { RECONSUMETIMES: "4" } });
    expect(await failures).toMatchObject([{ attempt: 1 }, { attempt: 2 }]);
  });

  behaviour("handles an encrypted message once the key reader has recovered", async ({ connect, topic }) => {
    const client = connect(quiet);
    const { publicKey, privateKey } = createRsaKeyPair();
    let calls = 0;
    const cryptoKeyReader = {
      getPublicKey: () => ({ key: publicKey }),
      getPrivateKey: () => (++calls === 1 ? fail() : { key: privateKey }),
    };
    const handled = new Deferred<string>();
    const handler = (value: string): void => handled.resolve(value);
    await client.createWorker({ ...common, topic, retry, consumer: { cryptoKeyReader }, handler });
    const producer = await client.createProducer({
      topic,
      schema: Schema.string,
      encryptionKeys: ["k"],
      cryptoKeyReader,
    });
    await producer.send({ value: "secret" });
    expect([await handled.promise, calls]).toEqual(["secret", 2]);
  });

  for (const ordering of ["key", "topic"] as const) {
    behaviour(`keeps the order by ${ordering} while the key reader is down`, async ({ connect, topic }) => {
      const client = connect(quiet);
      const { publicKey, privateKey } = createRsaKeyPair();
      let calls = 0;
      const cryptoKeyReader = {
        getPublicKey: () => ({ key: publicKey }),
        getPrivateKey: (name: string) => (name === "old" && ++calls <= 4 ? fail() : { key: privateKey }),
      };
      const handled: string[] = [];
      const handler = (value: string): number => handled.push(value);
      await client.createWorker({ ...common, topic, retry, ordering, consumer: { cryptoKeyReader }, handler });
      for (const value of ["old", "new"]) {
        const options = { topic, schema: Schema.string, encryptionKeys: [value], cryptoKeyReader };
        await (await client.createProducer(options)).send({ key: "a", value });
      }
      await eventually(async () => expect(handled).toEqual(["old", "new"]));
    });
  }

  behaviour("keeps the order until an instance has a key reader", async ({ connect, topic }) => {
    const warnings: string[] = [];
    const client = connect({ logger: { ...quiet.logger, warn: (text) => void warnings.push(text) } });
    const { publicKey, privateKey } = createRsaKeyPair();
    const cryptoKeyReader = { getPublicKey: () => ({ key: publicKey }), getPrivateKey: () => ({ key: privateKey }) };
    const handled: string[] = [];
    const handler = (value: string): number => handled.push(value);
    const options = { ...common, topic, retry, ordering: "key", handler } as const;
    const first = await client.createWorker(options);
    const plain = { topic, schema: Schema.string };
    const encrypting = await client.createProducer({ ...plain, encryptionKeys: ["k"], cryptoKeyReader });
    await encrypting.send({ key: "a", value: "old" });
    await (await client.createProducer(plain)).send({ key: "a", value: "new" });
    await eventually(async () => expect(warnings.length).toBeGreaterThan(3));
    await first.close();
    await client.createWorker({ ...options, consumer: { cryptoKeyReader } });
    await eventually(async () => expect(handled).toEqual(["old", "new"]));
  });

  behaviour("explains a missing retry topic", async ({ connect, topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    const options = { ...common, topic, consumer: { forceTopicCreation: false }, handler() {} };
    await expect(connect().createWorker(options)).rejects.toMatchObject({
      code: "TOPIC_NOT_FOUND",
      topic: `${topic}-s-RETRY`,
      message: expect.stringContaining("the retry topic does not exist: create it"),
    });
    await connect().createWorker({ ...options, retry: { mode: "inline" } });
  });

  behaviour("shares chunked messages between instances", async ({ connect, topic }) => {
    const sizes: number[] = [];
    const handler = (value: Uint8Array): number => sizes.push(value.length);
    for (const client of [connect(), connect()]) await client.createWorker({ topic, subscription: "s", handler });
    const options = { topic, batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSizeBytes: 1000 };
    const producers = [await connect().createProducer(options), await connect().createProducer(options)];
    await Promise.all(
      producers.flatMap((producer) => numbered(8).map(() => producer.send({ value: Buffer.alloc(4500) }))),
    );
    await eventually(async () => expect(sizes).toEqual(Array(16).fill(4500)));
  });

  behaviour("retries on a non-persistent topic, and keeps the dead letter", async ({ connect, topic }) => {
    const client = connect(quiet);
    const source = `non-${topic}`;
    const worker = await client.createWorker({ ...common, topic: source, retry, handler: fail });
    const reported = Promise.all([events(worker, "failed", 3), events(worker, "deadLetter", 1)]);
    await send(client, source, ["bad"]);
    await reported;
    expect(texts(await deadLetters(client, `${topic}-s-DLQ`, 1))).toEqual(["bad"]);
  });

  behaviour("keeps a key's order and attempt count across retries and a reconnect", async (context) => {
    const { connect, topic } = context;
    const proxy = await context.startProxy();
    const calls: string[] = [];
    const otherKeyHandled = new Deferred<void>();
    const worker = await connect({ ...quiet, serviceUrl: proxy.serviceUrl }).createWorker({
      ...common,
      topic,
      ordering: "key",
      concurrency: 2,
      retry,
      handler: async (value, { attempt, message }) => {
        if (message.key === "other") return otherKeyHandled.resolve();
        calls.push(`${value}/${attempt}`);
        if (value !== "m-0" || attempt === 3) return;
        await otherKeyHandled.promise;
        if (calls.length === 2) {
          const ready = new Promise((resolve) =>
            worker.on("stateChange", ({ state }) => state === "ready" && resolve(0)),
          );
          proxy.cutAll();
          await ready;
        }
        fail();
      },
    });
    const producer = await connect().createProducer({ topic, schema: Schema.string, batchingEnabled: false });
    for (const value of numbered(4)) await producer.send({ key: "k", value });
    await producer.send({ key: "other", value: "x" });
    const expected = ["m-0/1", "m-0/2", "m-0/3", "m-1/1", "m-2/1", "m-3/1"];
    await eventually(async () => expect(calls.slice(0, 6)).toEqual(expected));
    await eventually(async () => expect(await backlogOf(context, topic, "s")).toBe(0));
  });

  behaviour("dead-letters invalid and null values alone, without calling the handler", async ({ connect, topic }) => {
    const client = connect(quiet);
    const handled: number[] = [];
    const decode = (data: Uint8Array): number => Number(data.toString()) || fail();
    const worker = await client.createWorker({
      topic,
      subscription: "s",
      schema: { info: Schema.string.info, encode: (value: number) => Buffer.from(String(value)), decode },
      batch: { maxMessages: 2, maxWaitMs: 10_000 },
      handler: (values) => handled.push(...values),
    });
    const stored = events(worker, "deadLetter", 2);
    await send(client, topic, ["1", "one", null, "2"]);
    await stored;
    await eventually(async () => expect(handled).toEqual([1, 2]));
    const letters = await deadLetters(client, `${topic}-s-DLQ`, 2);
    expect(Object.fromEntries(letters.map(({ isNull, properties }) => [isNull, properties["pw-reason"]]))).toEqual({
      false: expect.stringContaining("failed to decode"),
      true: expect.stringContaining("allowNull"),
    });
  });

  for (const maxAttempts of [1, 2]) {
    behaviour(`dead-letters only the bad message of a batch, with ${maxAttempts} attempts`, async (context) => {
      const { connect, topic } = context;
      const client = connect(quiet);
      const handled: string[] = [];
      await client.createWorker({
        ...common,
        topic,
        batch: { maxMessages: 3, maxWaitMs: 10_000 },
        retry: { ...retry, maxAttempts },
        handler: (values) => (values.includes("bad") ? fail() : handled.push(...values)),
      });
      const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "test" });
      await send(client, topic, ["a", "bad", "c"]);
      await eventually(async () => expect(handled.sort()).toEqual(["a", "c"]));
      expect(texts([...(await receive(dead, 1)), ...(await receiveRest(dead))])).toEqual(["bad"]);
    });
  }

  behaviour("lets a handler finish and send while the client closes", async (context) => {
    const { connect, topic, newTopic } = context;
    const client = connect();
    const [started, release] = [new Deferred<void>(), new Deferred<void>()];
    const sent: string[] = [];
    await client.createWorker({
      ...common,
      topic,
      handler: async (value) => {
        started.resolve();
        await release.promise;
        await send(client, newTopic(), [value]);
        sent.push(value);
      },
    });
    const producer = await connect().createProducer({ topic, schema: Schema.string, batchingEnabled: false });
    for (const value of ["a", "b"]) await producer.send({ value });
    await started.promise;
    const closed = client.close();
    release.resolve();
    await closed;
    expect([sent, await backlogOf(context, topic, "s")]).toEqual([["a"], 1]);
  });

  for (const options of [{ drain: false }, { timeoutMs: 50 }]) {
    behaviour(`aborts a handler on client.close(${JSON.stringify(options)})`, async (context) => {
      const { connect, topic } = context;
      const client = connect();
      const started = new Deferred<AbortSignal>();
      await client.createWorker({
        ...common,
        topic,
        handler: (_, { signal }) => new Promise(() => started.resolve(signal)),
      });
      await send(client, topic, ["a"]);
      const signal = await started.promise;
      await client.close(options);
      expect([signal.aborted, await backlogOf(context, topic, "s")]).toEqual([true, 1]);
    });
  }

  behaviour("does not deadlock if a handler closes the client", async (context) => {
    const { connect, topic, newTopic } = context;
    for (const [source, isAwaited] of [
      [topic, true],
      [newTopic(), false],
    ] as const) {
      const client = connect({ operationTimeoutMs: 600_000 });
      const closed = new Deferred<void>();
      await client.createWorker({
        ...common,
        topic: source,
        handler: async () => {
          const closing = client.close().then(() => closed.resolve());
          if (isAwaited) await closing;
        },
      });
      await send(connect(), source, ["a"]);
      await closed.promise;
      expect(await backlogOf(context, source, "s")).toBe(isAwaited ? 1 : 0);
    }
  });
});

onEachBroker("a plain consumer's failures", (behaviour) => {
  behaviour("records the listener's error on the dead letter", async ({ connect, topic }) => {
    const client = connect(quiet);
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
    const deadLetterPolicy = { maxRedeliverCount: 1 };
    await client.subscribe({
      ...common,
      topic,
      deadLetterPolicy,
      negativeAckRedeliveryDelayMs: 100,
      messageListener: fail,
    });
    await send(client, topic, ["bad"]);
    expect((await receive(dead, 1))[0]?.properties["pw-reason"]).toBe("card declined");
  });
});
