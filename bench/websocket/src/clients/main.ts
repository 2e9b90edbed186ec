// Compares our client with hand-written `ws` code, alternating the same workload in one process.
import { publishResults } from "@pulsewire/bench-client/results";
import { WarmUp } from "@pulsewire/bench-client/warm-up";
import { parsePlan } from "../arguments.ts";
import { type Load, SIZE_BYTES } from "../load.ts";
import { type Service, startServices } from "../services.ts";
import { compare, renderRow, type Side } from "../turns.ts";
import { startOurConsumer, startOurProducer } from "./our-client.ts";
import { startRawConsumer, startRawProducer } from "./raw-client.ts";
import type { Work } from "./work.ts";

const CLIENTS = ["hand-written", "Pulsewire"] as const;
type Client = (typeof CLIENTS)[number];

const PATH = "persistent/public/default";
const payload = Buffer.alloc(SIZE_BYTES, "x");

const plan = parsePlan(process.argv.slice(2));
const warmUp = new WarmUp(plan.warmUpSeconds);
const lines = [
  "| Case | Hand-written, k msg/s | Pulsewire | Ratio | CPU seconds per million |",
  "| --- | ---: | ---: | ---: | ---: |",
];
const { services, close } = await startServices();
try {
  for (const load of plan.loads) {
    for (const service of services.filter(({ name }) => !name.startsWith("gateway"))) {
      const sides = CLIENTS.map((client) => sideOf(client, load, service));
      lines.push(renderRow(`${load}, ${service.name}`, await compare(load, sides, plan, warmUp)));
    }
  }
} finally {
  await close();
}
lines.push(...warmUp.notes());
await publishResults(new URL("../../README.md", import.meta.url), "clients", lines.join("\n"), plan.write);

function sideOf(client: Client, load: Load, service: Service): Side {
  return {
    name: `${service.name}, ${client}`,
    service,
    pids: [process.pid],
    start: async (topic, subscription) => {
      const work = await start(client, load, service, topic, subscription);
      return { count: () => work.count, close: () => work.close() };
    },
  };
}

function start(client: Client, load: Load, { url }: Service, topic: string, subscription: string): Promise<Work> {
  const isOurs = client === "Pulsewire";
  if (load === "consume") {
    const path = `${url}/ws/v2/consumer/${PATH}/${topic}/${subscription}?subscriptionInitialPosition=Earliest`;
    return isOurs ? startOurConsumer(url, topic, subscription) : startRawConsumer(path);
  }
  const isBatched = load === "produce-batched";
  const path = `${url}/ws/v2/producer/${PATH}/${topic}?batchingEnabled=${isBatched}`;
  return isOurs ? startOurProducer(url, topic, payload, isBatched) : startRawProducer(path, payload);
}
