// Users have messages stored in their retry and dead letter topics, so the default names must never change.
import { EmbeddedBroker } from "@pulsewire/broker";
import { type ConsumerOptions, PulsarClient } from "@pulsewire/client";
import { PulsarServer } from "@pulsewire/nestjs";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { expect, it, onTestFinished, vi } from "vitest";

type Selection = { readonly topic: string } | { readonly topics: string[] } | { readonly topicsPattern: string };

const logger = { debug() {}, info() {}, warn() {}, error() {} };
const shared = { subscription: "s", subscriptionType: "Shared" } as const;
const failing = { ...shared, negativeAckRedeliveryDelayMs: 1, deadLetterPolicy: { maxRedeliverCount: 1 } } as const;
const retry = { maxAttempts: 2, minDelayMs: 1, maxDelayMs: 1 };

function fail(): never {
  throw new Error("rejected");
}

/** Each starts consuming with the subscription `s`, and fails every message. */
const CONSUMERS = {
  consumer: (client, selection) =>
    client.subscribe({
      ...failing,
      ...selection,
      messageListener: (message, consumer) => consumer.negativeAcknowledge(message),
    } as ConsumerOptions),
  retryEnable: (client, selection) =>
    client.subscribe({
      ...failing,
      ...selection,
      retryEnable: true,
      messageListener: (message, consumer) => consumer.reconsumeLater(message, 0),
    } as ConsumerOptions),
  worker: (client, selection) => client.createWorker({ ...shared, ...selection, retry, handler: fail }),
  NestJS: async (client, selection) => {
    const server = new PulsarServer({ client, subscription: "s", retry: { ...retry, mode: "retryTopic" } });
    onTestFinished(() => server.close());
    server.addHandler("topic" in selection ? selection.topic : "", fail, true);
    await new Promise((resolve) => server.listen(resolve));
  },
  gateway: async (_, selection, { webServiceUrl }) => {
    const client = new PulsarWebSocketClient({ serviceUrl: webServiceUrl, logger });
    onTestFinished(() => client.close());
    const consumer = await client.subscribe({ ...failing, ...selection });
    void (async () => {
      for await (const message of consumer) consumer.negativeAcknowledge(message);
    })();
  },
} satisfies Record<string, (client: PulsarClient, selection: Selection, broker: EmbeddedBroker) => Promise<unknown>>;

const LIVE = "non-persistent://public/default/t";

// `p` has two partitions. The third column is the topic that gets the message.
it.each<[keyof typeof CONSUMERS, Selection, string, string[]]>([
  ["consumer", { topic: "t" }, "t", ["t-s-DLQ"]],
  ["consumer", { topic: "p" }, "p-partition-1", ["p-partition-1-s-DLQ"]],
  ["consumer", { topic: "p-partition-1" }, "p-partition-1", ["p-partition-1-s-DLQ"]],
  ["consumer", { topic: "t-partition-01" }, "t-partition-01", ["t-partition-01-s-DLQ"]],
  ["consumer", { topics: ["t", "p"] }, "p-partition-1", ["p-partition-1-s-DLQ"]],
  ["consumer", { topicsPattern: "p" }, "p-partition-1", ["p-partition-1-s-DLQ"]],
  ["retryEnable", { topic: "public/default/t" }, "t", ["t-s-DLQ", "t-s-RETRY"]],
  ["retryEnable", { topic: "p" }, "p-partition-1", ["p-s-DLQ", "p-s-RETRY"]],
  ["retryEnable", { topic: "p-partition-1" }, "p-partition-1", ["p-s-DLQ", "p-s-RETRY"]],
  ["retryEnable", { topic: "t-partition-01" }, "t-partition-01", ["t-partition-01-s-DLQ", "t-partition-01-s-RETRY"]],
  ["retryEnable", { topics: ["t", "p"] }, "p-partition-1", ["t-s-DLQ", "t-s-RETRY"]],
  ["worker", { topic: "t" }, "t", ["t-s-DLQ", "t-s-RETRY"]],
  ["worker", { topic: "p-partition-1" }, "p-partition-1", ["p-s-DLQ", "p-s-RETRY"]],
  ["worker", { topic: "t-partition-01" }, "t-partition-01", ["t-partition-01-s-RETRY", "t-s-DLQ"]],
  [
    "worker",
    { topic: "t-partition-2147483648" },
    "t-partition-2147483648",
    ["t-partition-2147483648-s-RETRY", "t-s-DLQ"],
  ],
  ["worker", { topic: "t-partition-1-x" }, "t-partition-1-x", ["t-partition-1-x-s-DLQ", "t-partition-1-x-s-RETRY"]],
  ["worker", { topic: LIVE }, LIVE, ["t-s-DLQ"]],
  ["worker", { topics: ["t", "p"] }, "p-partition-1", ["t-s-DLQ"]],
  ["worker", { topicsPattern: "p" }, "p-partition-1", ["s-DLQ"]],
  ["NestJS", { topic: "p" }, "p-partition-1", ["p-s-DLQ", "p-s-RETRY"]],
  ["NestJS", { topic: "p-partition-1" }, "p-partition-1", ["p-s-DLQ", "p-s-RETRY"]],
  ["NestJS", { topic: "t-partition-01" }, "t-partition-01", ["t-partition-01-s-RETRY", "t-s-DLQ"]],
  ["gateway", { topic: "t" }, "t", ["t-s-DLQ"]],
  ["gateway", { topic: "p" }, "p-partition-1", ["p-partition-1-s-DLQ"]],
  ["gateway", { topics: ["t", "p"] }, "p-partition-1", ["p-partition-1-s-DLQ"]],
  ["gateway", { topicsPattern: "public/default/p" }, "p-partition-1", ["p-partition-1-s-DLQ"]],
])("keeps the retry and dead letter topics of %s with %j", async (kind, selection, topic, expected) => {
  const broker = await EmbeddedBroker.start();
  onTestFinished(() => broker.close());
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger });
  onTestFinished(() => client.close());
  broker.createPartitionedTopic("p", 2);
  await CONSUMERS[kind](client, selection, broker);
  await (await client.createProducer({ topic })).send({ value: Buffer.from("1") });
  const derived = (): string[] => broker.topics.list().filter((name) => /-(?:DLQ|RETRY)$/.test(name));
  const names = expected.map((name) => `persistent://public/default/${name}`);
  await vi.waitFor(() => expect(derived().sort()).toEqual(names), { timeout: 10_000, interval: 10 });
});
