import { writeFile } from "node:fs/promises";
import { cpus } from "node:os";
import { parsePlan } from "./arguments.ts";
import { startBroker } from "./broker.ts";
import { measureMemory } from "./memory.ts";
import { type Peer, preparePeer } from "./peers.ts";
import { measureCase } from "./rounds.ts";
import { renderCase, type Summary } from "./summary.ts";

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
const broker = plan.serviceUrl === undefined ? await startBroker() : undefined;
try {
  const serviceUrl = plan.serviceUrl ?? broker?.serviceUrl ?? "";
  const cases: { readonly name: string; readonly clients: readonly Summary[] }[] = [];
  const machine = { node: process.version, cpu: cpus()[0]?.model, cores: cpus().length };
  for (const each of plan.cases) {
    const clients = await measureCase(each, peers, serviceUrl, plan);
    console.log(renderCase(each, clients));
    cases.push({ name: each.name, clients });
    // Write after each case, so that an interrupted run keeps its results.
    const results = { measuredAt: new Date(), machine, rounds: plan.rounds, seconds: plan.seconds, cases };
    await writeFile(plan.json, `${JSON.stringify(results, undefined, 2)}\n`);
  }
  if (plan.cases.length > 0) console.error(`results written to ${plan.json}`);
  if (plan.withMemory) console.log(await measureMemory(serviceUrl));
} finally {
  await broker?.close();
}
