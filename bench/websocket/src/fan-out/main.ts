// Many pages follow one topic: through the gateway, and through one reader with a socket.io broadcast.
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { parsePositive } from "@pulsewire/bench-client/argument-values";
import { median, ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import { PulsarClient } from "@pulsewire/client";
import { processSeconds } from "../process-time.ts";
import type { Listening } from "../services.ts";
import { SIDES, type Side } from "./pages.ts";

interface Cost {
  readonly microseconds: number;
  readonly kibibytes: number;
}

const TOPIC = "prices";
const WARM_UP_MESSAGES = 50;
/** Twice the messages after which our client acknowledges. */
const MESSAGES = 250;
const { values } = parseArgs({
  options: { rounds: { type: "string", default: "5" }, pages: { type: "string", default: "1000" } },
});
const rounds = parsePositive("rounds", values.rounds);
const pages = parsePositive("pages", values.pages);

function start(file: string, ...args: string[]): ChildProcess {
  return fork(new URL(file, import.meta.url), args, { execArgv: ["--import", "tsx", "--expose-gc"] });
}

async function replyOf<T>(child: ChildProcess): Promise<T> {
  const [reply] = (await once(child, "message")) as [T];
  return reply;
}

function memoryOf(server: ChildProcess): Promise<number> {
  server.send("memory");
  return replyOf(server);
}

function quote(number: number): Buffer {
  const levels = Array.from({ length: 3 + (number % 5) }, (_, level) => [
    100 + number / 8 + level,
    (number * level) % 900,
  ]);
  return Buffer.from(JSON.stringify({ symbol: `SYM${number % 40}`, at: new Date(), bids: levels, asks: levels }));
}

async function measure({ server: kind, open }: Side): Promise<Cost> {
  const broker = start("../embedded-process.ts");
  const { serviceUrl } = await replyOf<Listening>(broker);
  const server = start("server.ts", kind, serviceUrl, TOPIC);
  const url = `ws://127.0.0.1:${await replyOf<number>(server)}`;
  const client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic: TOPIC });
  const emptyBytes = await memoryOf(server);
  let missing = 0;
  let onComplete = (): void => {};
  const closers: (() => unknown)[] = [];
  while (closers.length < pages) closers.push(await open(url, TOPIC, () => --missing === 0 && onComplete()));
  await setTimeout(500);
  const kibibytes = ((await memoryOf(server)) - emptyBytes) / pages / 1024;
  // One at a time, so that no side can combine several messages in a write.
  const broadcast = async (count: number): Promise<void> => {
    for (let number = 0; number < count; number++) {
      missing = pages;
      const complete = new Promise<void>((resolve) => {
        onComplete = resolve;
      });
      await Promise.all([producer.send({ value: quote(number) }), complete]);
    }
  };
  await broadcast(WARM_UP_MESSAGES);
  const pids = [server.pid ?? 0, broker.pid ?? 0];
  const before = processSeconds(pids);
  await broadcast(MESSAGES);
  const microseconds = ((processSeconds(pids) - before) * 1e6) / MESSAGES / pages;
  await Promise.all([client.close(), ...closers.map(async (close) => await close())]);
  server.disconnect();
  broker.kill();
  await Promise.all([once(server, "exit"), once(broker, "exit")]);
  return { microseconds, kibibytes };
}

const results: Cost[][] = [];
while (results.length < rounds) {
  const round: Cost[] = [];
  for (const side of SIDES) round.push(await measure(side));
  results.push(round);
}
console.log("| Server and pages | CPU µs per delivery | To socket.io | KiB per page | To socket.io |");
console.log("| --- | ---: | ---: | ---: | ---: |");
for (const [index, { name }] of SIDES.entries()) {
  const cells = (["microseconds", "kibibytes"] as const).flatMap((cost) => {
    const of = (side: number): number[] => results.map((round) => round[side]?.[cost] ?? Number.NaN);
    return [median(of(index)).toFixed(1), index === 0 ? "–" : withSpread(ratiosOf(of(index), of(0)), 2)];
  });
  console.log(`| ${name} | ${cells.join(" | ")} |`);
}
