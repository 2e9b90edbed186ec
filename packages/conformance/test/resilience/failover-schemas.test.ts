import { generateKeyPairSync, randomBytes } from "node:crypto";
import { EmbeddedBroker } from "@pulsewire/broker";
import { MemoryCryptoKeyReader, type ProducerOptions, PulsarClient, Schema } from "@pulsewire/client";
import { expect, it, onTestFinished } from "vitest";

interface Order {
  readonly id: number;
  readonly note: string;
}

const ID = { name: "id", type: "int" } as const;
const older = Schema.avro<Pick<Order, "id">>({ type: "record", name: "Order", fields: [ID] });
const schema = Schema.avro<Order>({
  type: "record",
  name: "Order",
  fields: [ID, { name: "note", type: "string", default: "" }],
});
const topic = "orders";
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const GIFT = { id: 1, note: "gift" };

function connect({ serviceUrl }: EmbeddedBroker): PulsarClient {
  const client = new PulsarClient({ serviceUrl, logger, backoff: { initialMs: 5 } });
  onTestFinished(() => client.close());
  return client;
}

/** Starts a cluster that numbers the topic's schemas in this order. */
async function start(versions: readonly Schema<unknown>[], port = 0): Promise<EmbeddedBroker> {
  const broker = await EmbeddedBroker.start({ port });
  onTestFinished(() => broker.close());
  await using client = connect(broker);
  for (const schema of versions) await client.createProducer({ topic, schema });
  return broker;
}

const { publicKey, privateKey } = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});
const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { k: publicKey }, privateKeys: { k: privateKey } });
const CHUNKED = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSizeBytes: 100 };
const PRODUCERS: Record<string, Omit<Partial<ProducerOptions<Order>>, "topic">> = {
  batches: { batchingMaxMessages: 2 },
  "an open batch": { batchingMaxPublishDelayMs: 50 },
  chunks: CHUNKED,
  "compressed and encrypted chunks": { ...CHUNKED, compressionType: "LZ4", encryptionKeys: ["k"], cryptoKeyReader },
};

it.each(Object.keys(PRODUCERS))("stores %s with each cluster's own schema versions, in order", async (kind) => {
  const [east, west] = [await start([older, schema]), await start([schema, older])];
  const client = connect(east);
  const producer = await client.createProducer({ ...PRODUCERS[kind], topic, schema, name: "shop" });
  await producer.send({ value: { id: 0 }, schema: older });
  for (const cluster of [west, east]) {
    const reader = await connect(cluster).createReader({ topic, schema, cryptoKeyReader, startMessageId: "latest" });
    const note = randomBytes(150).toString("hex");
    const sends = [1, 2].map((id) => producer.send({ value: { id, note } }));
    sends.push(producer.send({ value: { id: 3 }, schema: older }));
    client.updateServiceUrl(cluster.serviceUrl);
    await Promise.all([...sends, producer.send({ value: { id: 4, note } })]);
    for (const id of [1, 2, 3, 4]) expect((await reader.readNext()).value).toEqual({ id, note: id === 3 ? "" : note });
  }
});

it("names the schema as the cause of a send timeout if the next cluster rejects it", { tags: "long" }, async () => {
  const [east, west] = [await start([]), await start([Schema.string])];
  const client = connect(east);
  const producer = await client.createProducer({ topic, schema, sendTimeoutMs: 2000 });
  client.updateServiceUrl(west.serviceUrl);
  await expect(producer.send({ value: GIFT })).rejects.toMatchObject({ cause: { code: "INCOMPATIBLE_SCHEMA" } });
});

it("decodes each message with its own cluster's schema after a switch behind one URL", async () => {
  const east = await start([older]);
  const client = connect(east);
  const consumer = await client.subscribe({
    topic,
    schema,
    subscription: "s",
    subscriptionInitialPosition: "Earliest",
  });
  const producer = await client.createProducer({ topic, schema: older });
  await producer.send({ value: { id: 0 } });
  await producer.close();
  const early = await consumer.receive();
  const { port } = new URL(east.serviceUrl);
  await east.close();
  await start([schema], Number(port));
  await (await client.createProducer({ topic, schema })).send({ value: GIFT });
  expect([(await consumer.receive()).value, early.value]).toEqual([GIFT, { id: 0, note: "" }]);
});

it.each<[string, Schema<unknown>]>([
  ["an Avro", older],
  ["a bytes", Schema.bytes],
])("keeps a message readable that %s consumer copies after a switch", async (_, own) => {
  const [east, west] = [await start([older, schema]), await start([schema, older])];
  const client = connect(east);
  const deadLetterPolicy = { maxRedeliverCount: 1, retryLetterTopic: "retries" };
  const consumer = await client.subscribe({
    topic,
    schema: own,
    subscription: "s",
    retryEnable: true,
    deadLetterPolicy,
  });
  await (await client.createProducer({ topic, schema })).send({ value: GIFT });
  const message = await consumer.receive();
  const reader = await connect(west).createReader({ topic: "retries", schema, startMessageId: "earliest" });
  client.updateServiceUrl(west.serviceUrl);
  await consumer.reconsumeLater(message, 0);
  expect((await reader.readNext()).value).toEqual(GIFT);
});
