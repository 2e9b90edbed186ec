// @module-tag long-on-pulsar
import { Controller } from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { namespacePath } from "@pulsewire/admin";
import { DeadLetterError, MemoryCryptoKeyReader, type Message, Schema } from "@pulsewire/client";
import { ReceivedMessage } from "@pulsewire/client/internal";
import { type PulsarContext, PulsarEvent } from "@pulsewire/nestjs";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { type CliContext, cliJson, runCli } from "../../../src/cli/run-cli.ts";
import { backlogOf } from "../../../src/suite/backlog.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { startNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const logger = { ...silentLogger };

interface Call {
  readonly value: unknown;
  readonly id: string;
  readonly attempt: number;
  readonly message: Message<unknown>;
}

/** Starts a worker on the subscription "mailer". It gives up on every message while `isDown` is set. */
async function startMailer(
  { connect, topic }: Pick<CliContext, "connect" | "topic">,
  options: object = {},
  isDown = true,
) {
  const state = { isDown, calls: [] as Call[] };
  const worker = await connect({ logger }).createWorker({
    ...("topics" in options ? ({} as { topic: string }) : { topic }),
    subscription: "mailer",
    schema: Schema.string,
    ...options,
    handler: (value, { id, attempt, message }) => {
      state.calls.push({ value, id, attempt, message });
      if (state.isDown) throw new DeadLetterError("the mail server is down");
    },
  });
  return Object.assign(state, { worker });
}

/** Publishes a message, and waits for its dead letter. */
async function failOne(context: CliContext, options: object = {}, value: unknown = "placed"): Promise<void> {
  const { connect, topic } = context;
  const producer = await connect().createProducer<unknown>({ topic, schema: Schema.string, ...options });
  await producer.send({ key: "order-7", value, properties: { own: "kept" } });
  await producer.close();
  await eventually(async () => expect(await deadLetters(context)).toBe(1));
}

const deadLetters = (context: CliContext) => backlogOf(context, `${context.topic}-mailer-DLQ`, "mailer");
const replay = ({ topic }: CliContext, ...flags: string[]) => [
  "dead-letters",
  "replay",
  `${topic}-mailer-DLQ`,
  ...flags,
];
const addBilling = ({ admin, topic: first }: CliContext, topic = first) =>
  admin.topics.createSubscription(topic, "billing", "latest");

async function expectRefusal(context: CliContext, reason: RegExp, ...flags: string[]): Promise<void> {
  const { code, stderr } = await runCli(context, replay(context, ...flags));
  expect([code, stderr]).toEqual([2, expect.stringMatching(reason)]);
  expect(stderr).toContain("--all-subscriptions");
}

async function expectRefusedRetryTopic(context: CliContext, reason: RegExp): Promise<void> {
  const { code, stderr } = await runCli(context, replay(context, "--to", `${context.topic}-mailer-RETRY`));
  expect([code, stderr]).toEqual([2, expect.stringMatching(reason)]);
  expect(stderr).toContain("omit or correct --to");
}

async function expectSecondCall(calls: readonly Call[]): Promise<Call> {
  await eventually(async () => expect(calls).toHaveLength(2));
  const [first, second] = calls as [Call, Call];
  const { topic, key } = first.message;
  expect(second).toMatchObject({ value: first.value, id: first.id, attempt: 1 });
  expect([second.message.topic, second.message.key]).toEqual([topic, key]);
  return second;
}

onEachBroker("the reach of a dead letter's replay", (behaviour) => {
  const long: typeof behaviour = (name, body) => behaviour(name, body, undefined, ["long"]);

  for (const partitions of [0, 3]) {
    behaviour(
      `is only the handler that failed, which sees the original (${partitions} partitions)`,
      async (context) => {
        const { admin, topic } = context;
        await admin.declareTopics([{ topic, partitions }]);
        const mailer = await startMailer(context);
        await failOne(context);
        await addBilling(context);
        mailer.isDown = false;
        expect(await cliJson(context, ...replay(context))).toMatchObject([{ replayed: 1 }]);
        const { message } = await expectSecondCall(mailer.calls);
        expect(message.properties).toEqual({ own: "kept", REPLAYED_MESSAGE_ID: expect.any(String) });
        expect([await backlogOf(context, message.topic, "billing"), await deadLetters(context)]).toEqual([0, 0]);
        expect(await admin.schemas.getAllSchemas(`${topic}-mailer-RETRY`)).toEqual([]);
      },
    );
  }

  behaviour("is refused without a retry topic, unless --all-subscriptions accepts it", async (context) => {
    const { connect, topic, newTopic } = context;
    const mailer = await startMailer(context, { ordering: "key" });
    // The first dead letter could be replayed, but must wait for the refusal too.
    const harmless = newTopic();
    for (const name of [harmless, `${topic}-mailer-DLQ`])
      await context.admin.topics.createSubscription(name, "mailer", "earliest");
    const producer = await connect().createProducer({ topic: `${topic}-mailer-DLQ`, schema: Schema.string });
    await producer.send({ value: "other", properties: { REAL_TOPIC: harmless, REAL_SUBSCRIPTION: "mailer" } });
    await failOne(context);
    await eventually(async () => expect(await deadLetters(context)).toBe(2));
    await addBilling(context);
    mailer.isDown = false;
    await expectRefusal(context, /subscription "billing".*no retry topic/, "--force", "--yes");
    await expectRefusal(context, /subscription "billing".*--to/, "--to", topic);
    expect([await backlogOf(context, harmless, "mailer"), await backlogOf(context, topic, "billing")]).toEqual([0, 0]);
    expect(await cliJson(context, ...replay(context, "--all-subscriptions"))).toMatchObject([{ replayed: 2 }]);
    await expectSecondCall(mailer.calls);
    expect(await backlogOf(context, topic, "billing")).toBe(1);
  });

  long("is refused for a reader and for compaction", async (context) => {
    const { admin, connect, topic } = context;
    await startMailer(context, { ordering: "key" });
    await failOne(context);
    const reader = await connect().createReader({ topic, startMessageId: "latest" });
    await expectRefusal(context, /reach 1 reader,/, "--dry-run");
    await reader.close();
    await admin.topicPolicies.setCompactionThreshold(topic, 1_000_000);
    await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toContain("__compaction"));
    await expectRefusal(context, /reach its compacted view,/);
  });

  for (const [change, options] of Object.entries({
    ordering: { ordering: "key" },
    nack: { retry: { mode: "nack" } },
  })) {
    long(`avoids a retry topic that its handler has left for ${change}`, async (context) => {
      const { admin, topic } = context;
      const earlier = await startMailer(context);
      await failOne(context);
      await earlier.worker.close();
      await addBilling(context);
      // The handler visits its leftover retry topic now and then. During a visit, it does read that topic.
      const proxy = await context.startProxy();
      proxy.onFrame(({ command }) =>
        command.type === "SUBSCRIBE" && command.body.topic !== topic ? { kind: "drop" } : { kind: "pass" },
      );
      const connect = (settings = {}) => context.connect({ ...settings, serviceUrl: proxy.serviceUrl });
      const mailer = await startMailer({ connect, topic }, options, false);
      await expectRefusal(context, /no longer read \S+-RETRY/);
      await expectRefusedRetryTopic(context, /no longer read/);
      if (change === "ordering") {
        await mailer.worker.close();
        await expectRefusal(context, /no longer read \S+-RETRY/);
      }
      await admin.topics.deleteSubscription(topic, "billing");
      await cliJson(context, ...replay(context));
      const { calls } = change === "ordering" ? await startMailer(context, options, false) : mailer;
      await eventually(async () => expect(calls).toMatchObject([{ value: "placed" }]));
    });
  }

  long("is refused if the retry topic has another subscription", async (context) => {
    await startMailer(context);
    await failOne(context);
    await addBilling(context);
    await context.admin.topics.createSubscription(`${context.topic}-mailer-RETRY`, "audit", "latest");
    await expectRefusal(context, /RETRY also has the subscription "audit"/);
    await expectRefusedRetryTopic(context, /also has the subscription "audit"/);
  });

  long("is refused if a partition of the retry topic lacks the subscription", async (context) => {
    const retries = `${context.topic}-mailer-RETRY`;
    await context.admin.declareTopics([{ topic: retries, partitions: 2 }]);
    const { worker } = await startMailer(context);
    await failOne(context);
    await worker.close();
    await addBilling(context);
    await context.admin.topics.deleteSubscription(`${retries}-partition-1`, "mailer");
    await expectRefusal(context, /RETRY lacks the subscription "mailer"/);
  });

  long("is only this cluster if the dead letter was not replicated", async (context) => {
    const { admin, connect, topic } = context;
    const [retries, holder] = [`${topic}-mailer-RETRY`, `${topic}-mailer-DLQ`];
    await admin.declareTopics([topic, retries, holder].map((each) => ({ topic: each, subscriptions: ["mailer"] })));
    const producer = await connect().createProducer({ topic: holder });
    await producer.send({ value: Buffer.from("placed"), properties: { REAL_TOPIC: topic }, disableReplication: true });
    await cliJson(context, ...replay(context));
    const copy = await (await connect().subscribe({ topic: retries, subscription: "mailer" })).receive();
    expect(ReceivedMessage.entryOf(copy)?.metadata.replicateTo).toEqual(["__local__"]);
  });

  long("is refused if --to names a custom retry topic that another subscription shares", async (context) => {
    const { admin, connect, topic, newTopic } = context;
    const retryLetterTopic = newTopic();
    const subscribe = (subscription: string) =>
      connect().subscribe({
        topic,
        subscription,
        subscriptionType: "Shared",
        retryEnable: true,
        deadLetterPolicy: { maxRedeliverCount: 3, retryLetterTopic },
      });
    const [mailer, billing] = [await subscribe("mailer"), await subscribe("billing")];
    await (await connect().createProducer({ topic })).send({ value: Buffer.from("placed") });
    await mailer.deadLetter(await mailer.receive());
    await expectRefusal(context, /subscription "billing"/, "--to", retryLetterTopic);
    await billing.close();
    await admin.topics.deleteSubscription(retryLetterTopic, "billing");
    await cliJson(context, ...replay(context, "--to", retryLetterTopic));
    expect(String((await mailer.receive()).data)).toBe("placed");
  });

  long("is checked on the target of --to if a dead letter names no origin", async (context) => {
    const { admin, connect, topic } = context;
    const holder = `${topic}-mailer-DLQ`;
    await admin.declareTopics([
      { topic, subscriptions: ["mailer", "billing"] },
      { topic: holder, subscriptions: ["mailer"] },
    ]);
    await (await connect().createProducer({ topic: holder })).send({ value: Buffer.from("placed") });
    await expectRefusal(context, /reach subscription "billing",/, "--to", topic);
    await cliJson(context, ...replay(context, "--to", topic, "--all-subscriptions"));
    expect(await backlogOf(context, topic, "billing")).toBe(1);
  });

  long("includes a stopped worker, which gets all its attempts again", async (context) => {
    const { connect, topic } = context;
    const attempts: number[] = [];
    const start = () =>
      connect({ logger }).createWorker({
        topic,
        subscription: "mailer",
        schema: Schema.string,
        retry: { maxAttempts: 2, minDelayMs: 1 },
        handler: (_, { attempt }) => {
          attempts.push(attempt);
          throw new Error("still down");
        },
      });
    const worker = await start();
    await failOne(context);
    await worker.close();
    await addBilling(context);
    expect(await runCli(context, replay(context))).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(`will wait in ${topic}-mailer-RETRY`),
    });
    await start();
    await eventually(async () => expect(await deadLetters(context)).toBe(1));
    expect(attempts).toEqual([1, 2, 1, 2]);
    expect(await cliJson(context, "dead-letters", "list", `${topic}-mailer-DLQ`)).toMatchObject([
      { value: "placed", schema: { type: "STRING" }, deadLetter: { origin: topic, subscription: "mailer" } },
    ]);
    expect(await backlogOf(context, topic, "billing")).toBe(0);
  });

  long("is a stopped worker of several topics, once --to names its retry topic", async (context) => {
    const second = context.newTopic();
    const options = { topics: [context.topic, second], retry: { mode: "retryTopic" } };
    const earlier = await startMailer(context, options);
    await failOne(context, { topic: second });
    await earlier.worker.close();
    await addBilling(context, second);
    await expectRefusal(context, /--to can name another/);
    await cliJson(context, ...replay(context, "--to", `${context.topic}-mailer-RETRY`));
    const { calls } = await startMailer(context, options, false);
    await eventually(async () => expect(calls).toHaveLength(1));
    await expectSecondCall([...earlier.calls, ...calls]);
    expect(await backlogOf(context, second, "billing")).toBe(0);
  });

  long("is a consumer of several topics, whose retry topic is named like its dead letter topic", async (context) => {
    const { connect, topic } = context;
    const second = context.newTopic();
    const consumer = await connect().subscribe({
      topics: [topic, second],
      subscription: "mailer",
      subscriptionType: "Shared",
      retryEnable: true,
    });
    await (await connect().createProducer({ topic: second })).send({ value: Buffer.from("placed") });
    await consumer.deadLetter(await consumer.receive());
    await addBilling(context, second);
    await cliJson(context, ...replay(context));
    expect((await consumer.receive()).properties).toMatchObject({ REAL_TOPIC: second, RECONSUMETIMES: "0" });
    expect(await backlogOf(context, second, "billing")).toBe(0);
  });

  long("is not another handler that shares the dead letter topic", async (context) => {
    const first = await startMailer(context);
    const second = context.newTopic();
    const deadLetter = { topic: `${context.topic}-mailer-DLQ` };
    const other = await startMailer(context, { topic: second, deadLetter, retry: { mode: "nack" } });
    await failOne(context, { topic: second });
    await addBilling(context, second);
    await expectRefusal(context, /subscription "billing"/);
    await Promise.all([first.worker.close(), other.worker.close()]);
    await expectRefusal(context, /subscription "billing"/);
  });

  long("is the NestJS handler that failed", async (context) => {
    const calls: Call[] = [];
    @Controller()
    class Mailer {
      @PulsarEvent(context.topic)
      handle(@Payload() value: unknown, @Ctx() call: PulsarContext): void {
        const [id, attempt, message] = [call.id, call.getAttempt(), call.getMessage()];
        if (calls.push({ value, id, attempt, message }) === 1) throw new DeadLetterError("the mail server is down");
      }
    }
    await startNestService(context, [Mailer], { subscription: "mailer" });
    await failOne(context, { schema: Schema.bytes }, Buffer.from('{"item":"tea"}'));
    await addBilling(context);
    await cliJson(context, ...replay(context));
    await expectSecondCall(calls);
    expect(await backlogOf(context, context.topic, "billing")).toBe(0);
  });

  const order = (...more: object[]) =>
    Schema.avro({ type: "record", name: "Order", fields: [...more, { name: "item", type: "string" }] } as never);

  for (const isEncrypted of [false, true]) {
    long(`keeps the writer's schema (encrypted: ${isEncrypted})`, async (context) => {
      await context.admin.request("POST", `${namespacePath(context.namespace)}/encryptionRequired`, {
        body: isEncrypted,
      });
      const { publicKey, privateKey } = createRsaKeyPair();
      const cryptoKeyReader = new MemoryCryptoKeyReader({
        publicKeys: { k: publicKey },
        privateKeys: { k: privateKey },
      });
      const schema = order({ name: "note", type: "string", default: "none" });
      const mailer = await startMailer(context, { schema, consumer: { cryptoKeyReader } });
      await failOne(
        context,
        { schema: order(), ...(isEncrypted && { cryptoKeyReader, encryptionKeys: ["k"] }) },
        { item: "tea" },
      );
      await addBilling(context);
      mailer.isDown = false;
      await cliJson(context, ...replay(context));
      const { value, message } = await expectSecondCall(mailer.calls);
      expect(value).toMatchObject({ item: "tea", note: "none" });
      expect(message.encryptionContext?.isDecryptionFailed).toBe(isEncrypted ? false : undefined);
    });
  }

  long("is a consumer whose dead letters name no subscription, as those of older Java clients", async (context) => {
    const { admin, connect, topic } = context;
    const [retries, holder] = [`${topic}-mailer-RETRY`, `${topic}-mailer-DLQ`];
    await admin.declareTopics([
      { topic, subscriptions: ["billing"] },
      { topic: holder, subscriptions: ["mailer"] },
    ]);
    // Java subscribes to both topics with its schema, and decodes a copy by its schema version.
    const schema = order({ name: "note", type: "string", default: "none" });
    const consumer = await connect().subscribe({
      topics: [topic, retries],
      subscription: "mailer",
      subscriptionType: "Shared",
      schema,
    });
    const producer = await connect().createProducer<unknown>({ topic: holder, schema: order() });
    const properties = { REAL_TOPIC: topic, ORIGIN_MESSAGE_IDY_TIME: "5:7:-1", RECONSUMETIMES: "17" };
    await producer.send({ value: { item: "tea" }, properties });
    await cliJson(context, ...replay(context));
    const copy = await consumer.receive();
    expect([copy.topic, copy.value, copy.schemaVersion?.length]).toMatchObject([retries, { item: "tea" }, 8]);
    expect(copy.properties).toMatchObject({ ...properties, RECONSUMETIMES: "0" });
    expect(await backlogOf(context, topic, "billing")).toBe(0);
  });

  long("cannot be checked without the admin API, so nothing is replayed", async (context) => {
    await startMailer(context);
    await failOne(context);
    const env = { PULSAR_SERVICE_URL: (await context.startProxy()).serviceUrl, PULSAR_ADMIN_URL: "" };
    expect(await runCli(context, replay(context), { env })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--admin-url"),
    });
    expect(await deadLetters(context)).toBe(1);
  });
});
