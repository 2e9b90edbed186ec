import { setTimeout as sleep } from "node:timers/promises";
import type * as Pulsewire from "@pulsewire/client";
import { schemaOf, toValue } from "../formats.ts";
import { type Driver, runJob } from "../node-jobs.ts";
import { readSamples } from "../samples.ts";
import { serveJobs } from "../serve-jobs.ts";

// The arguments are another checkout's entry points.
const [clientEntry = "@pulsewire/client", topicsEntry = "@pulsewire/protocol/topics"] = process.argv.slice(2);
const { PulsarClient, Schema } = (await import(clientEntry)) as typeof Pulsewire;

await serveJobs(async (job) => {
  const { subscription, ordering, consumer: tuning = {}, concurrency = 100, handlerMs } = job;
  // Loaded on demand, so that Zod adds nothing to the memory of the other cases.
  const target = job.definition
    ? { topic: (await import("../order-topic.ts")).defineOrders(await import(topicsEntry), job) }
    : { topic: job.topic, schema: schemaOf(job.format, Schema) };
  await using client = new PulsarClient({ serviceUrl: job.serviceUrl });
  const open = async () => {
    const samples = readSamples(job.samplesFile);
    const values = samples.map((sample) => toValue(sample, job.format));
    const producer = await client.createProducer({
      ...target,
      batchingEnabled: job.batched,
      batchingType: job.keyBasedBatching || job.defaultBatching || job.definition === "keyed" ? undefined : "MixedKeys",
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
    listen(onValue) {
      if (job.kind === "work") {
        const handler = handlerMs === undefined ? onValue : (value: unknown) => sleep(handlerMs, value).then(onValue);
        return client.createWorker({ ...target, consumer: tuning, subscription, ordering, concurrency, handler });
      }
      return client.subscribe({
        ...target,
        subscription,
        subscriptionType: ordering && (ordering === "key" ? "Key_Shared" : "Failover"),
        subscriptionInitialPosition: "Earliest",
        messageListener: job.awaitsAcks
          ? async (message, consumer) => {
              if (message.properties["traceId"] === undefined) throw new Error("a message has no traceId");
              onValue(message.value);
              await consumer.acknowledge(message);
            }
          : (message, consumer) => {
              onValue(message.value);
              void consumer.acknowledge(message);
            },
      });
    },
  };
  return await runJob(driver, job);
});
