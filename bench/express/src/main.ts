import { startBroker } from "@pulsewire/bench-client/broker";
import { publishResults } from "@pulsewire/bench-client/results";
import { WarmUp } from "@pulsewire/bench-client/warm-up";
import { parsePlan } from "./arguments.ts";
import { type Child, end, start } from "./child.ts";
import { measure, render } from "./measure.ts";
import type { Route } from "./routes.ts";
import type { Table } from "./tables.ts";

/** V8's memory reducer slows a process down after it has waited for its turn. */
const NODE_FLAGS = ["--no-memory-reducer"];

const plan = parsePlan(process.argv.slice(2));

async function measureTable({ pairs }: Table, serviceUrl: string, jvmPid?: number): Promise<string[]> {
  const warmUp = new WarmUp(plan.warmUpSeconds);
  const servers = new Map<Route, Child>();
  try {
    for (const route of pairs.flat())
      servers.set(route, await start("server-process.ts", [route, serviceUrl], NODE_FLAGS));
    return [...render(pairs, await measure(servers, plan, warmUp, jvmPid)), ...warmUp.notes()];
  } finally {
    for (const server of servers.values()) await end(server);
  }
}

async function measureWithBroker(table: Table): Promise<string[]> {
  if (table.broker === "Apache Pulsar") {
    await using pulsar = await startBroker();
    return await measureTable(table, pulsar.serviceUrl, pulsar.pid);
  }
  const broker = await start("broker-process.ts", [], NODE_FLAGS);
  try {
    return await measureTable(table, broker.url);
  } finally {
    await end(broker);
  }
}

for (const table of plan.tables) {
  const lines = await measureWithBroker(table);
  await publishResults(new URL("../README.md", import.meta.url), table.name, lines.join("\n"), plan.write);
}
