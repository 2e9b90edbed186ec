import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Logger } from "@nestjs/common";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type ConsumerOptions, DeadLetterError, MemoryCryptoKeyReader, PulsarClient, Schema } from "@pulsewire/client";
import { type PulsarContext, PulsarServer } from "@pulsewire/nestjs";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import Pulsar from "@pulsewire/pulsar-client";
import * as v from "valibot";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { collectLog, WAIT } from "../behaviours/readiness-kit.ts";

Logger.overrideLogger(false);

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const { publicKey, privateKey } = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});
const cryptoKeyReader = new MemoryCryptoKeyReader({
  publicKeys: { bank: publicKey },
  privateKeys: { bank: privateKey },
});
const encryption = { encryptionKeys: ["bank"], cryptoKeyReader };
const CARD = "4000 0000 0000 0002";
const subscription = "charge";
const consumer = { cryptoKeyReader };
/** Valibot quotes the value that it rejects. */
const validator = v.object({ card: v.pipe(v.string(), v.digits()) });
const retry = { maxAttempts: 2, minDelayMs: 1, maxDelayMs: 1 };
const quick = { negativeAckRedeliveryDelayMs: 100, deadLetterPolicy: { maxRedeliverCount: 1 } };
const quote = (): never => {
  throw new Error(`declined ${CARD}`);
};

function setUp() {
  const { logger, lines } = collectLog();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger });
  onTestFinished(() => client.close());
  return { client, lines, topic: broker.topic() };
}

type Scene = ReturnType<typeof setUp>;

async function send({ client, topic }: Scene, options: object = encryption, count = 1, properties = {}) {
  const producer = await client.createProducer({ topic, schema: Schema.json(), ...options });
  await producer.sendMany(Array.from({ length: count }, () => ({ value: { card: CARD }, properties })));
}

const subscribe = (
  { client, topic }: Scene,
  options: Pick<ConsumerOptions, "messageListener" | "retryEnable" | "deadLetterPolicy">,
) => client.subscribe({ topic, subscription, subscriptionType: "Shared", ...consumer, ...quick, ...options });

async function serve({ client }: Scene, pattern: unknown, handle: (context: PulsarContext) => unknown, isEvent = true) {
  const server = new PulsarServer({ client, subscription, consumer, retry });
  server.addHandler(pattern, async (_: unknown, context: PulsarContext) => handle(context), isEvent);
  onTestFinished(() => server.close());
  await new Promise((resolve) => server.listen(resolve));
}

const work = ({ client, topic }: Scene, options: object) =>
  client.createWorker({ topic, subscription, consumer, retry, handler: quote, ...options });
const defined = ({ topic }: Scene) => defineTopic({ name: topic, validator, avroDefinition: false });
const properties = { "pw-reason": CARD };
const ownKeys = { maxRedeliverCount: 1, deadLetterProducer: encryption };

// biome-ignore format: one row a line
it.each<[string, (scene: Scene) => Promise<unknown>, { producer?: object; hasRetries?: true }?]>([
  ["a worker's validator", (scene) => work(scene, { topic: defined(scene) })],
  ["a worker's DeadLetterError", (scene) => work(scene, { handler: () => Promise.reject(new DeadLetterError(CARD)) })],
  ["a worker's last retry", (scene) => work(scene, {}), { hasRetries: true }],
  ["a worker's batch", (scene) => work(scene, { batch: { maxMessages: 1 } })],
  ["a listener", (scene) => subscribe(scene, { messageListener: quote })],
  ["deadLetter()", (scene) => subscribe(scene, { messageListener: (message, own) => own.deadLetter(message, { properties }) })],
  ["reconsumeLater()", (scene) => subscribe(scene, { retryEnable: true, messageListener: (message, own) => own.reconsumeLater(message, 0, { properties }) }), { hasRetries: true }],
  ["a consumer that encrypts only its dead letters", (scene) => subscribe(scene, { messageListener: quote, deadLetterPolicy: ownKeys }), { producer: {} }],
  ["a NestJS handler", (scene) => serve(scene, scene.topic, quote), { hasRetries: true }],
  ["a NestJS validator", (scene) => serve(scene, defined(scene), () => {})],
  ["a NestJS context", (scene) => serve(scene, scene.topic, (context) => context.deadLetter(CARD))],
])("keeps the reason from %s out of encrypted copies, and logs it", async (_, start, { producer, hasRetries } = {}) => {
  const scene = setUp();
  const { topic, lines } = scene;
  await send(scene, producer);
  await start(scene);
  const copies = (suffix: string) => broker.topics.get(`${topic}-${subscription}-${suffix}`).messages();
  await expect.poll(async () => copies("DLQ"), WAIT).toHaveLength(1);
  const retries = hasRetries ? await copies("RETRY") : [];
  const stored = [...(await copies("DLQ")), ...retries].map((copy) => copy.properties);
  expect(stored).toHaveLength(hasRetries ? 2 : 1);
  expect(JSON.stringify(stored)).not.toContain(CARD);
  expect(stored[0]?.["pw-reason"]).toContain("only in its consumer's log");
  const origin = `message ${stored[0]?.["ORIGIN_MESSAGE_ID"]} of ${stored[0]?.["REAL_TOPIC"]}`;
  await expect.poll(() => lines.filter((line) => line.includes(origin)).at(-1), WAIT).toContain(CARD);
});

it("gives a dead letter no reason in the replacement for pulsar-client, which only logs a listener's error", async () => {
  const scene = setUp();
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-keys-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const privateKeyPath = join(folder, "private.pem");
  writeFileSync(privateKeyPath, privateKey);
  const log = (...parts: unknown[]): void => void scene.lines.push(parts.join(" "));
  const client = new Pulsar.Client({ serviceUrl: broker.serviceUrl, log });
  onTestFinished(async () => void (await client.close()));
  const deadLetterTopic = broker.topic();
  await client.subscribe({
    topic: scene.topic,
    subscription,
    subscriptionType: "Shared",
    privateKeyPath,
    nAckRedeliverTimeoutMs: 100,
    deadLetterPolicy: { deadLetterTopic, maxRedeliverCount: 1 },
    listener: (message, own) => {
      own.negativeAcknowledge(message);
      quote();
    },
  });
  await send(scene);
  const copies = async () => broker.topics.get(deadLetterTopic).messages();
  await expect.poll(copies, WAIT).toHaveLength(1);
  expect((await copies())[0]?.properties).not.toHaveProperty("pw-reason");
  expect(scene.lines.join()).toContain(CARD);
});

it("logs every reason, beyond the limit on repeats", async () => {
  const scene = setUp();
  await work(scene, { topic: defined(scene) });
  await send(scene, encryption, 25);
  await expect.poll(() => scene.lines.filter((line) => line.includes("omits its reason")), WAIT).toHaveLength(25);
});

it("does not quote an invalid encrypted request in its reply", async () => {
  const scene = setUp();
  const replyTopic = broker.topic();
  const replies = await scene.client.subscribe({ topic: replyTopic, subscription });
  await send(scene, encryption, 1, { "pw-kind": "req", "pw-id": "1", "pw-reply-to": replyTopic });
  await serve(
    scene,
    defineRequest({ name: scene.topic, validator, reply: v.number(), avroDefinition: false }),
    () => 1,
    false,
  );
  const reply = Buffer.from((await replies.receive()).data).toString();
  expect(reply).toContain("the encrypted request is invalid");
  expect(reply).not.toContain(CARD);
});
