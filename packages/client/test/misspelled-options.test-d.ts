// Checked by the compiler: each error must be on the misspelled option's line, not on the schema's.
import { defineTopic } from "@pulsewire/protocol/topics";
import { type PulsarClient, Schema } from "../src/index.ts";

declare const client: PulsarClient;
const schema = Schema.string;

void client.subscribe({
  topic: "t",
  // @ts-expect-error the Java client's name for `subscription`
  subscriptionName: "s",
  schema,
});

void client.createWorker({
  topic: defineTopic({ name: "t", schema }),
  // @ts-expect-error `subscription`
  subscriptionName: "s",
  handler: (text) => text.trim(),
});

void client.createProducer({
  // @ts-expect-error `topic`
  topicName: "t",
  schema,
});

void client.createReader({
  // @ts-expect-error `topic`
  topicName: "t",
  schema,
});

void client.createTableView({
  // @ts-expect-error `topic`
  topicName: "t",
  schema,
});
