// Runs a fast producer and a slow consumer in one process and samples memory usage after GC.
import { PulsarClient } from "@pulsewire/client";

const [serviceUrl, topic, seconds] = process.argv.slice(2);
const client = new PulsarClient({ serviceUrl, memoryLimitBytes: 8 * 1024 * 1024 });
const consumer = await client.subscribe({ topic, subscription: "s", receiverQueueSize: 1000 });
const producer = await client.createProducer({ topic, blockIfQueueFull: true, sendTimeoutMs: 0 });
const payload = Buffer.alloc(1024, 7);
const end = performance.now() + Number(seconds) * 1000;
let sent = 0;
let received = 0;

const produce = async () => {
  while (performance.now() < end) {
    // Exceeds the memory limit, so sends hit backpressure.
    const sends = [];
    for (let i = 0; i < 10_000; i++) sends.push(producer.send({ value: payload }));
    await Promise.all(sends);
    sent += sends.length;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
};
const consume = async () => {
  while (performance.now() < end) {
    await consumer.acknowledge(await consumer.receive());
    received += 1;
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
};
const used = [];
const measure = async () => {
  while (performance.now() < end) {
    await new Promise((resolve) => setTimeout(resolve, (Number(seconds) * 1000) / 15));
    globalThis.gc();
    globalThis.gc();
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
    used.push({ heapUsed, arrayBuffers, rss });
  }
};
await Promise.all([produce(), consume(), measure()]);
await client.close();
process.send({ sent, received, used });
process.disconnect();
