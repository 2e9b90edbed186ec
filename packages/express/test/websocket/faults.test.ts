import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { MemoryCryptoKeyReader } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import type { WebSocketOptions } from "../../src/index.ts";
import { addCleanup, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const WAIT = { timeout: 20_000, interval: 10 };

const fail = (): never => {
  throw new Error("bug");
};

async function start(options: Partial<WebSocketOptions> = {}) {
  const lines: string[] = [];
  const log = (message: string): void => void lines.push(message);
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger: { ...silentLogger, error: log } });
  const { server, url } = await serve(express());
  pulsar
    .websocket({ allowTopics: "any", ...options, logger: { ...silentLogger, warn: log, error: log } })
    .attach(server);
  addCleanup(() => broker.faults.clear());
  const open = async (kind: string, rest: string): Promise<WebSocket> => {
    const webSocket = new WebSocket(`${url.replace("http", "ws")}/ws/v2/${kind}/persistent/public/default/${rest}`);
    addCleanup(() => webSocket.terminate());
    await once(webSocket, "open");
    return webSocket;
  };
  return { pulsar, lines, open };
}

it.each<[string, Partial<WebSocketOptions>]>([
  ["authorize", { authorize: fail }],
  ["mapTopic", { mapTopic: fail }],
  ["clientAddress", { clientAddress: fail, maxSessionsPerAddress: 1 }],
])("prints that %s failed, and limits repeats", async (name, options) => {
  const { pulsar, lines, open } = await start(options);
  for (let i = 0; i < 12; i++) await expect(open("reader", "t")).rejects.toThrow("500");
  await pulsar.close();
  expect(lines).toEqual([...Array(10).fill(`${name} failed: bug`), expect.stringContaining(`2 more ${name} failures`)]);
});

it("prints a refused reconnect", async () => {
  const { lines, open } = await start();
  await open("reader", "revoked");
  broker.faults.refuseLookups({ topic: "revoked", error: "AuthorizationError", times: Infinity });
  await broker.faults.unload("revoked");
  await vi.waitFor(() => expect(lines[0]).toMatch(/revoked is refused and keeps trying to reconnect.*grant/), WAIT);
});

it("prints that the key reader has no key for a message", async () => {
  const { pulsar, lines, open } = await start({ cryptoKeyReader: { getPublicKey: fail, getPrivateKey: fail } });
  await open("consumer", "encrypted/s");
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" });
  const publicKeys = { k: publicKey.export({ type: "spki", format: "pem" }) };
  const encryption = { encryptionKeys: ["k"], cryptoKeyReader: new MemoryCryptoKeyReader({ publicKeys }) };
  const producer = await pulsar.client.createProducer({ topic: "encrypted", ...encryption });
  await producer.send({ value: Buffer.from("a") });
  await vi.waitFor(() => expect(lines[0]).toMatch(/^cryptoKeyReader failed: .*cannot be decrypted/), WAIT);
});

it("publishes the keys of other partitions while one has no broker, and waits with the rest", async () => {
  await new PulsarAdmin({ serviceUrl: broker.webServiceUrl }).topics.createPartitionedTopic("moving", 2);
  const { lines, open } = await start();
  const producer = await open("producer", "moving");
  const replies: unknown[] = [];
  producer.on("message", (data: Buffer) => replies.push(JSON.parse(String(data))));
  const outage = broker.faults.refuseLookups({ topic: "moving-partition-0", times: Infinity });
  await broker.faults.unload("moving-partition-0");
  await outage.hit();

  // Each key hashes to the partition of that number.
  for (const key of ["0", "1"]) producer.send(JSON.stringify({ payload: "", key, context: key }));
  await vi.waitUntil(() => replies.length === 1, WAIT);
  outage.remove();
  await vi.waitUntil(() => replies.length === 2, WAIT);
  expect(replies).toMatchObject(["1", "0"].map((context) => ({ result: "ok", context })));
  expect(lines).toEqual([]);
});

it("opens a producer while one partition has no broker", async () => {
  await new PulsarAdmin({ serviceUrl: broker.webServiceUrl }).topics.createPartitionedTopic("lost", 2);
  const { open } = await start();
  broker.faults.refuseLookups({ topic: "lost-partition-0", times: Infinity });
  const producer = await open("producer", "lost");
  producer.send(JSON.stringify({ payload: "", key: "1" }));
  const [reply] = await once(producer, "message");
  expect(JSON.parse(String(reply))).toMatchObject({ result: "ok" });
});
