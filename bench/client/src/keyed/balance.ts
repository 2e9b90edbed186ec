// Measures how evenly the broker spreads key groups over the instances of a Key_Shared subscription.
import { parseArgs } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient, Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { startBroker } from "../broker.ts";
import { publishResults, withSpread } from "../results.ts";

const { values: flags } = parseArgs({
  options: { rounds: { type: "string", default: "11" }, write: { type: "boolean" } },
});
const KEYS = Array.from({ length: 5000 }, (_, index) => ({ value: `customer-${index}` }));
const GROUPS = [16, 32, 64, 256, undefined];
const broker = await startBroker();
const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });

/** Returns the busiest instance's load, as a multiple of an even share, for each number of groups. */
async function measure(instances: number, partitions: number): Promise<number[]> {
  const name = `bench-balance-${Date.now()}`;
  if (partitions > 0) await admin.topics.createPartitionedTopic(name, partitions);
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const counts = Array.from({ length: instances }, () => 0);
  let onReceivedAll = (): void => {};
  for (const instance of counts.keys()) {
    await client.subscribe({
      topic: name,
      subscription: "bench",
      subscriptionType: "Key_Shared",
      messageListener: (message, consumer) => {
        counts[instance] = (counts[instance] ?? 0) + 1;
        void consumer.acknowledge(message);
        if (counts.reduce((sum, count) => sum + count) === KEYS.length) onReceivedAll();
      },
    });
  }
  const loads: number[] = [];
  for (const keyGroups of GROUPS) {
    const topic = defineTopic({ name, schema: Schema.string, key: (value) => value, keyGroups });
    await using producer = await client.createProducer({ topic });
    counts.fill(0);
    const received = new Promise<void>((resolve) => {
      onReceivedAll = resolve;
    });
    await Promise.all([received, producer.sendMany(KEYS)]);
    loads.push((Math.max(...counts) * instances) / KEYS.length);
  }
  return loads;
}

try {
  const rows = [
    `| Instances | Partitions | ${GROUPS.map((groups) => `${groups ?? "No"} groups`).join(" | ")} |`,
    `| ---: | ---: |${" ---: |".repeat(GROUPS.length)}`,
  ];
  for (const instances of [2, 4, 10]) {
    for (const partitions of [0, 4]) {
      const rounds: number[][] = [];
      while (rounds.length < Number(flags.rounds)) rounds.push(await measure(instances, partitions));
      const cells = GROUPS.map((_, column) =>
        withSpread(
          rounds.map((loads) => loads[column] ?? Number.NaN),
          2,
        ),
      );
      rows.push(`| ${instances} | ${partitions || "none"} | ${cells.join(" | ")} |`);
    }
  }
  await publishResults(new URL("../../README.md", import.meta.url), "key-balance", rows.join("\n"), flags.write);
} finally {
  await admin.close();
  await broker.close();
}
