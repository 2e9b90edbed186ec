// Times `pulsewire status` on a namespace in which every topic has a backlog.
import { execFile } from "node:child_process";
import { parseArgs, promisify } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { startStandalone } from "@pulsewire/apache-pulsar";
import { median } from "@pulsewire/bench-client/results";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { BIN, timeMs } from "./timing.ts";

const ROUNDS = 5;
const GOAL_MS = 5000;

const { values } = parseArgs({ options: { topics: { type: "string", default: "1000" } } });
const count = Number(values.topics);

console.log("| Broker | First run, s | Median, s |\n| --- | ---: | ---: |");
{
  await using broker = await EmbeddedBroker.start();
  await measure("embedded", broker.serviceUrl, broker.webServiceUrl);
}
{
  await using pulsar = await startStandalone({ heapMb: 2048 });
  await measure("Apache Pulsar", pulsar.serviceUrl, pulsar.adminUrl);
}

async function measure(name: string, serviceUrl: string, adminUrl: string): Promise<void> {
  await using admin = new PulsarAdmin({ serviceUrl: adminUrl });
  await using client = new PulsarClient({ serviceUrl });
  const indexes = Array.from({ length: count }).keys();
  const fill = async (): Promise<void> => {
    for (const index of indexes) {
      const topic = `orders-${index}`;
      if (index % 10 === 0) await admin.topics.createPartitionedTopic(topic, 4);
      else await admin.topics.createNonPartitionedTopic(topic);
      await admin.topics.createSubscription(topic, "audit", "earliest");
      await client.subscribe({ topic, subscription: "billing", subscriptionType: "Shared" });
      await using producer = await client.createProducer({ topic, schema: Schema.string, batchingEnabled: false });
      await Promise.all(["a", "b", "c", "d"].map((value) => producer.send({ value })));
    }
  };
  await Promise.all(Array.from({ length: 8 }, fill));

  const args = [BIN, "status", "--admin-url", adminUrl];
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round++) times.push(await timeMs([...args, "--no-json"]));
  const { stdout } = await promisify(execFile)(process.execPath, args, { env: {}, maxBuffer: 2 ** 30 });
  const rows = stdout.split("\n").length - 1;
  if (rows !== 2 * count) throw new Error(`status printed ${rows} of ${2 * count} subscriptions`);
  console.log(`| ${name} | ${[times[0] ?? 0, median(times)].map((ms) => (ms / 1000).toFixed(1)).join(" | ")} |`);
  if (median(times) > GOAL_MS) process.exitCode = 1;
}
