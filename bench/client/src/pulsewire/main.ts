import type * as Pulsewire from "@pulsewire/client";
import { schemaOf, toValue } from "../formats.ts";
import { type Driver, runJob } from "../node-jobs.ts";
import { readSamples } from "../samples.ts";
import { serveJobs } from "../serve-jobs.ts";

// The argument is the entry point of another checkout's client.
const { PulsarClient, Schema } = (await import(process.argv[2] ?? "@pulsewire/client")) as typeof Pulsewire;

await serveJobs(async (job) => {
  const { subscription, ordering } = job;
  // Loaded on demand, so that Zod adds nothing to the memory of the other cases.
  const target = job.definition
    ? { topic: (await import("../order-topic.ts")).defineOrders(job.topic, job.definition === "keyed", job.keyGroups) }
    : { topic: job.topic, schema: schemaOf(job.format, Schema) };
  await using client = new PulsarClient({ serviceUrl: job.serviceUrl });
  const open = async () => {
    const samples = readSamples(job.samplesFile);
    const values = samples.map((sample) => toValue(sample, job.format));
    const producer = await client.createProducer({
      ...target,
      batchingEnabled: job.batched,
      batchingType: job.definition === "mixed" ? "Default" : undefined,
      compressionType: job.compression,
      maxPendingMessages: Math.max(job.openSends, 1000),
      blockIfQueueFull: true,
    });
    const messageAt = (index: number): Pulsewire.ProducerMessage<unknown> => {
      const at = index % samples.length;
      return { key: samples[at]?.key, properties: samples[at]?.properties, value: values[at] };
    };
    return { producer, messageAt };
  };
  const driver: Driver = {
    async createProducer() {
      const { producer, messageAt } = await open();
      return (index) => producer.send(messageAt(index));
    },
    async createListProducer(size) {
      const { producer, messageAt } = await open();
      const offsets = Array.from({ length: size }, (_, offset) => offset);
      return (first) => producer.sendMany(offsets.map((offset) => messageAt(first + offset)));
    },
    listen: (onValue) =>
      job.kind === "work"
        ? client.createWorker({ ...target, subscription, ordering, concurrency: 100, handler: onValue })
        : client.subscribe({
            ...target,
            subscription,
            subscriptionType: ordering && "Key_Shared",
            subscriptionInitialPosition: "Earliest",
            messageListener: (message, consumer) => {
              onValue(message.value);
              void consumer.acknowledge(message);
            },
          }),
  };
  return await runJob(driver, job);
});
