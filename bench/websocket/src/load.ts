import { once } from "node:events";
import { PulsarClient } from "@pulsewire/client";
import { WebSocket } from "ws";
import type { Service } from "./services.ts";

/** Workloads, each run on a single session. `consume` also acknowledges. */
export const LOADS = ["produce", "produce-batched", "consume"] as const;
export type Load = (typeof LOADS)[number];

/** Payload size before base64 encoding. */
export const SIZE_BYTES = 1024;

const MAX_PENDING_SENDS = 1000;
const PATH = "persistent/public/default";

/** A running workload that counts its messages. */
export interface Session {
  count(): number;
  close(): Promise<void>;
}

/** Runs a workload until the session is closed. */
export async function startLoad(load: Load, { url }: Service, topic: string, subscription: string): Promise<Session> {
  return load === "consume"
    ? await consume(`${url}/ws/v2/consumer/${PATH}/${topic}/${subscription}?subscriptionInitialPosition=Earliest`)
    : await produce(`${url}/ws/v2/producer/${PATH}/${topic}?batchingEnabled=${load === "produce-batched"}`);
}

async function produce(url: string): Promise<Session> {
  const webSocket = await connect(url);
  const text = JSON.stringify({ payload: Buffer.alloc(SIZE_BYTES, "x").toString("base64"), context: "1" });
  let replies = 0;
  webSocket.on("message", (reply: Buffer) => {
    if (!reply.includes('"result":"ok"')) throw new Error(`failed to publish: ${reply.toString()}`);
    replies += 1;
    webSocket.send(text);
  });
  for (let open = 0; open < MAX_PENDING_SENDS; open++) webSocket.send(text);
  return { count: () => replies, close: () => end(webSocket) };
}

async function consume(url: string): Promise<Session> {
  const webSocket = await connect(url);
  let messages = 0;
  webSocket.on("message", (message: Buffer) => {
    messages += 1;
    // Avoid JSON.parse to keep the load generator cheap.
    const start = message.indexOf('"messageId":"') + 13;
    webSocket.send(`{"messageId":"${message.toString("latin1", start, message.indexOf(34, start))}"}`);
  });
  return { count: () => messages, close: () => end(webSocket) };
}

/** Preloads a topic. */
export async function fill({ serviceUrl }: Service, topic: string, messages: number): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic, blockIfQueueFull: true, maxPendingMessages: 10_000 });
  const value = Buffer.alloc(SIZE_BYTES, "x");
  const sending: Promise<unknown>[] = [];
  for (let sent = 0; sent < messages; sent++) {
    sending.push(producer.send({ value }));
    if (sending.length === 10_000) await Promise.all(sending.splice(0));
  }
  await Promise.all(sending);
}

async function connect(url: string): Promise<WebSocket> {
  const webSocket = new WebSocket(url, { perMessageDeflate: false, skipUTF8Validation: true });
  await once(webSocket, "open");
  return webSocket;
}

async function end(webSocket: WebSocket): Promise<void> {
  const closed = once(webSocket, "close");
  webSocket.terminate();
  await closed;
}
