import { Controller } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import { MemoryCryptoKeyReader, Schema } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { decodeEntry, encodeSendFrame, type MessageMetadata } from "@pulsewire/protocol";
import { expect } from "vitest";
import { cliJson, runCli } from "../../src/cli/run-cli.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { createProducer } from "../../src/raw/raw-producer.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { fastRetry, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;

const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };
const wait = { timeoutMs: 20_000 };
const LONG = ["long-on-pulsar"];
const ZLIB = { compression: 2, uncompressedSize: 100 };
const BYTES = Buffer.from("not zlib \xff", "latin1");

async function publish({ connectRaw, topic }: Context, metadata: Partial<MessageMetadata> = {}, payload = BYTES) {
  const producer = await createProducer(await connectRaw(), topic);
  const send = { numMessages: metadata.numMessagesInBatch };
  await producer.send(payload, { metadata: { ...ZLIB, ...metadata }, send });
  return producer;
}

/** Returns the payloads that reach the handler. */
async function startWorker({ connect, topic }: Context, options: object = {}): Promise<string[]> {
  const handled: string[] = [];
  const handler = (value: unknown): void => void handled.push(String(value));
  await connect(quiet).createWorker({ topic, subscription: "s", handler, ...options });
  return handled;
}

/** Waits until the entry has left the subscription. */
async function deadLetterOf(context: Context, schema: Schema<unknown> = Schema.bytes) {
  const { connect, topic } = context;
  await eventually(async () => expect(await backlogOf(context, topic, "s")).toBe(0));
  await using consumer = await connect().subscribe({ topic: `${topic}-s-DLQ`, subscription: "s", schema });
  return await consumer.receive(wait);
}

onEachBroker("an undecodable entry", (behaviour) => {
  behaviour("becomes a worker's dead letter, with its bytes and the reason", async (context) => {
    const handled = await startWorker(context, { batch: { maxMessages: 5, maxWaitMs: 10 } });
    const metadata = { numMessagesInBatch: 2000, partitionKey: "k", eventTime: 2n ** 60n };
    await (await publish(context, metadata)).send("next");
    const { data, key, properties } = await deadLetterOf(context);
    expect(decodeEntry(data)).toMatchObject({ metadata: { ...ZLIB, ...metadata }, payload: BYTES });
    expect(properties).toMatchObject({ "pw-raw-entry": "true", REAL_TOPIC: context.topic });
    expect([key, properties["pw-reason"], handled]).toEqual(["k", expect.stringMatching(/zlib/i), ["next"]]);
  });

  for (const ackMode of ["auto", "manual"] as const) {
    behaviour(
      `becomes a NestJS handler's dead letter with ackMode ${ackMode}`,
      async (context) => {
        const handled: unknown[] = [];
        @Controller()
        class Events {
          @PulsarEvent(context.topic, { ackMode })
          handle(@Payload() value: unknown): void {
            handled.push(value);
          }
        }
        await startNestService(context, [Events], { subscription: "s" });
        await publish(context);
        expect([decodeEntry((await deadLetterOf(context)).data).payload, handled]).toEqual([BYTES, []]);
      },
      undefined,
      LONG,
    );
  }

  for (const hasSchema of [true, false]) {
    behaviour(
      `does not pass for a value on a dead letter topic that ${hasSchema ? "enforces a schema" : "is new"}`,
      async (context) => {
        const schema = Schema.avro<unknown>({ type: "record", name: "Order", fields: [{ name: "id", type: "int" }] });
        await startWorker(context, { schema });
        const producer = await createProducer(await context.connectRaw(), context.topic);
        if (hasSchema) {
          await context.admin.namespaces.setSchemaValidationEnforced(context.namespace, true);
          await context.connect().createProducer({ topic: `${context.topic}-s-DLQ`, schema });
        }
        await producer.send(BYTES, { metadata: ZLIB });
        const message = await deadLetterOf(context, schema);
        expect(decodeEntry(message.data).payload).toEqual(BYTES);
        expect(() => message.value).toThrow("failed to decode");
      },
      undefined,
      LONG,
    );
  }

  for (const part of ["payload", "key"]) {
    behaviour(
      `is stored if its ${part} is near the size limit`,
      async (context) => {
        const large = Buffer.alloc(5 * 1024 * 1024 - 100, "x");
        await startWorker(context);
        await (part === "key" ? publish(context, { partitionKey: large.toString() }) : publish(context, {}, large));
        const { metadata, payload } = decodeEntry((await deadLetterOf(context)).data);
        expect(large.equals(Buffer.from(metadata.partitionKey ?? payload))).toBe(true);
      },
      undefined,
      LONG,
    );
  }

  for (const chunkMaxMessageSizeBytes of [10, 10_000]) {
    behaviour(
      `stays encrypted and recoverable in chunks of ${chunkMaxMessageSizeBytes} bytes`,
      async (context) => {
        const { publicKey, privateKey } = createRsaKeyPair();
        const cryptoKeyReader = new MemoryCryptoKeyReader({
          publicKeys: { k: publicKey },
          privateKeys: { k: privateKey },
        });
        const handled = await startWorker(context, { consumer: { cryptoKeyReader } });
        const proxy = await context.startProxy();
        proxy.onFrame(({ command, bytes, payloadStart }) => {
          if (command.type !== "SEND") return pass;
          const { metadata, payload } = decodeEntry(bytes, payloadStart);
          return { kind: "replace", bytes: [encodeSendFrame(command.body, { ...metadata, ...ZLIB }, payload)] };
        });
        const chunking = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSizeBytes };
        const options = { topic: context.topic, cryptoKeyReader, encryptionKeys: ["k"], ...chunking };
        const producer = await context.connect({ serviceUrl: proxy.serviceUrl }).createProducer(options);
        await producer.send({ value: Buffer.from("secret".repeat(5)) });
        const { data } = await deadLetterOf(context);
        expect(data.includes("secret")).toBe(false);
        const { metadata, payload } = decodeEntry(data);
        await publish(context, { ...metadata, compression: 0, uncompressedSize: 30 }, Buffer.from(payload));
        await eventually(async () => expect(handled).toEqual(["secret".repeat(5)]));
      },
      undefined,
      LONG,
    );
  }

  behaviour(
    "stays out of the retry topic if a worker has no dead letters",
    async (context) => {
      const { connect, topic, admin } = context;
      const options = { topic, subscription: "s", deadLetter: false, retry: fastRetry, handler() {} } as const;
      const worker = await connect(quiet).createWorker(options);
      const retried = new Promise((resolve) => worker.on("failed", ({ attempt }) => attempt === 3 && resolve(attempt)));
      await publish(context);
      await retried;
      await worker.close();
      expect(await backlogOf(context, topic, "s")).toBe(1);
      expect((await admin.topics.getStats(`${topic}-s-RETRY`)).msgInCounter).toBe(0);
    },
    undefined,
    LONG,
  );

  behaviour(
    "is handled in order if only the network damaged it",
    async (context) => {
      const proxy = await context.startProxy();
      let deliveries = 0;
      proxy.onFrame(({ type, bytes }) =>
        type === "MESSAGE" && deliveries++ === 0
          ? { kind: "replace", bytes: [bytes.subarray(0, -1), Buffer.from("!")] }
          : pass,
      );
      const { topic } = context;
      const handled: string[] = [];
      const client = context.connect({ ...quiet, serviceUrl: proxy.serviceUrl });
      await client.createWorker({
        topic,
        subscription: "s",
        ordering: "key",
        handler: (value) => void handled.push(String(value)),
      });
      const producer = await createProducer(await context.connectRaw(), topic);
      await producer.sendAll(["a", "b"], { metadata: { partitionKey: "k" } });
      await eventually(async () => expect(handled).toEqual(["a", "b"]));
    },
    undefined,
    LONG,
  );

  for (const options of [
    { subscriptionType: "Shared" },
    { subscriptionType: "Exclusive", ackTimeoutMs: 1000 },
  ] as const) {
    behaviour(
      `follows the dead letter policy on ${options.subscriptionType}`,
      async (context) => {
        const consumer = await context.connect(quiet).subscribe({
          ...options,
          topic: context.topic,
          subscription: "s",
          negativeAckRedeliveryDelayMs: 100,
          deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "s" },
        });
        let deliveries = 0;
        consumer.on("unreadableMessage", () => deliveries++);
        await publish(context);
        const { data, properties } = await deadLetterOf(context);
        expect([decodeEntry(data).payload, properties["pw-reason"]]).toEqual([BYTES, expect.stringMatching(/zlib/i)]);
        expect(deliveries).toBeGreaterThan(1);
      },
      undefined,
      LONG,
    );
  }

  behaviour(
    "is listed with its bytes, and stays a dead letter after a replay",
    async (context) => {
      const { topic, admin } = context;
      const dlq = `${topic}-s-DLQ`;
      await startWorker(context);
      await publish(context);
      const { data } = await deadLetterOf(context);
      for (const flags of [["--dry-run"], ["--force", "--yes", "--to", topic]]) {
        const result = await runCli(context, ["dead-letters", "replay", dlq, ...flags]);
        expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining("raw entry") });
      }
      expect(await cliJson(context, "dead-letters", "list", dlq)).toMatchObject([
        { valueBase64: data.toString("base64") },
      ]);
      expect((await admin.topics.getStats(topic)).msgInCounter).toBe(1);
    },
    undefined,
    LONG,
  );

  behaviour(
    "keeps its mark in a second dead letter, unlike a message with its properties",
    async (context) => {
      const client = context.connect(quiet);
      const topic = context.newTopic();
      const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "s" };
      const first = await client.subscribe({ topic, subscription: "s", deadLetterPolicy });
      const second = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
      await startWorker(context, { deadLetter: { topic } });
      await publish(context);
      const raw = await first.receive(wait);
      await (await client.createProducer({ topic })).send({ value: Buffer.from("a"), properties: raw.properties });
      for (const [message, mark] of [
        [raw, "true"],
        [await first.receive(wait), undefined],
      ] as const) {
        await first.deadLetter(message);
        expect((await second.receive(wait)).properties["pw-raw-entry"]).toBe(mark);
      }
    },
    undefined,
    LONG,
  );
});
