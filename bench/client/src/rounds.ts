import { setTimeout as sleep } from "node:timers/promises";
import type { PulsarAdmin } from "@pulsewire/admin";
import { packBatch } from "./batch.ts";
import type { Case } from "./cases.ts";
import { isPreloaded, type Job, type Outcome } from "./job.ts";
import type { Peer } from "./peers.ts";
import { createSamples, writeSamples } from "./samples.ts";

export interface Rounds {
  readonly rounds: number;
  readonly seconds: number;
}

export interface Target {
  readonly serviceUrl: string;
  /** If set, the measured clients connect here. Topics are still filled directly. */
  readonly relayUrl?: string | undefined;
  readonly admin: PulsarAdmin;
  readonly brokerPid?: number | undefined;
}

/** Each client's outcomes, by round. */
export type Outcomes = ReadonlyMap<string, readonly Outcome[]>;

export interface Measurement {
  readonly outcomes: Outcomes;
  /** The size of a batch, divided by its compressed size with Pulsewire's codec. */
  readonly compressionRatio: number;
}

export const rateOf = ({ messages, seconds }: Outcome): number => messages / seconds;

const WARM_UP_MESSAGES = 20_000;
/** A slow client at a distance would take much longer for those messages. */
const MAX_WARM_UP_SECONDS = 2;
const MAX_WARM_UP_RUNS = 15;

/** Runs every client once per round, so that machine and broker noise affect them equally. */
export async function measureCase(
  each: Case,
  all: readonly Peer[],
  { serviceUrl, relayUrl, admin, brokerPid }: Target,
  { rounds, seconds }: Rounds,
): Promise<Measurement> {
  const peers = all.filter(({ supports }) => supports(each));
  const domain = each.kind === "latency" ? "non-persistent" : "persistent";
  const topic = `${domain}://public/default/bench-${each.name}-${Date.now()}`;
  const job: Job = {
    kind: each.kind,
    serviceUrl: relayUrl ?? serviceUrl,
    brokerPid,
    topic,
    subscription: "bench",
    samplesFile: writeSamples(createSamples(each.textBytes)),
    format: each.format,
    definition: each.definition,
    keyGroups: each.keyGroups,
    hashingScheme: each.hashingScheme,
    keyBasedBatching: each.keyBasedBatching,
    defaultBatching: each.defaultBatching,
    compression: each.compression,
    batched: each.batched,
    openSends: each.openSends,
    listSize: each.listSize,
    ordering: each.ordering,
    perSecond: each.perSecond,
    concurrency: each.concurrency,
    consumer: each.consumer,
    handlerMs: each.handlerMs,
    awaitsAcks: each.awaitsAcks,
    warmUpMessages: 0,
    warmUpSeconds: 0.2,
    messages: 0,
    seconds,
  };
  const outcomes = new Map<string, Outcome[]>(peers.map(({ name }) => [name, []]));
  // Java fills the topic, so that the entries don't depend on our client. But key order needs each client's own batches.
  const sharedFiller = each.keyBasedBatching ? undefined : (peers.find(({ name }) => name === "java") ?? peers[0]);
  const fillers = isPreloaded(each) ? new Set(peers.map((peer) => sharedFiller ?? peer)) : [];
  const topicOf = (peer: Peer): string => (sharedFiller === undefined ? `${topic}-${peer.name}` : topic);
  const createTopic = async (name: string): Promise<void> => {
    if (each.partitions > 0) await admin.topics.createPartitionedTopic(name, each.partitions);
  };
  const run = async (peer: Peer, label: string): Promise<Outcome> => {
    const own = jobOf(each, { ...job, topic: topicOf(peer) }, `${peer.name}-${label}`);
    if (!isPreloaded(each)) await createTopic(own.topic);
    const outcome = await peer.run(own);
    if (!isPreloaded(each) && domain === "persistent") await deleteTopic(admin, own.topic, each);
    console.error(`${each.name}, ${label}, ${peer.name}: ${(rateOf(outcome) / 1000).toFixed(1)} k msg/s`);
    return outcome;
  };
  try {
    for (const filler of fillers) {
      await createTopic(topicOf(filler));
      await fill({ ...job, serviceUrl, topic: topicOf(filler) }, each.stored, filler);
    }
    for (const peer of peers) await warmUp((count) => run(peer, `warm-up-${count}`));
    for (let round = 1; round <= rounds; round++) {
      // Rotated, so that no client always follows the same one.
      const first = round % peers.length;
      for (const peer of [...peers.slice(first), ...peers.slice(0, first)]) {
        outcomes.get(peer.name)?.push(await run(peer, `round-${round}`));
      }
    }
    for (const filler of fillers) await deleteTopic(admin, topicOf(filler), each);
    const { plainBytes, compressed } = await packBatch(job);
    return { outcomes, compressionRatio: plainBytes / compressed.length };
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

export async function deleteTopic(
  admin: PulsarAdmin,
  topic: string,
  { partitions }: Pick<Case, "partitions">,
): Promise<void> {
  await admin.topics[partitions > 0 ? "deletePartitionedTopic" : "delete"](topic, { force: true });
  // Lets the bookie flush and collect the ledgers before the next run.
  await sleep(700);
}

/** Gives each run its own topic or subscription. */
function jobOf({ stored }: Case, job: Job, run: string): Job {
  return isPreloaded(job) ? consumeJob(job, stored, run) : { ...job, topic: `${job.topic}-${run}` };
}

function consumeJob(job: Job, stored: number, subscription: string): Job {
  return {
    ...job,
    subscription,
    warmUpMessages: WARM_UP_MESSAGES,
    warmUpSeconds: MAX_WARM_UP_SECONDS,
    // Leaves a margin, because a listener runs on while the warm-up starts and ends.
    messages: stored * 0.8 - WARM_UP_MESSAGES,
  };
}

async function fill(job: Job, messages: number, filler: Peer): Promise<void> {
  await filler.run({
    ...job,
    kind: "produce",
    // Pulsewire fills the topic if Java is absent, and must then mix keys as Java does.
    definition: job.definition === undefined || job.keyBasedBatching ? job.definition : "mixed",
    warmUpMessages: 1,
    warmUpSeconds: 0,
    messages,
    seconds: 0,
    // More pending sends would make the batches of key groups larger than they are by default.
    openSends: job.keyBasedBatching ? job.openSends : 10_000,
  });
  filler.stop();
}
