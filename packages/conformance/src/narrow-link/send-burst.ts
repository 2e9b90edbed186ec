// `pnpm send-burst "SENDER; COUNT of KB KB; KBIT kbit/s"...` sends each burst through a simulated link, and prints the result.
// biome-ignore-all assist/source/organizeImports: the timers and sockets must be replaced first
import { remoteClock, runOnVirtualTime } from "../simulation/virtual-time.ts";
import { resetNetwork } from "../simulation/memory-network.ts";
import { Link } from "./link.ts";
import { setTimeout as sleep } from "node:timers/promises";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { seededRandom } from "../fault-proxy/random-faults.ts";
import { readings, senders } from "./senders.ts";

const RETRY_DELAY_MS = 1000;
/** A burst is given up after this multiple of the link's time. */
const LONGEST = 5;
const FAST_KBIT = 100_000;

type SenderName = keyof typeof senders;

export type Burst = `${SenderName}; ${number} of ${number} KB; ${number} kbit/s`;

export interface BurstResult {
  /** The messages that were never confirmed. */
  readonly unconfirmed: number;
  readonly failedSends: number;
  readonly lostConnections: number;
  readonly seconds: number;
  /** The peak size of the sender's write queues, without the kernel's buffers. */
  readonly mostQueuedBytes: number;
  /** The time for a small send after the burst, if it succeeded. */
  readonly smallSendSeconds?: number;
  readonly stored: number;
  /** The confirmed calls that are not stored, and those that are stored after a later one in their partition. */
  readonly lost: number;
  readonly outOfOrder: number;
}

async function sendBurst(name: SenderName, count: number, bytes: number, kbit: number): Promise<BurstResult> {
  const broker = await EmbeddedBroker.start({ clock: remoteClock });
  const link = name === "broker to a worker" ? new Link(FAST_KBIT, kbit) : new Link(kbit, FAST_KBIT);
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const client = new PulsarClient({ serviceUrl: link.routeTo(broker.serviceUrl), logger });
  const nearClient = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const send = await senders[name]({ broker, link, client, nearClient });
  // This subscription retains the messages.
  await (await nearClient.subscribe({ topic: readings, subscription: "archive" })).close();

  let lostConnections = 0;
  client.on("disconnected", ({ error }) => {
    // The client closes its idle connection for lookups.
    if (!error.message.includes("was idle")) lostConnections += 1;
  });
  const confirmed = new Set<number>();
  let calls = 0;
  const trySend = (text: string): Promise<boolean> => {
    const call = calls++;
    return send({ call, text }).then(
      () => Boolean(confirmed.add(call)),
      () => false,
    );
  };
  const secondsOf = async (work: Promise<unknown>): Promise<number> => {
    const startMs = performance.now();
    await Promise.race([work, sleep((LONGEST * count * bytes * 8) / kbit)]);
    return Math.round((performance.now() - startMs) / 100) / 10;
  };

  let mostQueuedBytes = 0;
  setInterval(() => {
    mostQueuedBytes = Math.max(mostQueuedBytes, link.queuedBytes);
  }, 500);
  const text = "x".repeat(bytes);
  let isOver = false;
  const sendUntilConfirmed = async (): Promise<void> => {
    while (!(isOver || (await trySend(text)))) await sleep(RETRY_DELAY_MS);
  };
  const seconds = await secondsOf(Promise.all(Array.from({ length: count }, sendUntilConfirmed)));
  isOver = true;
  const burst = { unconfirmed: count - confirmed.size, failedSends: calls - count, seconds, mostQueuedBytes };
  const smallSendSeconds = await secondsOf(trySend("small"));
  const after = confirmed.has(calls - 1) && { smallSendSeconds };
  return { ...burst, lostConnections, ...after, ...(await checkStored(nearClient, confirmed)) };
}

async function checkStored(client: PulsarClient, confirmed: ReadonlySet<number>) {
  const reader = await client.createReader({ topic: readings, startMessageId: "earliest" });
  const missing = new Set(confirmed);
  const latest = new Map<string, number>();
  let stored = 0;
  let outOfOrder = 0;
  while (await reader.hasMessageAvailable()) {
    const { topic, value } = await reader.readNext();
    stored += 1;
    if (value === null || !missing.delete(value.call)) continue;
    if (value.call < (latest.get(topic) ?? 0)) outOfOrder += 1;
    latest.set(topic, value.call);
  }
  return { stored, lost: missing.size, outOfOrder };
}

for (const burst of process.argv.slice(2)) {
  const [, name = "", ...numbers] = /^(.+); (\d+) of (\d+) KB; (\d+) kbit\/s$/.exec(burst) ?? [];
  if (!(name in senders)) throw new Error(`unknown burst "${burst}"`);
  const [count, kilobytes, kbit] = numbers.map(Number) as [number, number, number];
  resetNetwork(() => 0.5);
  Math.random = seededRandom(1);
  const print = async (): Promise<void> =>
    console.log(JSON.stringify([burst, await sendBurst(name as SenderName, count, 1000 * kilobytes, kbit)]));
  await runOnVirtualTime(print, () => {});
}
