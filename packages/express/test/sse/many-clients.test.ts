// @module-tag long
import { once } from "node:events";
import { type AddressInfo, connect, type Socket } from "node:net";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { addCleanup, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const WAIT_OPTIONS = { timeout: 50_000, interval: 100 };
const CLIENTS = 1000;
const MESSAGES = 40;

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

/** Returns the live memory in MiB. */
function usedMemory(): number {
  collectGarbage();
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 2 ** 20;
}

function openHandles(): number {
  return process.getActiveResourcesInfo().filter((type) => type === "TCPSocketWrap").length;
}

/** A client reads, never reads, disconnects after the stream starts, or disconnects before it starts. */
const KINDS = ["reads", "reads", "reads", "stalls", "leaves", "vanishes"] as const;

it.each(["a reader each", "one reader"] as const)(
  "serves 1000 clients with %s without leaks, even if some stall or disconnect",
  async (readers) => {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const options = { topic, maxConnections: CLIENTS, receiverQueueSize: 10 };
    const app = express().get("/", readers === "a reader each" ? pulsar.sse(options) : pulsar.sse.shared(options));
    const { server } = await serve(app);
    const { port } = server.address() as AddressInfo;
    const producer = await pulsar.client.createProducer({ topic });
    const [memory, handles] = [usedMemory(), openHandles()];

    const texts = new Map<Socket, string>();
    const open = async (index: number): Promise<Socket> => {
      const socket = connect(port, "127.0.0.1");
      addCleanup(() => socket.destroy());
      socket.on("error", () => {});
      await once(socket, "connect");
      socket.write("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
      const does = KINDS[index % KINDS.length];
      if (does === "vanishes") return socket.destroy();
      if (does === "stalls") return socket;
      await once(socket, "readable");
      if (does === "leaves") return socket.destroy();
      texts.set(socket, "");
      return socket.on("data", (chunk: Buffer) => texts.set(socket, `${texts.get(socket)}${chunk.toString("latin1")}`));
    };
    const sockets: Socket[] = [];
    for (let opened = 0; opened < CLIENTS; opened += 50) {
      sockets.push(...(await Promise.all(Array.from({ length: 50 }, (_, index) => open(opened + index)))));
    }
    for (let sent = 0; sent < MESSAGES; sent++) {
      await producer.send({ value: Buffer.from(`<${String(sent).padEnd(1000)}>`) });
    }
    await vi.waitFor(() => {
      for (const text of texts.values()) expect(text.split("<").length - 1).toBe(MESSAGES);
    }, WAIT_OPTIONS);
    const order = Array.from({ length: MESSAGES }, (_, index) => String(index));
    for (const text of texts.values()) {
      expect(Array.from(text.matchAll(/<(\d+)/g), ([, value]) => value)).toEqual(order);
    }

    for (const socket of sockets) socket.destroy();
    texts.clear();
    if (readers === "one reader") await pulsar.close();
    else await producer.close();
    await vi.waitFor(() => {
      expect(broker.topics.get(topic).consumers).toEqual([]);
      expect(pulsar.client.statistics()).toEqual([]);
      expect(openHandles()).toBeLessThanOrEqual(handles);
    }, WAIT_OPTIONS);
    await vi.waitFor(() => expect(usedMemory() - memory).toBeLessThan(30), WAIT_OPTIONS);
  },
);
