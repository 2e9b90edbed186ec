import { setTimeout as sleep } from "node:timers/promises";
import type { PulsarAdmin } from "@pulsewire/admin";
import { payloadOf } from "@pulsewire/cli/internal";
import type { Case } from "./cases.ts";
import type { Job, Outcome } from "./job.ts";
import type { Peer } from "./peers.ts";

export interface Rounds {
  readonly rounds: number;
  readonly seconds: number;
}

export interface Target {
  readonly serviceUrl: string;
  /** Deletes the topics after use. Undefined for a broker that the benchmark did not start. */
  readonly admin: PulsarAdmin | undefined;
}

/** Each client's outcomes, by round. */
export type Outcomes = ReadonlyMap<string, readonly Outcome[]>;

export const rateOf = ({ messages, seconds }: Outcome): number => messages / seconds;

const WARM_UP_MESSAGES = 20_000;
const MAX_WARM_UP_RUNS = 15;

/** Runs every client once per round, so that machine and broker noise affect them equally. */
export async function measureCase(
  each: Case,
  all: readonly Peer[],
  { serviceUrl, admin }: Target,
  { rounds, seconds }: Rounds,
): Promise<Outcomes> {
  // Go client 0.19.0 stops receiving from a non-persistent topic after acknowledging the first messages.
  const peers = each.kind === "latency" ? all.filter(({ name }) => name !== "go") : all;
  const domain = each.kind === "latency" ? "non-persistent" : "persistent";
  const topic = `${domain}://public/default/bench-${each.name}-${Date.now()}`;
  const job: Job = {
    kind: each.kind,
    serviceUrl,
    topic,
    subscription: "bench",
    payload: payloadOf(each.sizeBytes),
    compression: each.compression,
    batched: each.batched,
    openSends: each.openSends,
    warmUpMessages: 0,
    warmUpSeconds: 0.2,
    messages: 0,
    seconds,
  };
  const outcomes = new Map<string, Outcome[]>(peers.map(({ name }) => [name, []]));
  const run = async (peer: Peer, label: string): Promise<Outcome> => {
    const own = jobOf(each, job, `${peer.name}-${label}`);
    const outcome = await peer.run(own);
    if (each.kind === "produce" || each.kind === "round-trip") await deleteTopic(admin, own.topic);
    console.error(`${each.name}, ${label}, ${peer.name}: ${(rateOf(outcome) / 1000).toFixed(1)} k msg/s`);
    return outcome;
  };
  try {
    if (each.kind === "consume") await fill(job, each.stored, peers);
    for (const peer of peers) await warmUp((count) => run(peer, `warm-up-${count}`));
    for (let round = 1; round <= rounds; round++) {
      // Rotated, so that no client always follows the same one.
      const first = round % peers.length;
      for (const peer of [...peers.slice(first), ...peers.slice(0, first)]) {
        outcomes.get(peer.name)?.push(await run(peer, `round-${round}`));
      }
    }
    if (each.kind === "consume") await deleteTopic(admin, topic);
    return outcomes;
  } finally {
    for (const peer of peers) peer.stop();
  }
}

/** Repeats a job until its rate rises by less than 10%, and Java's JIT compiler is busy for less than 10% of it. */
async function warmUp(run: (count: number) => Promise<Outcome>): Promise<void> {
  for (let count = 1, best = 0; count <= MAX_WARM_UP_RUNS; count++) {
    const outcome = await run(count);
    if (rateOf(outcome) < best * 1.1 && (outcome.compilingSeconds ?? 0) < outcome.seconds * 0.1) return;
    best = Math.max(best, rateOf(outcome));
  }
  console.error(`not steady after ${MAX_WARM_UP_RUNS} runs`);
}

async function deleteTopic(admin: PulsarAdmin | undefined, topic: string): Promise<void> {
  await admin?.topics.delete(topic, { force: true });
  // Lets the bookie flush and collect the ledgers before the next run.
  await sleep(700);
}

/** Gives each run its own topic or subscription. */
function jobOf({ kind, stored }: Case, job: Job, run: string): Job {
  return kind === "consume" ? consumeJob(job, stored, run) : { ...job, topic: `${job.topic}-${run}` };
}

function consumeJob(job: Job, stored: number, subscription: string): Job {
  return {
    ...job,
    subscription,
    warmUpMessages: WARM_UP_MESSAGES,
    warmUpSeconds: 0,
    // Leaves a margin, because the bare loop's warm-up overshoots by whatever one read delivers.
    messages: stored * 0.9 - WARM_UP_MESSAGES,
  };
}

/** Preloads a topic. Prefers the Go client, so that the stored entries don't depend on ours. */
async function fill(job: Job, messages: number, peers: readonly Peer[]): Promise<void> {
  const filler = peers.find(({ name }) => name === "go") ?? peers[0];
  if (filler === undefined) throw new Error("no client available to preload the topic");
  await filler.run({
    ...job,
    kind: "produce",
    warmUpMessages: 1,
    warmUpSeconds: 0,
    messages,
    seconds: 0,
    openSends: 10_000,
  });
  filler.stop();
}
