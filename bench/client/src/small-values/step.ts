// Reads a backlog and prints the cost. Runs through `--eval`, so it imports no other file of the benchmark.
import { getHeapSpaceStatistics } from "node:v8";
import { PulsarClient, Schema } from "@pulsewire/client";

export interface Step {
  readonly kind: "listener" | "worker";
  readonly serviceUrl: string;
  readonly topic: string;
  readonly messages: number;
  /** Keeps a worker's receiver queue from growing. */
  readonly receiverQueueSize?: number | undefined;
}

export interface Cost {
  readonly cpuUs: number;
  readonly rssMb: number;
  readonly youngMb: number;
}

const WARM_UP_MESSAGES = 100_000;
const MB = 1024 * 1024;
const { kind, serviceUrl, topic, messages, receiverQueueSize } = JSON.parse(process.argv[1] ?? "") as Step;
let handled = 0;
let warm: NodeJS.CpuUsage | undefined;

function handler(value: unknown): void {
  if (typeof value !== "object" || value === null) throw new Error("a message has no value");
  handled += 1;
  if (handled === WARM_UP_MESSAGES) warm = process.cpuUsage();
  if (handled < messages) return;
  const { user, system } = process.cpuUsage(warm);
  const young = getHeapSpaceStatistics().find((space) => space.space_name === "new_space");
  const cost: Cost = {
    cpuUs: (user + system) / (messages - WARM_UP_MESSAGES),
    rssMb: process.memoryUsage.rss() / MB,
    youngMb: (young?.space_size ?? 0) / MB,
  };
  console.log(JSON.stringify(cost));
  process.exit(0);
}

const client = new PulsarClient({ serviceUrl });
const options = {
  topic,
  schema: Schema.json(),
  subscription: `${kind}-${process.pid}`,
  subscriptionType: "Shared",
  subscriptionInitialPosition: "Earliest",
} as const;
if (kind === "worker")
  await client.createWorker({ ...options, concurrency: 8, consumer: { receiverQueueSize }, handler });
else {
  await client.subscribe({
    ...options,
    messageListener: (message, consumer) => {
      handler(message.value);
      void consumer.acknowledge(message);
    },
  });
}
