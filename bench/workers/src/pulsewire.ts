import { PulsarClient, Schema } from "@pulsewire/client";
import { defineTopic, type TopicFamily } from "@pulsewire/protocol/topics";
import type { Job, Side } from "./side.ts";

const schema = Schema.json<Job>();
const subscription = "bench";

function familyOf(name: string): TopicFamily<Job, Job> {
  return defineTopic({ name, schema, topicPer: { of: (job) => job.tenant ?? "", subscription } });
}

export const pulsewire: Side = {
  async openQueue({ url, queue: topic, hasTenants }, batchingEnabled) {
    const client = new PulsarClient({ serviceUrl: url });
    const options = { batchingEnabled, blockIfQueueFull: true };
    const producer = await (hasTenants
      ? client.createProducer({ ...options, topic: familyOf(topic) })
      : client.createProducer({ ...options, topic, schema }));
    const deadLetters: number[] = [];
    await client.subscribe({
      topic: `${topic}-${subscription}-DLQ`,
      subscription: "count",
      messageListener: ({ data }) => void deadLetters.push((JSON.parse(data.toString("utf8")) as Job).id),
    });
    return {
      send: (jobs) => producer.sendMany(jobs.map((value) => ({ value }))),
      deadLetters: async () => deadLetters,
      close: () => client.close(),
    };
  },

  async startWorker({ url, queue: topic, hasTenants }, settings, handler) {
    const client = new PulsarClient({ serviceUrl: url });
    const options = { retry: { maxAttempts: 5 }, ...settings, handler };
    const worker = await (hasTenants
      ? client.createWorker({ ...options, topic: familyOf(topic) })
      : client.createWorker({ ...options, topic, subscription, schema }));
    // Without listeners, the worker prints the planned failures.
    for (const event of ["failed", "deadLetter"] as const) worker.on(event, () => {});
    return client;
  },
};
