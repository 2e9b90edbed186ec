import { generateKeyPairSync } from "node:crypto";
import { PulsarAdmin } from "@pulsewire/admin";
import { payloadOf } from "@pulsewire/cli/internal";
import { MemoryCryptoKeyReader, type ProducerOptions, type PulsarClient } from "@pulsewire/client";

/** A workload whose size can vary. Both steps run in processes of their own, and only `run` is measured. */
export interface Scenario {
  /** The two sizes to compare. The second is ten times the first. */
  readonly sizes: readonly [number, number];
  prepare?(context: ScenarioContext): Promise<unknown>;
  run(context: ScenarioContext): Promise<unknown>;
}

export interface ScenarioContext {
  readonly client: PulsarClient;
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly topic: string;
  readonly size: number;
  /** Restarts the measurement, to exclude the application's own work. */
  readonly restart: () => Promise<void>;
}

const MIB = 1024 * 1024;
export const subscription = { subscription: "growth", subscriptionInitialPosition: "Earliest" } as const;

const topicsOf = ({ topic, size }: ScenarioContext): string[] =>
  Array.from({ length: size }, (_, index) => `${topic}-${index}`);

async function subscribeToList(context: ScenarioContext): Promise<void> {
  await context.client.subscribe({ ...subscription, topics: topicsOf(context) });
}

async function createPartitions({ adminUrl, topic, size }: ScenarioContext): Promise<void> {
  await using admin = new PulsarAdmin({ serviceUrl: adminUrl });
  await admin.topics.createPartitionedTopic(topic, size);
}

function sendLargeMessage(copy: boolean, options: Partial<ProducerOptions<Uint8Array>> = {}): Scenario["run"] {
  return async ({ client, topic, size, restart }) => {
    const producer = await client.createProducer({ topic, chunkingEnabled: true, ...options });
    const value = Buffer.alloc(size * MIB, payloadOf(MIB));
    await restart();
    await producer.send({ value }, { copy });
  };
}

function sendEncrypted(context: ScenarioContext): Promise<unknown> {
  const key = generateKeyPairSync("rsa", { modulusLength: 2048 }).publicKey.export({ type: "spki", format: "pem" });
  const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { key } });
  return sendLargeMessage(false, { encryptionKeys: ["key"], cryptoKeyReader })(context);
}

/** Publishes `size` messages of 100 bytes, each with its own key if `hasKeys` is set. */
export async function publish(
  { client, topic, size }: ScenarioContext,
  { batchingEnabled = true, hasKeys = false } = {},
): Promise<void> {
  const producer = await client.createProducer({ topic, batchingEnabled, batchingType: "MixedKeys" });
  const value = Buffer.alloc(100);
  for (let sent = 0; sent < size; sent += 10_000) {
    const send = (index: number): Promise<unknown> =>
      producer.send(hasKeys ? { value, key: `${sent + index}` } : { value });
    await Promise.all(times(Math.min(10_000, size - sent), send));
  }
}

export function times<T>(length: number, create: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => create(index));
}

async function receive({ client, topic }: ScenarioContext, count = 1): Promise<void> {
  const consumer = await client.subscribe({ ...subscription, topic, maxDecompressedSizeBytes: 100 * MIB });
  for (let seen = 0; seen < count; seen++) void consumer.acknowledge(await consumer.receive());
}

export const WORKLOADS: Readonly<Record<string, Scenario>> = {
  "topics in a list": { sizes: [1000, 10_000], run: subscribeToList },
  "topics of a pattern": {
    sizes: [1000, 10_000],
    prepare: subscribeToList,
    run: ({ client, topic }) => client.subscribe({ ...subscription, topicsPattern: `${topic}-.*` }),
  },
  "partitions of a producer": {
    sizes: [1000, 10_000],
    prepare: createPartitions,
    run: ({ client, topic }) => client.createProducer({ topic }),
  },
  "partitions of a consumer": {
    sizes: [1000, 10_000],
    prepare: createPartitions,
    run: ({ client, topic }) => client.subscribe({ ...subscription, topic }),
  },
  "messages in a backlog": {
    sizes: [200_000, 2_000_000],
    prepare: (context) => publish(context),
    run: (context) => receive(context, context.size),
  },
  "MiB sent in one message": { sizes: [10, 100], run: sendLargeMessage(true) },
  "MiB sent without a copy": { sizes: [10, 100], run: sendLargeMessage(false) },
  "MiB sent without a copy, LZ4": { sizes: [10, 100], run: sendLargeMessage(false, { compressionType: "LZ4" }) },
  "MiB sent without a copy, encrypted": { sizes: [10, 100], run: sendEncrypted },
  "MiB received in one message": { sizes: [10, 100], prepare: sendLargeMessage(true), run: receive },
  "MiB received, LZ4": { sizes: [10, 100], prepare: sendLargeMessage(true, { compressionType: "LZ4" }), run: receive },
};
