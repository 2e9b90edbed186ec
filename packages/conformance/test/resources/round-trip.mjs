// A typical user program: produces, consumes and reads in many ways, then closes the client. It must exit on its own
// without warnings.
import { PulsarClient } from "@pulsewire/client";

const [serviceUrl, topic, partitioned] = process.argv.slice(2);
const client = new PulsarClient({ serviceUrl });
const bytes = (index) => Buffer.from(String(index));

// Exclusive, pattern, reader
const consumer = await client.subscribe({ topic, subscription: "s" });
const pattern = await client.subscribe({ topicsPattern: `${topic}.*`, subscription: "all" });
const reader = await client.createReader({ topics: [topic], startMessageId: "earliest" });
const producer = await client.createProducer({ topic });
const sends = Array.from({ length: 1000 }, (_, index) => producer.send({ value: bytes(index) }));
for (let received = 0; received < 1000; received += 1) await consumer.acknowledge(await consumer.receive());
await Promise.all(sends);
while (await reader.hasMessageAvailable()) await reader.readNext();
if (!pattern.topics.has(topic)) throw new Error("the pattern did not find the topic");
await consumer.seek({ timestamp: 0 });
await consumer.receive();

// Partitions, Key_Shared with a listener, dead letters
let listenerCalls = 0;
let onAllReceived = () => {};
const allReceived = new Promise((resolve) => {
  onAllReceived = resolve;
});
await client.subscribe({
  topic: partitioned,
  subscription: "listener",
  subscriptionType: "Key_Shared",
  listenerConcurrency: 4,
  ackTimeoutMs: 1000,
  messageListener: async (message, self) => {
    await self.acknowledge(message);
    listenerCalls += 1;
    if (listenerCalls === 100) onAllReceived();
  },
});
const shared = await client.subscribe({
  topic: partitioned,
  subscription: "shared",
  subscriptionType: "Shared",
  negativeAckRedeliveryDelayMs: 100,
  retryEnable: true,
  deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "dead" },
});
const keyed = await client.createProducer({ topic: partitioned, batchingType: "KeyBased", compressionType: "LZ4" });
await Promise.all(Array.from({ length: 100 }, (_, index) => keyed.send({ value: bytes(index), key: `k${index % 7}` })));
await allReceived;
const batch = await shared.batchReceive();
shared.negativeAcknowledge(batch.slice(0, 1));
await shared.reconsumeLater(batch.slice(1, 2), 0);
await shared.acknowledge(batch.slice(2));
await shared.receive();

await client.close();
const closedAt = performance.now();
const closed = process.getActiveResourcesInfo();
process.on("exit", () => {
  const ended = process.getActiveResourcesInfo();
  process.stdout.write(JSON.stringify({ closed, ended, exitMs: performance.now() - closedAt }));
});
