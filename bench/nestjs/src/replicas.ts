// Compares replicas that share a reply topic with replicas that have one each, as they would in a pool.
import type { ChildProcess } from "node:child_process";
import { startBroker } from "@pulsewire/bench-client/broker";
import { cpuSecondsOf } from "@pulsewire/bench-client/measured";
import { publishResults, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { PulsarClient } from "@pulsewire/client";
import { end, nextMessage, startProcess, startService } from "./processes.ts";
import type { ReplicaRound } from "./replica-process.ts";

const REPLICA_COUNTS = [2, 20];
const REQUESTS = 10_000;
const IN_FLIGHT = 100;
const WARM_UP_ROUNDS = 3;
const ROUNDS = 5;
const LAYOUTS = ["one each", "shared"] as const;

interface Outcome {
  readonly perSecond: number;
  readonly p50Ms: number;
  /** CPU microseconds for each request, in all replicas together. */
  readonly replicaCpu: number;
  readonly brokerCpu: number;
}

const broker = await startBroker();
const client = new PulsarClient({ serviceUrl: broker.serviceUrl });

async function measure(replicas: readonly ChildProcess[], replyTopics: readonly string[]): Promise<Outcome> {
  const cpuOfReplicas = (): number => replicas.reduce((sum, { pid }) => sum + cpuSecondsOf(pid), 0);
  const [replicasBefore, brokerBefore, startedAtMs] = [cpuOfReplicas(), cpuSecondsOf(broker.pid), performance.now()];
  const results = replicas.map((replica, index) => {
    const share = { requests: REQUESTS / replicas.length, inFlight: IN_FLIGHT / replicas.length };
    replica.send({ topic: "bench-requests", replyTopic: replyTopics[index] ?? "", ...share } satisfies ReplicaRound);
    return nextMessage<number[]>(replica);
  });
  const latencies = (await Promise.all(results)).flat().sort((a, b) => a - b);
  return {
    perSecond: (REQUESTS / (performance.now() - startedAtMs)) * 1000,
    p50Ms: latencies[REQUESTS / 2] ?? 0,
    replicaCpu: ((cpuOfReplicas() - replicasBefore) / REQUESTS) * 1e6,
    brokerCpu: ((cpuSecondsOf(broker.pid) - brokerBefore) / REQUESTS) * 1e6,
  };
}

async function rowsOf(count: number): Promise<string[]> {
  const replicas: ChildProcess[] = [];
  try {
    while (replicas.length < count) replicas.push((await startProcess("replica-process.ts", broker.serviceUrl)).child);
    const layouts = LAYOUTS.map((name) => ({
      name,
      topics: replicas.map((_, index) => `replies-${count}-${name === "shared" ? name : index}`),
      outcomes: [] as Outcome[],
    }));
    // An operator would have created the durable subscription.
    for (const topic of new Set(layouts.flatMap(({ topics }) => topics))) {
      await (await client.subscribe({ topic, subscription: "caller" })).close();
    }
    for (let round = 1 - WARM_UP_ROUNDS; round <= ROUNDS; round++) {
      for (const { name, topics, outcomes } of round % 2 === 0 ? layouts : [...layouts].reverse()) {
        const outcome = await measure(replicas, topics);
        if (round > 0) outcomes.push(outcome);
        console.error(`${count} replicas, round ${round}, ${name}: ${outcome.perSecond.toFixed(0)} requests/s`);
      }
    }
    const ratesOf = (outcomes: readonly Outcome[]): number[] => outcomes.map(({ perSecond }) => perSecond);
    return layouts.map(({ name, outcomes }) => {
      const cell = (read: (outcome: Outcome) => number, digits: number): string =>
        withSpread(outcomes.map(read), digits);
      const cells = [
        cell(({ perSecond }) => perSecond / 1000, 1),
        name === "shared" ? withSpread(ratiosOf(ratesOf(outcomes), ratesOf(layouts[0]?.outcomes ?? [])), 2) : "1",
        cell(({ p50Ms }) => p50Ms, 0),
        cell(({ replicaCpu }) => replicaCpu, 0),
        cell(({ brokerCpu }) => brokerCpu, 0),
      ];
      return `| ${count} | ${name} | ${cells.join(" | ")} |`;
    });
  } finally {
    await Promise.all(replicas.map(end));
  }
}

try {
  await startService({ transport: "pulsar", address: broker.serviceUrl, brokerPid: broker.pid, prefix: "bench" });
  const table = [
    "| Replicas | Reply topics | k requests/s | To one each | p50 ms | Replicas' CPU µs | Broker CPU µs |",
    "| ---: | --- | ---: | ---: | ---: | ---: | ---: |",
  ];
  for (const count of REPLICA_COUNTS) table.push(...(await rowsOf(count)));
  await publishResults(
    new URL("../README.md", import.meta.url),
    "replicas",
    table.join("\n"),
    process.argv.includes("--write"),
  );
} finally {
  await client.close();
  await broker.close();
}
// The service exits when its parent does.
process.exit();
