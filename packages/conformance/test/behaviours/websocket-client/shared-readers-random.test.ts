// @module-tag long
import { setTimeout as sleep } from "node:timers/promises";
import type { Reader } from "@pulsewire/client";
import type { GatewayClient } from "@pulsewire/gateway";
import { Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../../src/broker/broker-adapter.ts";
import { startFaultProxy } from "../../../src/fault-proxy/fault-proxy.ts";
import { seededRandom } from "../../../src/fault-proxy/random-faults.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../../src/suite/web-socket.ts";
import { JsonSession } from "../../../src/websocket/json-session.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const STEPS = 150;
const LAST = "last";
const backoff = { initialMs: 5, maxMs: 50 };

/** Returns an integer from 0 up to, but not including, the bound. */
type Below = (bound: number) => number;

interface Page {
  readonly next: () => Promise<string>;
  readonly close: () => Promise<void>;
}

function seeded(seed: number): Below {
  const random = seededRandom(seed);
  return (bound) => Math.floor(random() * bound);
}

/** Pages join, stall, reconnect and leave while a producer publishes. Each value is `partition:number:padding`. */
async function run(context: BehaviourContext<BrokerUnderTest>, partitions: number, seed: number): Promise<void> {
  const { admin, namespace, topic } = context;
  const below = seeded(seed);
  await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const names = partitions > 0 ? Array.from({ length: partitions }, (_, at) => `${topic}-partition-${at}`) : [topic];
  const toBroker = await context.startProxy();
  const inner = context.connect({ serviceUrl: toBroker.serviceUrl, backoff });
  const readers: Reader<unknown>[] = [];
  const createReader = async (...args: Parameters<typeof inner.createReader>): Promise<Reader<unknown>> => {
    const reader = await inner.createReader(...args);
    readers.push(reader);
    return reader;
  };
  const { url, close } = await serveGateway({ client: { createReader } as unknown as GatewayClient });
  context.onEnd(close);
  const toGateway = await startFaultProxy({ target: url, readsFrames: false });
  context.onEnd(() => toGateway.close());
  const browser = connectWebSocket(context, { serviceUrl: toGateway.serviceUrl.replace("http", "ws"), backoff });
  const client = context.connect();
  const producers = await Promise.all(
    names.map((name) => client.createProducer({ topic: name, batchingMaxMessages: 7 })),
  );
  const counts = names.map(() => 0);

  const publish = async (partition: number, paddings: readonly string[]): Promise<void> => {
    const first = counts[partition] ?? 0;
    counts[partition] = first + paddings.length;
    const values = paddings.map((padding, at) => `${partition}:${first + at}:${padding}`);
    await Promise.all(values.map(async (value) => producers[partition]?.send({ value: Buffer.from(value) })));
  };

  const openOurs = async (name: string, start: "earliest" | "latest", receiverQueueSize: number): Promise<Page> => {
    const options = { topic: name, schema: Schema.string, startMessageId: start, receiverQueueSize };
    const reader = await browser.createReader(options);
    const gaps: string[] = [];
    reader.on("gap", ({ code }) => void gaps.push(code));
    const next = async (): Promise<string> => {
      const { value } = await reader.readNext({ timeoutMs: 20_000 });
      return gaps.shift() ?? value;
    };
    return { next, close: () => reader.close() };
  };

  const openPlain = async (name: string, start: "earliest" | "latest", size: number): Promise<Page> => {
    const path = `reader/${name.replace("://", "/")}?messageId=${start}&receiverQueueSize=${size}`;
    const session = await JsonSession.open(url, path);
    const next = async (): Promise<string> => {
      const message = await session.receive();
      session.acknowledge(message);
      return message.payload;
    };
    return { next, close: () => session.close() };
  };

  /** @param expected the next number in each partition that the page reads */
  const follow = async (page: Page, expected: Map<number, number>, pick: Below): Promise<void> => {
    const stallOdds = [200, 2000, 1_000_000][pick(3)] ?? 1;
    for (let left = pick(3) === 0 ? pick(2000) : Number.POSITIVE_INFINITY; left > 0 && expected.size > 0; left--) {
      const [prefix, number, padding] = (await page.next()).split(":");
      const partition = Number(prefix);
      expect(`${prefix}:${number}`).toBe(`${partition}:${expected.get(partition)}`);
      if (padding === LAST) expected.delete(partition);
      else expected.set(partition, Number(number) + 1);
      if (pick(stallOdds) === 0) await sleep(pick(stallOdds / 2) % 1000);
    }
    await page.close();
  };

  const pages: Promise<unknown>[] = [];
  const join = async (): Promise<void> => {
    const only = partitions > 0 && below(4) === 0 ? 0 : undefined;
    const start = below(4) === 0 ? "earliest" : "latest";
    const size = [20, 100, 1000][below(3)] ?? 1;
    const page = await (below(2) === 0 ? openOurs : openPlain)(names[only ?? -1] ?? topic, start, size);
    const firsts = counts.map((count, at): [number, number] => [at, start === "latest" ? count : 0]);
    const expected = new Map(firsts.filter(([at]) => only === undefined || at === only));
    pages.push(follow(page, expected, seeded(below(2 ** 30))).catch((error: unknown) => error));
    // Our client learns its start position just after it opens.
    await sleep(30);
  };

  for (let step = 0; step < STEPS; step++) {
    const choice = step < 2 ? 0 : below(100);
    // The last of several partitions stays empty for half of the run.
    const partition = below(step < STEPS / 2 ? Math.max(1, partitions - 1) : names.length);
    const paddings = (count: number, bytes: number): string[] => Array.from({ length: count }, () => "x".repeat(bytes));
    if (choice < 10) await join();
    else if (choice < 12) toGateway.cutAll();
    else if (choice < 14) toBroker.cutAll();
    // Unloading an empty partition causes a false EXPIRED, with or without sharing.
    else if (choice < 15 && !counts.includes(0)) await admin.topics.unload(topic);
    else if (choice < 16) await publish(partition, paddings(1, 300_000));
    else if (choice < 18) await publish(partition, paddings(1200, 0));
    else if (choice < 30) await publish(partition, paddings(1 + below(3), below(70_000)));
    else await publish(partition, paddings(1 + below(20), below(100)));
    await sleep(below(40));
  }
  for (const partition of names.keys()) await publish(partition, [LAST]);
  expect((await Promise.all(pages)).filter((error) => error !== undefined)).toEqual([]);
  await expect.poll(() => readers.filter(({ state }) => state !== "closed").length, { timeout: 10_000 }).toBe(0);
}

onEachBroker(
  "WebSocket readers of one topic, in a random run",
  (behaviour) => {
    for (const [partitions, seed] of [
      [0, 1],
      [3, 2],
      [3, 3],
    ] as const) {
      behaviour(
        `each get what was stored after their start, with ${partitions} partitions and seed ${seed}`,
        (context) => run(context, partitions, seed),
        // A run takes up to a minute beside the other long tests. Each read has its own timeout.
        180_000,
      );
    }
  },
  { tags: () => ["long"] },
);
