import type {
  Consumer,
  ConsumerOptions,
  MultiTopicsConsumer,
  PulsarClient,
  Reader,
  ReaderOptions,
  Schema,
  SeekArgument,
} from "../../src/index.ts";

declare const client: PulsarClient;
declare const text: Schema<string>;

const subscription = "s";

export const consumers: readonly ConsumerOptions[] = [
  { topic: "t", subscription },
  { topics: ["a", "b"] as const, subscription },
  { topicsPattern: "t-.*", subscription },
  { topicsPattern: /t-.*/, regexSubscriptionMode: "AllTopics", patternAutoDiscoveryPeriodMs: 1000, subscription },
  // @ts-expect-error topic, topics or topicsPattern is required
  { subscription },
  // @ts-expect-error topic and topics are mutually exclusive
  { topic: "t", topics: ["a"], subscription },
  // @ts-expect-error topic and topicsPattern are mutually exclusive
  { topic: "t", topicsPattern: "t", subscription },
  // @ts-expect-error topics and topicsPattern are mutually exclusive
  { topics: ["t"], topicsPattern: "t", subscription },
  // @ts-expect-error topics must be an array
  { topics: "t", subscription },
  // @ts-expect-error requires topicsPattern
  { topic: "t", regexSubscriptionMode: "AllTopics", subscription },
  // @ts-expect-error requires topicsPattern
  { topics: ["t"], patternAutoDiscoveryPeriodMs: 1000, subscription },
  // @ts-expect-error unknown mode
  { topicsPattern: "t", regexSubscriptionMode: "Persistent", subscription },
  // @ts-expect-error subscription is required
  { topics: ["t"] },
];

export const readers: readonly ReaderOptions[] = [
  { topic: "t", startMessageId: "earliest" },
  { topics: ["a", "b"], startMessageId: (topic) => (topic.endsWith("0") ? "earliest" : "latest") },
  { topics: ["a"], startTimestamp: 1 },
  // @ts-expect-error topic or topics is required
  { startMessageId: "earliest" },
  // @ts-expect-error topic and topics are mutually exclusive
  { topic: "t", topics: ["a"], startMessageId: "earliest" },
  // @ts-expect-error unknown position
  { topic: "t", startMessageId: "first" },
  // @ts-expect-error the function must be synchronous
  { topic: "t", startMessageId: async () => "latest" },
];

export async function resultsHaveTheTypeOfTheSchema(): Promise<void> {
  const single: Consumer<string> = await client.subscribe({ topic: "t", subscription, schema: text });
  // @ts-expect-error a single-topic consumer cannot add topics
  await single.addTopic("u");
  const several: MultiTopicsConsumer<string> = await client.subscribe({ topics: ["t"], subscription, schema: text });
  await several.addTopic("u");
  const one: Consumer<string> = await client.subscribe({ topicsPattern: /t/, subscription, schema: text });
  // @ts-expect-error a pattern consumer cannot add topics
  await one.addTopic("u");
  const bytes: Consumer<Uint8Array> = await client.subscribe({ topic: "t", subscription });
  const either: Consumer<Uint8Array> = await client.subscribe(consumers[0] as ConsumerOptions);
  const reader: Reader<string> = await client.createReader({ topics: ["t"], startMessageId: "latest", schema: text });
  const seek: SeekArgument = (topic) => (topic === "t" ? { timestamp: 1 } : undefined);
  await Promise.all([bytes.seek(seek), either.seek(seek), reader.seek(seek)]);
  // @ts-expect-error invalid seek target
  await reader.seek(() => "first");
}
