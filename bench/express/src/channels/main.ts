// Each user gets only their own changes from one topic: through channels, and through socket.io rooms.
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { parsePositive } from "@pulsewire/bench-client/argument-values";
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { ask, type Child, end, start } from "../child.ts";
import { orderOf, orders } from "./orders.ts";
import { Pages, type Way } from "./pages.ts";
import type { Sample } from "./server.ts";

interface Cost {
  readonly microseconds: number;
  readonly kibibytes: number;
  /** How often the broker sent the changes that the pages missed during a restart. */
  readonly reads: number;
  readonly resumeSeconds: number;
}

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "5" },
    users: { type: "string", default: "2000,19900" },
    changes: { type: "string", default: "40000" },
  },
});
const rounds = parsePositive("rounds", values.rounds);
const changes = parsePositive("changes", values.changes);

async function measure(way: Way, users: number): Promise<Cost> {
  await using broker = await EmbeddedBroker.start();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  // Keeps the topic's messages, like a retention policy.
  await (await client.subscribe({ topic: orders, subscription: "retention" })).close();
  const producer = await client.createProducer({ topic: orders });
  const pages = new Pages(way);
  let sent = 0;
  const delivered = async (): Promise<void> => {
    while (pages.received < sent) await setTimeout(1);
  };
  const publish = async (count: number, isDelivered: boolean): Promise<void> => {
    for (const total = sent + count; sent < total;) {
      await Promise.all(Array.from({ length: 10 }, () => producer.send({ value: orderOf(++sent, users) })));
      if (isDelivered) await delivered();
    }
  };

  const startServer = (): Promise<Child> =>
    start("channels/server.ts", [way, broker.serviceUrl, String(users)], ["--expose-gc"]);

  const server = await startServer();
  const empty = await ask<Sample>(server, "sample");
  await pages.connect(server.url, users, 50);
  await publish(changes / 4, true);
  const warm = await ask<Sample>(server, "sample");
  await publish(changes, true);
  const last = await ask<Sample>(server, "sample");
  await end(server);
  const microseconds = (last.microsecondsBefore - warm.microsecondsAfter) / changes;
  const cost = { microseconds, kibibytes: (last.bytes - empty.bytes) / users / 1024 };
  if (way === "rooms") return { ...cost, reads: 0, resumeSeconds: 0 };

  const missed = changes / 4;
  await publish(missed, false);
  const next = await startServer();
  const startedAt = performance.now();
  await pages.connect(next.url, users, 4000);
  await delivered();
  const resumeSeconds = (performance.now() - startedAt) / 1000;
  const { reads } = await ask<Sample>(next, "sample");
  await end(next);
  if (pages.received !== sent) throw new Error(`the pages got ${pages.received} of ${sent} changes`);
  return { ...cost, reads: reads / missed, resumeSeconds };
}

console.log(
  "| Users | CPU µs per change | Rooms | Ratio | KiB per user | Rooms | Ratio | Resumed in, s | Messages read per missed one |",
);
console.log(`|${" ---: |".repeat(9)}`);
for (const users of values.users.split(",").map((text) => parsePositive("users", text))) {
  const results: (readonly [Cost, Cost])[] = [];
  while (results.length < rounds) results.push([await measure("channels", users), await measure("rooms", users)]);
  const of = (side: 0 | 1, name: keyof Cost): number[] => results.map((round) => round[side][name]);
  const cell = (side: 0 | 1, name: keyof Cost): string => median(of(side, name)).toFixed(1);
  const cells = (["microseconds", "kibibytes"] as const).flatMap((name) => [
    cell(0, name),
    cell(1, name),
    withSpread(ratiosOf(of(0, name), of(1, name)), 2),
  ]);
  console.log(`| ${[users, ...cells, cell(0, "resumeSeconds"), cell(0, "reads")].join(" | ")} |`);
}
