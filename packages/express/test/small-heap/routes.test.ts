// @module-tag long
import { fork } from "node:child_process";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { gzipSync } from "node:zlib";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { addCleanup, post } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const MIB = 1024 * 1024;
const emptyObjects = (count: number): string => `[${"{},".repeat(count - 1)}{}]`;

async function startServer(partitions = 0) {
  const topic = broker.topic();
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const execArgv = ["--max-old-space-size=256", "--expose-gc"];
  const child = fork(new URL("routes-server.mjs", import.meta.url), [broker.serviceUrl, topic], { execArgv });
  addCleanup(() => child.kill("SIGKILL"));
  const url = `http://127.0.0.1:${(await once(child, "message"))[0]}`;
  const get = async (path: string): Promise<number> => Number(await (await fetch(url + path)).text());
  /** Resolves with a response that has not been read. */
  const pull = async (path = "/pull"): Promise<IncomingMessage> => {
    const sent = request(`${url}${path}/jobs?max=100&waitMs=30000`, { method: "POST", agent: false }).end();
    addCleanup(() => sent.destroy());
    return (
      await once(
        sent.on("error", () => {}),
        "response",
      )
    )[0];
  };
  const send = async (sizes: readonly number[], properties = {}): Promise<void> => {
    await using client = new PulsarClient({ serviceUrl: broker.serviceUrl, memoryLimitBytes: 0 });
    const producer = await client.createProducer({ topic, compressionType: "LZ4", batchingEnabled: false });
    for (const size of sizes) await producer.send({ value: Buffer.alloc(size), properties });
  };
  return { url, topic, get, pull, send };
}

async function lengthOf(response: AsyncIterable<Buffer>): Promise<number> {
  let length = 0;
  for await (const piece of response) length += piece.length;
  return length;
}

it("accepts a body just below each limit and rejects one just above", async () => {
  const { url } = await startServer();
  const nested = (depth: number): string => `${"[".repeat(depth)}9007199254740993${"]".repeat(depth)}`;
  for (const [path, below, above, status] of [
    ["/json", emptyObjects(34_133), emptyObjects(34_134), 413],
    ["/limited", Buffer.alloc(1_000_000), Buffer.alloc(1_000_001), 413],
    ["/raw", Buffer.alloc(5 * MIB - 1024), Buffer.alloc(5 * MIB + 1), 413],
    ["/lossless", emptyObjects(1_500_000), emptyObjects(1_520_000), 400],
    ["/lossless", `[${"9".repeat(150_000)}]`, `[${"9".repeat(150_001)}]`, 400],
    ["/lossless", nested(1000), nested(50_000), 422],
  ] as const) {
    expect([(await post(url + path, below)).status, (await post(url + path, above)).status], path).toEqual([
      202,
      status,
    ]);
  }
});

it.each(["/json", "/none", "/own", "/pull/jobs"])(
  "bounds the bodies that wait in %s for the broker",
  { timeout: 300_000 },
  async (path) => {
    const { url, get } = await startServer();
    using _ = broker.faults.stall();
    // Each is under 200 bytes on the wire, and 2 MB in the heap.
    const body = gzipSync(emptyObjects(34_000));
    let rejected = 0;
    for (let count = 0; count < 150; count++) {
      post(url + path, body, { "Content-Encoding": "gzip" }).then(
        ({ status }) => (rejected += Number(status === 429)),
        () => {},
      );
    }
    await vi.waitUntil(() => rejected >= 125, 240_000);
    expect(await get("/memory")).toBeLessThan(100 * MIB);
  },
);

it("delivers a pulled message just below the memory limit, and not one above it", async () => {
  const { topic, pull, send } = await startServer();
  await send([128 * MIB, 127 * MIB, 1]);
  expect(Math.floor((await lengthOf(await pull())) / MIB)).toBe(169);
  expect(await lengthOf(await pull())).toBeLessThan(1000);
  await broker.topics.get(topic).waitForBacklog("jobs", 3);
});

it("holds no payloads or properties for unacknowledged messages", async () => {
  const { get, pull, send } = await startServer();
  await send(Array(12).fill(12 * MIB), { text: "\0".repeat(MIB) });
  for (let count = 0; count < 12; count++) expect(await lengthOf(await pull())).toBeGreaterThan(22 * MIB);
  expect(await get("/memory")).toBeLessThan(80 * MIB);
});

it("disconnects callers that never read to make room for one that does", async () => {
  const { get, pull, send } = await startServer();
  await send(Array(9).fill(17 * MIB));
  for (let count = 0; count < 8; count++) await pull();
  expect(await lengthOf(await pull())).toBeGreaterThan(22 * MIB);
  expect(await get("/unfinished")).toBeLessThanOrEqual(4);
  expect(await get("/memory")).toBeLessThan(128 * MIB);
});

it("disconnects a caller that has not read its response by the ack deadline", async () => {
  const { get, pull, send } = await startServer();
  await send([32 * MIB]);
  await pull("/short");
  await expect.poll(() => get("/unfinished"), { timeout: 30_000 }).toBe(0);
});

it("bounds a pull subscription's receiver queue across its partitions", async () => {
  const { get, pull, send } = await startServer(12);
  await send(Array(12).fill(18 * MIB));
  for (let count = 0; count < 12; count++) {
    expect(await lengthOf(await pull())).toBeGreaterThan(24 * MIB);
    expect(await get("/memory")).toBeLessThan(128 * MIB);
  }
});

it("rejects a stream when readers take half the heap, until another closes", { timeout: 600_000 }, async () => {
  const { url, get } = await startServer(200);
  const streams: Response[] = [];
  for (let count = 0; count < 33; count++) streams.push(await fetch(`${url}/stream`));
  expect(streams.map(({ status }) => status)).toEqual([...Array(32).fill(200), 503]);
  expect(await get("/memory")).toBeLessThan(160 * MIB);
  await streams[0]?.body?.cancel();
  // The server waits 20 times as long as its last garbage collection before the next, and load slows each collection.
  await vi.waitUntil(async () => (await fetch(`${url}/stream`)).ok, 240_000);
});
