import { writeFile } from "node:fs/promises";
import { PulsarAdmin } from "@pulsewire/admin";
import { parsePlan } from "./arguments.ts";
import { startBroker } from "./broker.ts";
import type { Case } from "./cases.ts";
import { measureMemory } from "./memory.ts";
import { baselinePeer, type Peer, preparePeer } from "./peers.ts";
import { startRelay } from "./relay.ts";
import { publishResults } from "./results.ts";
import { type Measurement, measureCase } from "./rounds.ts";
import { renderRates, renderTables } from "./summary.ts";

const plan = parsePlan(process.argv.slice(2));
const peers: Peer[] = [];
for (const name of plan.peers) {
  try {
    peers.push(await preparePeer(name));
  } catch (error) {
    if (name === "pulsewire") throw error;
    console.error(`skipping ${name}: ${String(error)}`);
  }
}
if (plan.baseline !== undefined) peers.push(baselinePeer(plan.baseline));
const broker = plan.serviceUrl === undefined ? await startBroker() : undefined;
const serviceUrl = plan.serviceUrl ?? broker?.serviceUrl ?? "";
const relay = plan.roundTripMs === undefined ? undefined : await startRelay(serviceUrl, plan.roundTripMs);
try {
  await using admin = new PulsarAdmin({ serviceUrl: broker?.adminUrl ?? plan.adminUrl });
  const target = { serviceUrl, relayUrl: relay?.serviceUrl, admin, brokerPid: broker?.pid };
  const results = new Map<Case, Measurement>();
  for (const each of plan.cases) {
    results.set(each, await measureCase(each, peers, target, plan));
    // Write after each case, so that an interrupted run keeps its results.
    const raw = Array.from(results, ([{ name }, { outcomes }]) => ({ name, clients: Object.fromEntries(outcomes) }));
    await writeFile(plan.json, `${JSON.stringify(raw, undefined, 2)}\n`);
  }
  const readme = new URL("../README.md", import.meta.url);
  const tables = relay ? renderRates(results) : renderTables(results, plan.section === "clients");
  if (results.size > 0) await publishResults(readme, plan.section, tables, plan.write);
  if (plan.withMemory) console.log(await measureMemory(serviceUrl));
} finally {
  relay?.close();
  await broker?.close();
}
