// Compares the CPU time of PulsarInstrumentation with that of spans and metrics written by hand.
import { parseArgs } from "node:util";
import { metrics } from "@opentelemetry/api";
import { MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics";
import { BatchSpanProcessor, NodeTracerProvider, SamplingDecision } from "@opentelemetry/sdk-trace-node";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClient } from "@pulsewire/client";
import { PulsarInstrumentation } from "@pulsewire/client/opentelemetry";
import { Deferred } from "@pulsewire/protocol/internal";
import { startBroker } from "./broker.ts";
import { type ByHand, recordMinimum, recordSameData } from "./opentelemetry-by-hand.ts";
import { median, publishResults, ratiosOf, withSpread } from "./results.ts";
import { deleteTopic } from "./rounds.ts";

const { values: flags } = parseArgs({
  options: { "service-url": { type: "string" }, "admin-url": { type: "string" }, write: { type: "boolean" } },
});
const MESSAGES = 10_000;
const OPEN_SENDS = 1000;
const ROUNDS = 7;
const WARM_UP_ROUNDS = 1;
const SIDES = ["off", "minimum", "sameData", "instrumented"] as const;
type Side = (typeof SIDES)[number];
const value = Buffer.alloc(100, "x");
const stored = `bench-opentelemetry-${Date.now()}`;

class DiscardingReader extends MetricReader {
  protected override async onShutdown(): Promise<void> {}
  protected override async onForceFlush(): Promise<void> {}
}

let decision = SamplingDecision.RECORD_AND_SAMPLED;
const spans = new BatchSpanProcessor(
  { export: (_, done) => done({ code: 0 }), shutdown: async () => {} },
  // A full queue would drop spans, which costs less than exporting them.
  { maxQueueSize: MESSAGES },
);
new NodeTracerProvider({ sampler: { shouldSample: () => ({ decision }) }, spanProcessors: [spans] }).register();
metrics.setGlobalMeterProvider(new MeterProvider({ readers: [new DiscardingReader()] }));
const instrumentation = new PulsarInstrumentation({ enabled: false });

async function sendAll(send: () => Promise<unknown>): Promise<void> {
  const caller = async (): Promise<void> => {
    for (let sent = 0; sent < MESSAGES / OPEN_SENDS; sent++) await send();
  };
  await Promise.all(Array.from({ length: OPEN_SENDS }, caller));
}

/** Returns the CPU microseconds for each message, including the export of its span. */
async function cpuOf(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  await spans.forceFlush();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / MESSAGES;
}

let subscriptions = 0;
const fromStart = () =>
  ({ topic: stored, subscription: `bench-${subscriptions++}`, subscriptionInitialPosition: "Earliest" }) as const;

async function cpuOfWorker(client: PulsarClient, byHand: ByHand | undefined): Promise<number> {
  const handled = new Deferred<void>();
  let remaining = MESSAGES;
  const work = (): void => (--remaining === 0 ? handled.resolve() : undefined);
  const created = client.createWorker({
    ...fromStart(),
    handler: byHand ? (_, { message }) => byHand.process(message, work) : work,
  });
  const cpu = await cpuOf(() => created.then(() => handled.promise));
  await (await created).close();
  return cpu;
}

async function measure(client: PulsarClient, serviceUrl: string): Promise<string> {
  const minimum = recordMinimum(stored);
  const codeOf: Partial<Record<Side, ByHand>> = { minimum, sameData: recordSameData(stored, new URL(serviceUrl)) };
  // This subscription retains the messages for every round.
  await (await client.subscribe(fromStart())).close();
  const filler = await client.createProducer({ topic: stored });
  await sendAll(() => minimum.send(filler, value));
  const producer = await client.createProducer({ topic: `${stored}-sends` });
  const cases: Record<string, (byHand: ByHand | undefined) => Promise<number>> = {
    send: (byHand) =>
      cpuOf(() => sendAll(byHand ? () => byHand.send(producer, value) : () => producer.send({ value }))),
    worker: (byHand) => cpuOfWorker(client, byHand),
  };
  const rows = [
    "| Case | Spans | Off, CPU µs | Instrumented, CPU µs | To the minimum by hand | To the same data by hand |",
    "| --- | --- | ---: | ---: | ---: | ---: |",
  ];
  for (const [name, run] of Object.entries(cases)) {
    for (const isSampled of [true, false]) {
      decision = isSampled ? SamplingDecision.RECORD_AND_SAMPLED : SamplingDecision.NOT_RECORD;
      const cpu: Record<Side, number[]> = { off: [], minimum: [], sameData: [], instrumented: [] };
      for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
        // Alternating spreads the cost of collecting the previous side's garbage.
        for (const side of round % 2 === 0 ? SIDES : SIDES.toReversed()) {
          if (side === "instrumented") instrumentation.enable();
          const used = await run(codeOf[side]);
          instrumentation.disable();
          if (round >= 0) cpu[side].push(used);
        }
      }
      const medians = [cpu.off, cpu.instrumented].map((times) => median(times).toFixed(1));
      const ratios = [cpu.minimum, cpu.sameData].map((times) => withSpread(ratiosOf(cpu.instrumented, times), 2));
      rows.push(`| ${[name, isSampled ? "all sampled" : "none sampled", ...medians, ...ratios].join(" | ")} |`);
    }
  }
  return rows.join("\n");
}

const broker = flags["service-url"] === undefined ? await startBroker() : undefined;
try {
  await using admin = new PulsarAdmin({ serviceUrl: broker?.adminUrl ?? flags["admin-url"] ?? "" });
  const serviceUrl = broker?.serviceUrl ?? flags["service-url"] ?? "";
  const client = new PulsarClient({ serviceUrl });
  const table = await measure(client, serviceUrl).finally(() => client.close());
  // Each worker has left a retry topic.
  const topics = (await admin.topics.getList("public/default")).filter((topic) => topic.includes(stored));
  await Promise.all(topics.map((topic) => deleteTopic(admin, topic, { partitions: 0 })));
  await publishResults(new URL("../README.md", import.meta.url), "opentelemetry", table, flags.write);
} finally {
  await broker?.close();
}
