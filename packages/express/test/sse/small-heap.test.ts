// @module-tag long
import { spawn } from "node:child_process";
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addCleanup, pulsarFor } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const MIB = 1024 * 1024;
const LIMIT = Math.floor((128 * MIB) / 3);

const SERVER = `
  import { createPulsar } from "@pulsewire/express";
  import express from "express";
  const [serviceUrl, topic] = process.argv.slice(1);
  const { sse } = createPulsar({ serviceUrl, connectTimeoutMs: 30000 });
  const server = express()
    .get("/own", sse({ topic }))
    .get("/shared", sse.shared({ topic }))
    .get("/text", sse.shared({ topic, map: async ({ data }) => data.toString() }))
    .get("/json", sse({ topic, map: ({ data }) => ({ text: data.toString() }) }))
    .get("/held", (_, response) => response.json((gc(), gc(), process.memoryUsage().arrayBuffers)))
    .listen(0, "127.0.0.1", () => process.send(server.address().port));
  process.on("disconnect", () => process.exit());
`;

async function setUp() {
  const topic = broker.topic();
  const flags = ["--max-old-space-size=256", "--expose-gc", "--no-warnings", "--input-type=module"];
  const child = spawn(process.execPath, [...flags, "-e", SERVER, broker.serviceUrl, topic], {
    cwd: import.meta.dirname,
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  addCleanup(() => child.kill());
  const [port] = (await once(child, "message")) as [number];
  const url = `http://127.0.0.1:${port}`;
  const { client } = pulsarFor({ serviceUrl: broker.serviceUrl });
  const producer = await client.createProducer({ topic, batchingEnabled: false, compressionType: "ZSTD" });
  return {
    open: (path: string) =>
      new Promise<IncomingMessage>((resolve, reject) => get(url + path, resolve).on("error", reject)),
    publish: async (...values: Buffer[]) => {
      for (const value of [...values, Buffer.from("the end")]) await producer.send({ value });
    },
    heldMiB: async () => Number(await (await fetch(`${url}/held`)).json()) / MIB,
  };
}

/** Returns the whole MiB that arrive before the last message, and the code of a gap just before it. */
async function readAll(response: IncomingMessage): Promise<[number, string | undefined]> {
  let [bytes, tail] = [0, ""];
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    tail = tail.slice(-500) + chunk.subarray(-500).toString();
    if (tail.includes("the end")) return [Math.floor(bytes / MIB), /"code":"(\w+)"/.exec(tail)?.[1]];
  }
  throw new Error(`the stream ended after ${bytes} bytes`);
}

it.each(["/own", "/shared", "/text"])("%s sends an event at the limit, and reports a gap above it", async (path) => {
  const { open, publish } = await setUp();
  const reading = readAll(await open(path));
  // One such character doubles the size of a string.
  await publish(Buffer.alloc(LIMIT, "x").fill("€", 0, 3), Buffer.alloc(LIMIT + 1));
  expect(await reading).toEqual([42, "UNREADABLE"]);
});

it("reports a gap if the result of map exceeds the limit", async () => {
  const { open, publish } = await setUp();
  const reading = readAll(await open("/json"));
  await publish(Buffer.alloc(LIMIT - 200, "x").fill("€", 0, 3), Buffer.alloc(LIMIT));
  expect(await reading).toEqual([42, "TOO_LARGE"]);
});

it("sends a message of line breaks", async () => {
  const { open, publish } = await setUp();
  const reading = readAll(await open("/own"));
  await publish(Buffer.alloc(10 * MIB, "\n"));
  expect(await reading).toEqual([70, undefined]);
});

it.each([
  ["/own", 60, 5],
  ["/shared", 60, 5],
  ["/text", 300, 1],
])("%s sends %i clients %i MiB each", async (path, clients, size) => {
  const { open, publish } = await setUp();
  const responses = await Promise.all(Array.from({ length: clients }, () => open(path)));
  // A client that only starts to read after a slow publish would count as stalled.
  const [read] = await Promise.all([Promise.all(responses.map(readAll)), publish(Buffer.alloc(size * MIB, "x"))]);
  expect(read).toEqual(responses.map(() => [size, undefined]));
});

it.each(["/own", "/shared", "/text"])("%s bounds the memory of clients that never read", async (path) => {
  const { open, publish, heldMiB } = await setUp();
  for (let count = 0; count < 10; count++) await open(path);
  const reading = readAll(await open(path));
  await publish(Buffer.alloc(18 * MIB, "x"));
  expect(await reading).toEqual([18, undefined]);
  expect(await heldMiB()).toBeLessThan(135);
});
