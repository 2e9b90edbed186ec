// Measures how much the search for content that JSON would lose adds to the CPU time of a send.
import { parseArgs } from "node:util";
import { PulsarClient, Schema } from "@pulsewire/client";
import { formatJson, formatValue } from "@pulsewire/protocol/internal";
import { startBroker } from "./broker.ts";
import { median, publishResults, ratiosOf } from "./results.ts";
import { createSamples } from "./samples.ts";

const { values: flags } = parseArgs({ options: { write: { type: "boolean" } } });
const WARM_UP_ROUNDS = 20;
const ROUNDS = 201;
const IN_FLIGHT = 500;

const orders = createSamples().flatMap(({ order }) => order ?? []);
const VALUES: Record<string, readonly unknown[]> = {
  "three fields": orders.map(({ id, total, coupon }) => ({ id, total, coupon })),
  "an order": orders,
  "100 rows": orders
    .slice(0, IN_FLIGHT)
    .map((_, at) => ({ rows: orders.slice(at, at + 25).flatMap(({ items }) => items) })),
};

await using broker = await startBroker();
await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
let format = formatJson;
const schema: Schema<unknown> = { ...Schema.json(), encode: (value) => Buffer.from(format(value)) };
const producer = await client.createProducer({ topic: "non-persistent://public/default/content-check", schema });

async function cpuMicroseconds(values: readonly unknown[], given: typeof format): Promise<number> {
  format = given;
  const start = process.cpuUsage();
  for (let at = 0; at < values.length; at += IN_FLIGHT)
    await Promise.all(values.slice(at, at + IN_FLIGHT).map((value) => producer.send({ value })));
  const { user, system } = process.cpuUsage(start);
  return (user + system) / values.length;
}

const rows = ["| Value | Bytes | Send without the search, µs | Ratio with it |", "| --- | ---: | ---: | ---: |"];
for (const [name, values] of Object.entries(VALUES)) {
  const [withoutUs, withUs]: [number[], number[]] = [[], []];
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    const pair = [await cpuMicroseconds(values, formatJson), await cpuMicroseconds(values, formatValue)] as const;
    if (round < 0) continue;
    withoutUs.push(pair[0]);
    withUs.push(pair[1]);
  }
  const ratio = median(ratiosOf(withUs, withoutUs)).toFixed(2);
  rows.push(`| ${name} | ${formatJson(values[0]).length} | ${median(withoutUs).toFixed(1)} | ${ratio} |`);
}
await publishResults(new URL("../README.md", import.meta.url), "content-check", rows.join("\n"), flags.write);
