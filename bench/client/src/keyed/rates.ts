// Publishes keyed orders and then handles them in order, with and without key groups.
import { parseArgs } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { startBroker } from "../broker.ts";
import type { Job } from "../job.ts";
import { type Peer, preparePeer } from "../peers.ts";
import { median, publishResults, ratiosOf, withSpread } from "../results.ts";
import { deleteTopic, rateOf } from "../rounds.ts";
import { createSamples, writeSamples } from "../samples.ts";

interface Variant {
  readonly name: string;
  readonly peer: Peer;
  readonly job: Partial<Job>;
}

interface Rates {
  readonly publishing: number;
  readonly handling: number;
  readonly both: number;
  readonly messagesPerEntry: number;
}

const { values: flags } = parseArgs({
  options: {
    partitions: { type: "string", default: "0" },
    rounds: { type: "string", default: "5" },
    write: { type: "boolean" },
  },
});
const MESSAGES = 120_000;
/** Lets an auto-scaled receiver queue grow before the measurement. */
const WARM_UP_MESSAGES = 10_000;
const WARM_UP_ROUNDS = 2;
const partitions = Number(flags.partitions);
const [pulsewire, java] = [await preparePeer("pulsewire"), await preparePeer("java")];
const keyed = { definition: "keyed", ordering: "key" } as const;
const unordered: Variant = { name: "no key and no order", peer: pulsewire, job: { definition: "mixed" } };
const byKey: Variant = {
  name: "Java, key-based batching",
  peer: java,
  job: { keyBasedBatching: true, ordering: "key" },
};
const inGroups = (keyGroups: number, hashingScheme?: Job["hashingScheme"]): Variant => ({
  name: `${keyGroups} groups${hashingScheme === undefined ? "" : `, \`${hashingScheme}\``}`,
  peer: pulsewire,
  job: { ...keyed, keyGroups, hashingScheme },
});
const variants: readonly Variant[] = [
  unordered,
  byKey,
  { name: "a key", peer: pulsewire, job: keyed },
  ...(partitions === 0
    ? [16, 32, 64, 256].map((count) => inGroups(count))
    : [inGroups(16), inGroups(64), inGroups(16, "Murmur3_32Hash"), inGroups(64, "Murmur3_32Hash")]),
];
const samplesFile = writeSamples(createSamples());
const broker = await startBroker();
const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });

async function entriesOf(topic: string): Promise<number> {
  const names = partitions === 0 ? [topic] : Array.from({ length: partitions }, (_, at) => `${topic}-partition-${at}`);
  const stats = await Promise.all(names.map((name) => admin.topics.getInternalStats(name)));
  return stats.reduce((sum, { entriesAddedCounter }) => sum + Number(entriesAddedCounter), 0);
}

async function measure({ peer, job: own }: Variant): Promise<Rates> {
  const topic = `persistent://public/default/bench-keyed-${Date.now()}`;
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const job: Job = {
    kind: "produce",
    serviceUrl: broker.serviceUrl,
    topic,
    subscription: "bench",
    samplesFile,
    format: "json",
    compression: "NONE",
    batched: true,
    openSends: 1000,
    warmUpMessages: WARM_UP_MESSAGES,
    warmUpSeconds: 0,
    messages: MESSAGES,
    seconds: 0,
    ...own,
  };
  const publishing = rateOf(await peer.run(job));
  const messagesPerEntry = (WARM_UP_MESSAGES + MESSAGES) / (await entriesOf(topic));
  // Leaves a margin, because a listener runs on while the warm-up ends.
  const handling = rateOf(await peer.run({ ...job, kind: "work", messages: MESSAGES - 2 * WARM_UP_MESSAGES }));
  await deleteTopic(admin, topic, { partitions });
  return { publishing, handling, both: 1 / (1 / publishing + 1 / handling), messagesPerEntry };
}

try {
  const results = new Map<Variant, Rates[]>(variants.map((variant) => [variant, []]));
  for (let round = -WARM_UP_ROUNDS; round < Number(flags.rounds); round++) {
    for (const variant of variants) {
      const rates = await measure(variant);
      if (round >= 0) results.get(variant)?.push(rates);
    }
  }
  const rows = [
    "| Definition | Messages an entry | Publishing, k/s | To no key | Handling, k/s | Both, to no key | Both, to Java |",
    "| --- | ---: | ---: | ---: | ---: | ---: | ---: |",
  ];
  const figuresOf = (variant: Variant, figure: keyof Rates): number[] =>
    results.get(variant)?.map((rates) => rates[figure]) ?? [];
  for (const variant of variants) {
    const rate = (step: keyof Rates): string => (median(figuresOf(variant, step)) / 1000).toFixed(0);
    const ratioTo = (other: Variant, step: keyof Rates): string =>
      other === variant ? "–" : withSpread(ratiosOf(figuresOf(variant, step), figuresOf(other, step)), 2);
    const perEntry = median(figuresOf(variant, "messagesPerEntry")).toFixed(1);
    const cells = [variant.name, perEntry, rate("publishing"), ratioTo(unordered, "publishing"), rate("handling")];
    rows.push(`| ${[...cells, ratioTo(unordered, "both"), ratioTo(byKey, "both")].join(" | ")} |`);
  }
  const section = partitions === 0 ? "keyed" : "keyed-partitions";
  await publishResults(new URL("../../README.md", import.meta.url), section, rows.join("\n"), flags.write);
} finally {
  pulsewire.stop();
  java.stop();
  await admin.close();
  await broker.close();
}
