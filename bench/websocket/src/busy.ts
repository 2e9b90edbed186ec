import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { WebSocket } from "ws";
import { startProcess } from "./services.ts";

const BLOCK_MS = 100;
const TICK_MS = 100;
const SECONDS = 8;
const TIMEOUT_MS = 15_000;
const PATH = "persistent/public/default";

interface Load {
  readonly producers: number;
  /** Of each producer. */
  readonly perSecond: number;
  readonly sizeBytes: number;
  readonly isCompressed: boolean;
}

const LOADS: readonly Load[] = [
  { producers: 150, perSecond: 1, sizeBytes: 8000, isCompressed: false },
  { producers: 150, perSecond: 1, sizeBytes: 8000, isCompressed: true },
  { producers: 1, perSecond: 200, sizeBytes: 8000, isCompressed: false },
  { producers: 10, perSecond: 100, sizeBytes: 100, isCompressed: true },
];

/** Collects the delays of the replies or deliveries that carry a send time. */
class Delays {
  count = 0;
  slowestMs = 0;

  add(sentAtMs: string): void {
    this.count += 1;
    this.slowestMs = Math.max(this.slowestMs, performance.now() - Number(sentAtMs));
  }
}

async function connect(url: string, perMessageDeflate: boolean): Promise<WebSocket> {
  const session = new WebSocket(url, { perMessageDeflate });
  await once(session, "open");
  return session;
}

/** Sends at a fixed rate, whether or not the gateway keeps up. */
async function publish(sessions: readonly WebSocket[], total: number, sizeBytes: number): Promise<void> {
  const payload = randomBytes(sizeBytes).toString("base64");
  const startMs = performance.now();
  for (let sent = 0; sent < total; await setTimeout(TICK_MS)) {
    const due = Math.min(total, (total * (performance.now() - startMs)) / (SECONDS * 1000));
    for (; sent < due; sent++) {
      const context = String(performance.now());
      sessions[sent % sessions.length]?.send(JSON.stringify({ payload, context, key: context }));
    }
  }
}

async function measure({ producers, perSecond, sizeBytes, isCompressed }: Load): Promise<string> {
  const broker = await startProcess("embedded-process.ts");
  const gateway = await startProcess("gateway-process.ts", broker.serviceUrl, String(BLOCK_MS));
  const [receipts, deliveries] = [new Delays(), new Delays()];
  const consumer = await connect(`${gateway.url}/ws/v2/consumer/${PATH}/busy/bench`, isCompressed);
  consumer.on("message", (text: Buffer) => {
    const { messageId, key } = JSON.parse(text.toString()) as { messageId: string; key: string };
    deliveries.add(key);
    consumer.send(JSON.stringify({ messageId }));
  });
  const open = (): Promise<WebSocket> => connect(`${gateway.url}/ws/v2/producer/${PATH}/busy`, isCompressed);
  const sessions = await Promise.all(Array.from({ length: producers }, open));
  for (const session of sessions) {
    session.on("message", (text: Buffer) => receipts.add((JSON.parse(text.toString()) as { context: string }).context));
  }
  process.kill(gateway.pid, "SIGUSR2");
  const total = producers * perSecond * SECONDS;
  await publish(sessions, total, sizeBytes);
  const endMs = performance.now() + TIMEOUT_MS;
  while (Math.min(receipts.count, deliveries.count) < total && performance.now() < endMs) await setTimeout(TICK_MS);
  for (const session of [consumer, ...sessions]) session.terminate();
  await gateway.close();
  await broker.close();
  const slowest = [receipts, deliveries].map(({ count, slowestMs }) =>
    count < total ? `${total - count} missing` : (slowestMs / 1000).toFixed(1),
  );
  return `| ${[producers, perSecond, sizeBytes, isCompressed ? "yes" : "no", ...slowest].join(" | ")} |`;
}

console.log("| Producers | Messages/s each | Bytes | Compressed | Slowest receipt, s | Slowest delivery, s |");
console.log("| ---: | ---: | ---: | --- | ---: | ---: |");
for (const load of LOADS) console.log(await measure(load));
