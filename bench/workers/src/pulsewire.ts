import { PulsarClient, Schema } from "@pulsewire/client";
import type { Job, Side } from "./side.ts";

const schema = Schema.json<Job>();
const subscription = "bench";

export const pulsewire: Side = {
  async openQueue({ url, queue: topic }, batchingEnabled) {
    const client = new PulsarClient({ serviceUrl: url });
    const producer = await client.createProducer({ topic, schema, batchingEnabled, blockIfQueueFull: true });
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

  async startWorker({ url, queue: topic }, settings, handler) {
    const client = new PulsarClient({ serviceUrl: url });
    const retry = { maxAttempts: 5 };
    const worker = await client.createWorker({ topic, subscription, schema, retry, ...settings, handler });
    // Without listeners, the worker prints the planned failures.
    for (const event of ["failed", "deadLetter"] as const) worker.on(event, () => {});
    return client;
  },
};
