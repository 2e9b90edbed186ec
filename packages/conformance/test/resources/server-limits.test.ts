// @module-tag long
// Tries the limits of docs/reference/limits.md on servers with the smallest supported heap.
import { type ChildProcess, fork } from "node:child_process";
import { on, once } from "node:events";
import { connect } from "node:net";
import { EmbeddedBroker } from "@pulsewire/broker";
import { type ProducerMessage, type ProducerOptions, PulsarClient, Schema } from "@pulsewire/client";
import {
  BatchWriter,
  compressionRegistry,
  encodeCommand,
  encodeSendFrame,
  type MessageMetadata,
  type SchemaInfo,
} from "@pulsewire/protocol";
import { packKeyValueSchema } from "@pulsewire/protocol/internal";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";

const MIB = 1024 * 1024;
const NAMESPACE = "persistent/public/default";
const WAIT = { timeout: 30_000, interval: 100 };
/** The most empty messages that fit the memory limit of 128 MiB are between these two. */
const [BATCH_BELOW, BATCH_ABOVE] = [490_000, 495_000];

interface Delivery {
  readonly messageId: string;
  readonly payload: string;
  readonly key?: string;
  readonly redeliveryCount: number;
  readonly result?: string;
  readonly skipped?: string[];
}

let child: ChildProcess;
let urls: { readonly serviceUrl: string; readonly httpUrl: string };
let client: PulsarClient;
let outside: EmbeddedBroker;
const published = new Set<string>();

beforeAll(async () => {
  outside = await EmbeddedBroker.start();
});
afterAll(() => outside.close());

function useServer(kind: string, heapMiB = 256): void {
  beforeAll(async () => {
    const execArgv = [`--max-old-space-size=${heapMiB}`, "--expose-gc"];
    child = fork(new URL("small-server.mjs", import.meta.url), [kind, outside.serviceUrl], { execArgv });
    urls = await nextAnswer();
    client = new PulsarClient({ serviceUrl: urls.serviceUrl, memoryLimitBytes: 0 });
  });
  afterAll(async () => {
    await client.close();
    child.kill();
  });
}

async function nextAnswer<T>(): Promise<T> {
  for await (const [answer] of on(child, "message", { close: ["exit"] })) return answer as T;
  throw new Error("the server exited");
}

/** Returns the MiB in use, or the number of messages in a topic (-1 if that fails). */
function ask(question: { inspect?: string } = {}): Promise<number> {
  child.send(question);
  return nextAnswer();
}

/** Fills a topic, once for each broker. A number is the size of a payload. */
async function publish(
  topic: string,
  messages: readonly (number | ProducerMessage<Uint8Array>)[],
  options: Partial<ProducerOptions<Uint8Array>> = {},
): Promise<void> {
  if (published.has(urls.serviceUrl + topic)) return;
  published.add(urls.serviceUrl + topic);
  await (await client.subscribe({ topic, subscription: "keep" })).close();
  await using producer = await client.createProducer({
    compressionType: "ZSTD",
    batchingEnabled: false,
    ...options,
    topic,
  });
  for (const each of messages) await producer.send(typeof each === "number" ? { value: Buffer.alloc(each) } : each);
}

async function open(path: string): Promise<{ socket: WebSocket; next: () => Promise<Delivery> }> {
  const socket = new WebSocket(`${urls.httpUrl}/ws/${path}`, { perMessageDeflate: false, maxPayload: 0 });
  onTestFinished(() => socket.terminate());
  const closed = new Promise<number>((resolve) => socket.once("close", resolve));
  const messages = on(socket, "message", { close: ["close"] });
  await once(socket, "open");
  const next = async (): Promise<Delivery> => {
    const { done, value } = await messages.next();
    if (done) throw new Error(`closed with ${await closed}`);
    return JSON.parse(String(value[0])) as Delivery;
  };
  return { socket, next };
}

const reader = (topic: string): string => `v2/reader/${NAMESPACE}/${topic}?messageId=earliest`;
const consumer = (topic: string, name: string): string =>
  `v2/consumer/${NAMESPACE}/${topic}/${name}?subscriptionInitialPosition=Earliest`;
const sizeOf = ({ payload }: Delivery): number => Buffer.byteLength(payload, "base64");

/** Opens a binary connection and registers producer 1. A send resolves with false if the broker disconnects. */
async function rawProducer(topic: string): Promise<(frame: Uint8Array) => Promise<boolean>> {
  await publish(topic, []);
  const socket = connect(Number(new URL(urls.serviceUrl).port), "127.0.0.1").on("error", () => {});
  onTestFinished(() => void socket.destroy());
  const send = (frame: Uint8Array): Promise<boolean> =>
    new Promise((resolve) =>
      socket
        .once("data", () => resolve(true))
        .once("close", () => resolve(false))
        .write(frame),
    );
  await send(encodeCommand("CONNECT", { clientVersion: "test", protocolVersion: 19 }));
  await send(encodeCommand("PRODUCER", { topic: `persistent://public/default/${topic}`, producerId: 1, requestId: 1 }));
  return send;
}

function sendFrame(payload: Uint8Array, metadata: Partial<MessageMetadata> = {}): Buffer {
  const send = { producerId: 1, sequenceId: 0, numMessages: metadata.numMessagesInBatch ?? 1 };
  return encodeSendFrame(send, { producerName: "p", sequenceId: 0, publishTime: 1, ...metadata }, payload);
}

/** Publishes batches of equal messages, which no producer would make this large. */
async function publishBatches(topic: string, ...batches: [count: number, partitionKey?: string][]): Promise<void> {
  const send = await rawProducer(topic);
  for (const [count, partitionKey] of batches) {
    const writer = new BatchWriter();
    writer.add(partitionKey === undefined ? {} : { partitionKey }, new Uint8Array(0));
    const batch = Buffer.alloc(count * writer.sizeBytes, writer.bytes());
    const compressed = (await compressionRegistry.load("ZLIB")).compress(batch);
    await send(sendFrame(compressed, { numMessagesInBatch: count, compression: 2, uncompressedSize: batch.length }));
  }
}

describe("idle sessions of a small gateway", () => {
  useServer("gateway");

  it("refuses sessions whose partitions would fill the heap, until others close", { timeout: 120_000 }, async () => {
    const request = { method: "PUT", body: "100", headers: { "content-type": "application/json" } };
    await fetch(`${outside.webServiceUrl}/admin/v2/${NAMESPACE}/wide/partitions`, request);
    const sockets: WebSocket[] = [];
    const fill = async (pathOf: () => string): Promise<void> => {
      while (sockets.length < 100) sockets.push((await open(pathOf())).socket);
    };
    // Readers with one name would share their partitions.
    const ownReader = (): string => `${reader("wide")}&readerName=r${sockets.length}`;
    await expect(fill(ownReader)).rejects.toThrow("503");
    await expect(fill(() => `v2/producer/${NAMESPACE}/wide`)).rejects.toThrow("503");
    expect(sockets.length).toBeGreaterThan(70);
    expect(await ask()).toBeLessThan(170);
    sockets[0]?.close();
    await vi.waitFor(() => open(ownReader()), WAIT);
  });
});

describe.each(["gateway", "express", "broker"])("WebSocket sessions of a small %s", (kind) => {
  useServer(kind);

  it("delivers 64 MiB, reports one byte more as skipped, and keeps neither", async () => {
    await publish("large", [64 * MIB + 1, 64 * MIB]);
    const before = await ask();
    const message = await (await open(reader("large"))).next();
    expect([sizeOf(message), message.skipped?.length]).toEqual([64 * MIB, 1]);
    await expect.poll(ask, WAIT).toBeLessThan(before + 16);
  });

  it("accepts a text message of 1 MiB, and closes at one byte more", async () => {
    const { socket, next } = await open(`v2/producer/${NAMESPACE}/frames`);
    socket.send('{"payload":""}'.padEnd(MIB));
    expect(await next()).toMatchObject({ result: "ok" });
    socket.send('{"payload":""}'.padEnd(MIB + 1));
    await expect(next()).rejects.toThrow("1009");
  });

  it("serves a reader within the memory limit beside sessions that never read", async () => {
    await publish("backlog", Array<number>(4).fill(8 * MIB));
    const before = await ask();
    for (let index = 0; index < 4; index++) {
      const several = `v3/consumer/m${kind}${index}?topics=backlog,frames&subscriptionInitialPosition=Earliest`;
      for (const path of [reader("backlog"), consumer("backlog", kind + index), several])
        (await open(path)).socket.pause();
    }
    const { next } = await open(reader("backlog"));
    for (let index = 0; index < 4; index++) {
      expect(sizeOf(await next())).toBe(8 * MIB);
      expect(await ask()).toBeLessThan(before + 128);
    }
  });
});

describe("a small gateway", () => {
  useServer("gateway");

  it("delivers a chunked message of 64 MiB, and skips a larger one", async () => {
    await publish("chunks", [64 * MIB + 1, 64 * MIB], { compressionType: "NONE", chunkingEnabled: true });
    const message = await (await open(reader("chunks"))).next();
    expect([sizeOf(message), message.skipped]).toEqual([64 * MIB, expect.any(Array)]);
  });

  it("makes the WebSocket client's reader emit the entries that it skips", async () => {
    await using sockets = new PulsarWebSocketClient({ serviceUrl: urls.httpUrl.replace("http", "ws") });
    const live = await sockets.createReader({ topic: "gap", startMessageId: "earliest" });
    const onSkipped = vi.fn();
    live.on("skipped", onSkipped);
    await publish("gap", [1, 64 * MIB + 1, 2, 3]);
    for (const size of [1, 2, 3]) expect((await live.readNext()).data).toHaveLength(size);
    expect(onSkipped.mock.calls).toEqual([[[expect.any(String)]]]);
  });

  it("delivers a batch just within the memory limit to two readers, and skips a larger one", async () => {
    await publishBatches("many", [BATCH_ABOVE], [BATCH_BELOW]);
    const read = async (): Promise<unknown> => {
      const { socket, next } = await open(reader("many"));
      return (await next().finally(() => socket.terminate())).skipped?.length;
    };
    expect(await Promise.all([read(), read()])).toEqual([1, 1]);
  });

  it("delivers 5 MiB of metadata that JSON must escape, and skips more", async () => {
    const keyOf = (length: number): string => "€".padEnd(length, "\0");
    await publishBatches("keys", [1, keyOf(15.9 * MIB)], [1, keyOf(5 * MIB + 1)], [1, keyOf(5 * MIB - 100)]);
    const { key, skipped } = await (await open(reader("keys"))).next();
    expect([key?.length, skipped?.length]).toEqual([5 * MIB - 100, 2]);
  });

  it("keeps no payloads for the ack timeout, and counts those kept for dead letters", async () => {
    await publish("unacked", Array<number>(140).fill(MIB));
    const before = await ask();
    const timed = await open(`${consumer("unacked", "timed")}&ackTimeoutMillis=600000`);
    for (let index = 0; index < 140; index++) await timed.next();
    expect(await ask()).toBeLessThan(before + 16);
    const final = await open(
      `${consumer("unacked", "final")}&subscriptionType=Shared&maxRedeliverCount=1&negativeAckRedeliveryDelay=100`,
    );
    const readAll = async (): Promise<void> => {
      for (let index = 0; index < 280; index++) {
        const { messageId, redeliveryCount } = await final.next();
        if (redeliveryCount === 0) final.socket.send(JSON.stringify({ type: "negativeAcknowledge", messageId }));
      }
    };
    await expect(readAll()).rejects.toThrow("1013");
  });
});

async function pull(topic: string): Promise<{ readonly key?: string; readonly data: string }[]> {
  const response = await fetch(`${urls.httpUrl}/pull/${topic}?max=100&waitMs=30000`, { method: "POST" });
  return ((await response.json()) as { messages: [] }).messages;
}

/** Returns the data of a stream's first event. */
async function firstEvent(topic: string): Promise<string | undefined> {
  let text = "";
  for await (const piece of (await fetch(`${urls.httpUrl}/stream/${topic}`)).body ?? []) {
    text += Buffer.from(piece).toString();
    const data = /^data: (.{1,200})/m.exec(text)?.[1];
    if (data !== undefined) return data;
  }
  return undefined;
}

describe("the routes of a small Express app", () => {
  useServer("express");

  it("ends a pull response at 16 MiB, and leaves the rest to the next pull", async () => {
    // JSON writes each of these keys as 3 MiB.
    await publishBatches("full", [8, "\0".repeat(MIB / 2)]);
    expect([(await pull("full")).length, (await pull("full")).length]).toEqual([6, 2]);
  });

  it("skips more than 5 MiB of metadata, and a chunked message over 64 MiB", async () => {
    await publishBatches("unfit", [1, "k".repeat(5 * MIB + 1)]);
    await using producer = await client.createProducer({
      topic: "unfit",
      batchingEnabled: false,
      chunkingEnabled: true,
    });
    await producer.send({ value: Buffer.alloc(64 * MIB + 1) });
    await producer.send({ value: Buffer.from("end") });
    expect((await pull("unfit")).map(({ data }) => data.length)).toEqual([4]);
    expect(await firstEvent("unfit")).toContain("UNREADABLE");
  });
});

describe("the routes of an Express app with a memory limit of 1 GiB", () => {
  useServer("express", 4096);

  it("skips a message that decompresses to more than 256 MiB", async () => {
    await publish("huge", [256 * MIB + 1, 3]);
    expect((await pull("huge")).map(({ data }) => data.length)).toEqual([4]);
    expect(await firstEvent("huge")).toContain("UNREADABLE");
  });
});

describe("a small embedded broker", () => {
  useServer("broker");

  async function statusOf(path: string, init?: RequestInit): Promise<number> {
    const response = await fetch(`${urls.httpUrl}/admin/v2/${path}`, init);
    await response.body?.cancel();
    return response.status;
  }

  async function compact(topic: string): Promise<string> {
    await statusOf(`${NAMESPACE}/${topic}/compaction`, { method: "PUT" });
    return vi.waitUntil(async () => {
      const response = await fetch(`${urls.httpUrl}/admin/v2/${NAMESPACE}/${topic}/compaction`);
      const { status } = (await response.json()) as { status: string };
      return status !== "RUNNING" && status;
    }, WAIT);
  }

  const post = (topic: string, body: string): Promise<number> =>
    statusOf(`schemas/public/default/${topic}/schema`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });

  it("answers a frame just within 5 MiB and 10 KiB, and disconnects above", async () => {
    const send = await rawProducer("frame");
    const fitting = 5 * MIB + 10 * 1024 - sendFrame(Buffer.alloc(0)).length;
    expect([await send(sendFrame(Buffer.alloc(fitting))), await send(sendFrame(Buffer.alloc(fitting + 5)))]).toEqual([
      true,
      false,
    ]);
  });

  it.each([
    [256 * MIB - 100, [true, 1, "SUCCESS"]],
    [256 * MIB + 1, [false, -1, "ERROR"]],
  ])("peeks, inspects and compacts %i decompressed bytes: %j", async (size, expected) => {
    const topic = `size${size}`;
    const writer = new BatchWriter(size + 100);
    writer.add({ partitionKey: "k" }, Buffer.alloc(size));
    const compressed = (await compressionRegistry.load("ZSTD")).compress(writer.bytes());
    await (await rawProducer(topic))(
      sendFrame(compressed, { numMessagesInBatch: 1, compression: 3, uncompressedSize: writer.sizeBytes }),
    );
    const isPeeked = (await statusOf(`${NAMESPACE}/${topic}/subscription/keep/position/1`)) === 200;
    expect([isPeeked, await ask({ inspect: topic }), await compact(topic)]).toEqual(expected);
  });

  it("limits an HTTP request to 16 KiB of headers and 4 MiB of body", async () => {
    const withHeader = (length: number): Promise<number> =>
      statusOf("clusters", { headers: { a: "a".repeat(length) } });
    expect([await withHeader(16_000), await withHeader(16_385)]).toEqual([200, 431]);
    const withBody = (length: number): Promise<number> => post("body", '{"type":"STRING","schema":""}'.padEnd(length));
    expect([await withBody(4 * MIB), await withBody(4 * MIB + 1)]).toEqual([200, 413]);
  });

  const times = <T>(length: number, create: (index: number) => T): T[] => Array.from({ length }, (_, i) => create(i));
  const record = (fields: object[], name = "R"): object => ({ type: "record", name, fields });
  const schemaOf = (type: SchemaInfo["type"], json: unknown): SchemaInfo => ({
    name: "",
    type,
    schemaData: Buffer.from(JSON.stringify(json)),
    properties: {},
  });
  const avro = (fields: object[], extra: object = {}): SchemaInfo => schemaOf("AVRO", { ...record(fields), ...extra });
  const field = (tag: number, bytes: Buffer): Buffer =>
    Buffer.concat([Buffer.of(8 * tag + 2, 128 | (bytes.length & 127), bytes.length >> 7), bytes]);
  const protobuf = (name: string, unknownFields: number, packageName = ""): SchemaInfo => {
    const file = field(
      1,
      Buffer.concat([
        field(1, Buffer.from("f")),
        field(2, Buffer.from(packageName)),
        field(4, field(1, Buffer.from(name))),
      ]),
    );
    const set = Buffer.concat([file, Buffer.alloc(2 * unknownFields, "1200", "hex")]);
    return schemaOf("PROTOBUF_NATIVE", {
      fileDescriptorSet: set.toString("base64"),
      rootFileDescriptorName: "f",
      rootMessageTypeName: name,
    });
  };
  const pair = (depth: number): SchemaInfo =>
    depth === 0 ? avro([]) : packKeyValueSchema({ key: avro([]), value: pair(depth - 1), encodingType: "INLINE" });
  const defaults = (count: number): SchemaInfo => {
    const items = record(
      times(1000, (i) => ({ name: `f${i}`, type: "int", default: 0 })),
      "W",
    );
    return avro([{ name: "a", type: { type: "array", items }, default: times(count, () => ({})) }]);
  };

  it.each<[string, number, number, (size: number) => SchemaInfo[]]>([
    ["JSON levels", 1000, 1001, (size) => [avro([], { a: JSON.parse("[".repeat(size - 1) + "]".repeat(size - 1)) })]],
    ["JSON objects", 750_000, 760_000, (size) => [avro([], { a: times(size, () => ({})) })]],
    ["key/value levels", 8, 9, (size) => [pair(size)]],
    [
      "Avro names of 100,000 characters",
      99,
      101,
      (size) => [
        avro(
          times(size - 1, (i) => ({ name: `f${i}`, type: record([], `N${i}`) })),
          { namespace: "n".repeat(100_000) },
        ),
      ],
    ],
    ["thousand Avro steps", 980, 1010, (size) => [avro([]), defaults(size)]],
    ["Protobuf fields", 249_990, 250_001, (size) => [protobuf("M", size)]],
    ["characters of a Protobuf name", 1000, 1001, (size) => [protobuf("M".repeat(size), 0)]],
    ["characters of a Protobuf package", 1000, 1001, (size) => [protobuf("M", 0, "p".repeat(size))]],
  ])("limits the %s of a schema: accepts %i, rejects %i", async (name, below, above, create) => {
    const register = async (size: number): Promise<void> => {
      const topic = `${name.replace(/\W/g, "")}${size}`;
      for (const info of create(size))
        await (await client.createProducer({ topic, schema: { ...Schema.bytes, info } })).close();
    };
    await register(below);
    await expect(register(above)).rejects.toThrow(/schema/i);
    expect(await statusOf("clusters")).toBe(200);
  });

  it("inspects and compacts a batch just within the memory limit, but no larger one", async () => {
    await publishBatches("below", [BATCH_BELOW]);
    await publishBatches("above", [BATCH_ABOVE]);
    expect([await compact("below"), await compact("above")]).toEqual(["SUCCESS", "ERROR"]);
    await publishBatches("fewer", [131_072]);
    await publishBatches("more", [131_073]);
    expect([await ask({ inspect: "fewer" }), await ask({ inspect: "more" })]).toEqual([131_072, -1]);
  });
});
