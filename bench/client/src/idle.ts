// Counts the requests that the check for closed topics costs a client with many partitions.
import { setTimeout as sleep } from "node:timers/promises";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";

const PARTITIONS = 1000;
const SECONDS = 60;
const COMMANDS = ["LOOKUP", "SUBSCRIBE", "GET_LAST_MESSAGE_ID", "CLOSE_CONSUMER"] as const;

/** Each partition stores one message, which only a busy consumer receives. */
async function measure(kind: "idle" | "busy"): Promise<void> {
  const config = { allowAutoTopicCreationType: "partitioned", defaultNumPartitions: PARTITIONS } as const;
  await using broker = await EmbeddedBroker.start({ config });
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const events = { topic: "events", schema: Schema.string };
  await (await client.subscribe({ ...events, subscription: "retention" })).close();
  const producer = await client.createProducer({ ...events, batchingEnabled: false });
  for (let sent = 0; sent < PARTITIONS; sent++) await producer.send({ value: "stored" });
  await client.subscribe({
    ...events,
    subscription: kind,
    subscriptionInitialPosition: kind === "busy" ? "Earliest" : "Latest",
    messageListener: (message, consumer) => consumer.acknowledge(message),
  });
  // The first check follows the subscribe by this much.
  await sleep(5000);
  const counters = COMMANDS.map((type) => broker.faults.incoming(type, { times: Number.POSITIVE_INFINITY }).delay(1));
  await sleep(SECONDS * 1000);
  const requests = counters.reduce((sum, { hits }) => sum + hits, 0);
  console.log(`${PARTITIONS} ${kind} partitions: ${(requests / SECONDS).toFixed(1)} requests a second`);
}

await measure("idle");
await measure("busy");
