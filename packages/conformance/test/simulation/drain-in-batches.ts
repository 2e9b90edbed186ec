// Works off a backlog in batches on virtual time, and prints a result for each argument, which is a `Setup` as JSON.
// biome-ignore-all assist/source/organizeImports: the timers and sockets must be replaced first
import { remoteClock, runOnVirtualTime } from "../../src/simulation/virtual-time.ts";
import { resetNetwork } from "../../src/simulation/memory-network.ts";
import { Link } from "../../src/narrow-link/link.ts";
import { ifError } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Logger } from "@nestjs/common";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { PulsarServer } from "@pulsewire/nestjs";
import { localWorkers } from "@pulsewire/protocol/internal";
import { seededRandom } from "../../src/fault-proxy/random-faults.ts";

const DEFAULTS = {
  path: "worker" as "worker" | "NestJS" | "batchReceive",
  /** Whether the broker is 40 ms away. */
  isDistant: true,
  backlog: 4000,
  messageBytes: 8,
  /** The messages in each of the producer's batches. */
  entrySize: 10,
  topics: 1,
  partitions: 0,
  /** Whether the whole backlog is on one partition. */
  isSkewed: false,
  isPattern: false,
  maxMessages: 500,
  callMs: 500,
  /** When each instance starts. */
  startsMs: [0],
  /** The broker's limit for each consumer. */
  maxUnacked: 50_000,
  options: {} as { concurrency?: number; subscriptionType?: "Failover" | "Key_Shared"; maxMessagesPerSecond?: number },
  consumer: {} as { receiverQueueSize?: number; receiverQueueSizeBytes?: number },
};

export type Setup = Partial<typeof DEFAULTS>;

export interface Result {
  /** The mean size of the batches that start in the middle half of the backlog. */
  readonly batchSize: number;
  readonly seconds: number;
  /** The messages that each instance has handled. */
  readonly shares: readonly number[];
  /** The most messages that one instance had in memory. 0 for `batchReceive`. */
  readonly mostHeld: number;
}

type Handler = (values: readonly unknown[]) => Promise<void>;

const schema = Schema.string;
const subscription = "analytics";
const logger = { debug() {}, info() {}, warn() {}, error() {} };
Logger.overrideLogger(false);

async function publish(broker: EmbeddedBroker, topics: string[], setup: Required<Setup>): Promise<void> {
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const { partitions, entrySize } = setup;
  if (partitions > 0) for (const topic of topics) broker.createPartitionedTopic(topic, partitions);
  await (await client.subscribe({ topics, subscription, schema })).close();
  const all = topics.flatMap((topic) =>
    partitions === 0 ? topic : Array.from({ length: partitions }, (_, index) => `${topic}-partition-${index}`),
  );
  const targets = setup.isSkewed ? all.slice(0, 1) : all;
  const value = "x".repeat(setup.messageBytes);
  for (const topic of targets) {
    const batching = { batchingEnabled: entrySize > 1, batchingMaxMessages: entrySize };
    const producer = await client.createProducer({ topic, schema, blockIfQueueFull: true, ...batching });
    const send = (_: unknown, index: number) => producer.send({ value, key: String(index) });
    await Promise.all(Array.from({ length: setup.backlog / targets.length }, send));
  }
  await client.close();
}

async function start(client: PulsarClient, topics: string[], setup: Required<Setup>, handler: Handler): Promise<void> {
  const { path, maxMessages, consumer } = setup;
  const options = { ...setup.options, subscription, schema, consumer, batch: { maxMessages }, handlerTimeoutMs: 0 };
  const pattern = /persistent:\/\/public\/default\/visits\d+$/;
  if (path === "worker") {
    await client.createWorker({ ...options, ...(setup.isPattern ? { topicsPattern: pattern } : { topics }), handler });
  } else if (path === "NestJS") {
    const server = new PulsarServer({ client, subscription });
    server.addHandler((setup.isPattern ? pattern : topics[0]) as string, handler, true, options);
    ifError(await new Promise((resolve) => server.listen(resolve)));
  } else {
    const source = await client.subscribe({
      topics,
      subscription,
      subscriptionType: "Shared",
      autoScaledReceiverQueueSizeEnabled: true,
      batchReceivePolicy: { maxNumMessages: maxMessages },
      ...consumer,
    });
    void (async () => {
      for (;;) {
        const messages = await source.batchReceive();
        if (messages.length > 0) await handler(messages);
        for (const message of messages) void source.acknowledge(message);
      }
    })();
  }
}

async function drain(setup: Required<Setup>): Promise<Result> {
  const { backlog, startsMs } = setup;
  const config = { maxUnackedMessagesPerConsumer: setup.maxUnacked };
  const broker = await EmbeddedBroker.start({ clock: remoteClock, config });
  const topics = Array.from({ length: setup.topics }, (_, index) => `visits${index}`);
  await publish(broker, topics, setup);
  const serviceUrl = setup.isDistant ? new Link(1e6, 1e6).routeTo(broker.serviceUrl) : broker.serviceUrl;

  const startMs = performance.now();
  const shares = startsMs.map(() => 0);
  const sizes: number[] = [];
  let started = 0;
  let finished = 0;
  for (const [instance, delayMs] of startsMs.entries()) {
    const handler: Handler = async ({ length }) => {
      if (started >= backlog / 4 && started < (3 * backlog) / 4) sizes.push(length);
      started += length;
      await sleep(setup.callMs);
      finished += length;
      shares[instance] = (shares[instance] ?? 0) + length;
    };
    const client = new PulsarClient({ serviceUrl, logger });
    void sleep(delayMs).then(() => start(client, topics, setup, handler));
  }

  let mostHeld = 0;
  while (finished < backlog) {
    await sleep(50);
    for (const worker of localWorkers()) mostHeld = Math.max(mostHeld, worker.pendingMessages());
  }
  const batchSize = Math.round(sizes.reduce((sum, size) => sum + size, 0) / Math.max(1, sizes.length));
  return { batchSize, seconds: Math.round((performance.now() - startMs) / 100) / 10, shares, mostHeld };
}

for (const row of process.argv.slice(2)) {
  resetNetwork(() => 0.5);
  Math.random = seededRandom(1);
  localWorkers().clear();
  const setup = { ...DEFAULTS, ...(JSON.parse(row) as Setup) };
  const print = async (): Promise<void> => console.log(JSON.stringify([row, await drain(setup)]));
  await runOnVirtualTime(print, () => {});
}
