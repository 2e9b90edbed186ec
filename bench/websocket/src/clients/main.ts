import { setTimeout } from "node:timers/promises";
import { parsePlan } from "../arguments.ts";
import { fill, type Load, SIZE_BYTES } from "../load.ts";
import { type Service, startServices } from "../services.ts";
import { startOurConsumer, startOurProducer } from "./our-client.ts";
import { startRawConsumer, startRawProducer } from "./raw-client.ts";
import type { Work } from "./work.ts";

// Compares our client with hand-written `ws` code, alternating the same workload in one process.
const clients = ["pulsewire", "hand-written"] as const;
type Client = (typeof clients)[number];

/** One client's results, with one entry per round. */
interface Rounds {
  readonly messagesPerSecond: number[];
  readonly secondsPerMillion: number[];
}

const WARM_UP_MS = 1000;
const STORED = 300_000;
const PATH = "persistent/public/default";
const payload = Buffer.alloc(SIZE_BYTES, "x");

const plan = parsePlan(process.argv.slice(2));
const { services, close } = await startServices();
try {
  for (const load of plan.loads) {
    for (const service of services.filter(({ name }) => !name.startsWith("gateway"))) await compare(load, service);
  }
} finally {
  await close();
}

async function compare(load: Load, service: Service): Promise<void> {
  const topic = `bench-clients-${load}-${Date.now()}`;
  if (load === "consume") await fill(service, topic, STORED);
  const results = new Map<Client, Rounds>(
    clients.map((client) => [client, { messagesPerSecond: [], secondsPerMillion: [] }]),
  );
  for (let round = 1; round <= plan.rounds; round++) {
    // Alternate the order, because the second client gets a warmer service.
    const ordered = round % 2 === 1 ? clients : clients.toReversed();
    for (const client of ordered) {
      const work = await start(client, load, service, topic, `${client}-${round}`);
      await setTimeout(WARM_UP_MS);
      const [count, before, startMs] = [work.count, process.cpuUsage(), performance.now()];
      await setTimeout(plan.seconds * 1000);
      const messages = work.count - count;
      const { user, system } = process.cpuUsage(before);
      const rounds = results.get(client);
      rounds?.messagesPerSecond.push((messages / (performance.now() - startMs)) * 1000);
      rounds?.secondsPerMillion.push((user + system) / messages);
      await work.close();
    }
  }
  console.log(render(load, service, results));
}

function start(client: Client, load: Load, { url }: Service, topic: string, subscription: string): Promise<Work> {
  const isOurs = client === "pulsewire";
  if (load === "consume") {
    const path = `${url}/ws/v2/consumer/${PATH}/${topic}/${subscription}?subscriptionInitialPosition=Earliest`;
    return isOurs ? startOurConsumer(url, topic, subscription) : startRawConsumer(path);
  }
  const isBatched = load === "produce-batched";
  const path = `${url}/ws/v2/producer/${PATH}/${topic}?batchingEnabled=${isBatched}`;
  return isOurs ? startOurProducer(url, topic, payload, isBatched) : startRawProducer(path, payload);
}

function render(load: Load, { name }: Service, results: ReadonlyMap<Client, Rounds>): string {
  const rates = new Map(Array.from(results, ([client, rounds]) => [client, median(rounds.messagesPerSecond)]));
  const rows = Array.from(results, ([client, rounds]) => {
    const rate = rates.get(client) ?? 0;
    const ratio = rate / (rates.get("hand-written") ?? 1);
    return `| ${client} | ${(rate / 1000).toFixed(1)} | ${ratio.toFixed(2)} | ${median(rounds.secondsPerMillion).toFixed(0)} |`;
  });
  const head = ["| client | k msg/s | ratio | client CPU seconds per million |", "| --- | ---: | ---: | ---: |"];
  return [`### ${load}, ${name}`, "", ...head, ...rows, ""].join("\n");
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}
