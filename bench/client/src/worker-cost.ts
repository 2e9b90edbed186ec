// Compares a worker's CPU time and memory with a message listener's, on the same stored messages.
import { parseArgs } from "node:util";
import { PulsarAdmin } from "@pulsewire/admin";
import { startBroker } from "./broker.ts";
import { CONSUME_JSON } from "./cases.ts";
import { isPreloaded, type Job, type Outcome } from "./job.ts";
import { type Peer, preparePeer } from "./peers.ts";
import { median, publishResults, ratiosOf, withSpread } from "./results.ts";
import { measureCase, rateOf } from "./rounds.ts";

const { values: flags } = parseArgs({ options: { write: { type: "boolean" } } });

async function variant(name: string, changes: Partial<Job>, client: string = "pulsewire"): Promise<Peer> {
  const peer = await preparePeer(client);
  return { ...peer, name, run: (job) => peer.run(isPreloaded(job) ? { ...job, ...changes } : job) };
}

const orderedWork = { kind: "work", ordering: "key" } as const;
const listener = await variant("listener", {});
const orderedListener = await variant("ordered-listener", { ordering: "key" });
const java = await variant("java", orderedWork, "java");
/** Each consumer, with those that its cost and its rate are compared with. */
const consumers: readonly { peer: Peer; costTo?: Peer; rateTo?: Peer }[] = [
  { peer: listener },
  { peer: await variant("worker", { kind: "work" }), costTo: listener },
  { peer: java },
  { peer: orderedListener, rateTo: java },
  { peer: await variant("ordered-worker", orderedWork), costTo: orderedListener, rateTo: java },
  {
    peer: await variant("ordered-worker-8000", { ...orderedWork, consumer: { receiverQueueSize: 8000 } }),
    costTo: orderedListener,
    rateTo: java,
  },
];
const broker = await startBroker();
try {
  await using admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  const target = { serviceUrl: broker.serviceUrl, admin };
  const peers = consumers.map(({ peer }) => peer);
  const { outcomes } = await measureCase(CONSUME_JSON, peers, target, { rounds: 5, seconds: 6 });
  const cells = (peer: Peer, other: Peer | undefined, digits: number, figure: (outcome: Outcome) => number): string => {
    const [own = [], theirs] = [peer, other].map((each) => each && outcomes.get(each.name)?.map(figure));
    const ratios = theirs && ratiosOf(own, theirs);
    return `${median(own).toFixed(digits)} | ${ratios === undefined ? "–" : withSpread(ratios, 2)}`;
  };
  const rows = [
    "| Consumer | k msg/s | To Java | CPU µs / message | To listener | Peak RSS MB | To listener |",
    "| --- | ---: | ---: | ---: | ---: | ---: | ---: |",
  ];
  for (const { peer, costTo, rateTo } of consumers) {
    const rate = cells(peer, rateTo, 0, (outcome) => rateOf(outcome) / 1000);
    const cpu = cells(peer, costTo, 2, ({ cpuSeconds, messages }) => (cpuSeconds / messages) * 1e6);
    rows.push(`| ${peer.name} | ${rate} | ${cpu} | ${cells(peer, costTo, 0, ({ peakRssMb }) => peakRssMb)} |`);
  }
  await publishResults(new URL("../README.md", import.meta.url), "worker-cost", rows.join("\n"), flags.write);
} finally {
  await broker.close();
}
