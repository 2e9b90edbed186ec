import {
  ConnectError,
  MemoryCryptoKeyReader,
  type ProducerOptions,
  type PulsarClient,
  type Reader,
} from "@pulsewire/client";
import type { GatewayClient, GatewayOptions } from "@pulsewire/gateway";
import { type ReaderOptions, Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../../src/broker/broker-adapter.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { createCurveKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../../src/suite/receiving.ts";
import { connectWebSocket } from "../../../src/suite/web-socket.ts";
import { JsonSession } from "../../../src/websocket/json-session.ts";
import { RecordedSession } from "../../../src/websocket/recorded-session.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const POLL = { timeout: 30_000, interval: 5 };
const backoff = { initialMs: 5, maxMs: 20 };

/** Starts a gateway, and tracks the readers that it creates. Each page's `seen` has its values and gap codes. */
async function setUp(
  context: BehaviourContext<BrokerUnderTest>,
  partitions = 0,
  hasFactory = false,
  maxTotalBufferedBytes?: number,
) {
  const { admin, connect, namespace, topic } = context;
  await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const toBroker = await context.startProxy();
  const readers: Reader<unknown>[] = [];
  let onFailed: (() => void) | undefined;
  const createClient = (): GatewayClient => {
    const client = connect({ serviceUrl: toBroker.serviceUrl, backoff });
    const createReader = async (...args: Parameters<PulsarClient["createReader"]>) => {
      if (onFailed !== undefined) {
        onFailed();
        onFailed = undefined;
        throw new ConnectError("no broker");
      }
      const reader = await client.createReader(...args);
      readers.push(reader);
      return reader;
    };
    return { createReader, close: () => client.close() } as unknown as GatewayClient;
  };
  const options: GatewayOptions = { client: hasFactory ? createClient : createClient(), maxTotalBufferedBytes };
  const { url, close } = await serveGateway(options);
  context.onEnd(close);
  const client = connect();
  const send = async (values: string[], more: Partial<ProducerOptions> = {}): Promise<void> => {
    await using producer = await client.createProducer({ topic, ...more });
    await sendAll(producer, values);
  };
  const open = async (more: Partial<ReaderOptions<string>> = {}, token?: string) => {
    const page = connectWebSocket(context, { serviceUrl: url.replace("http", "ws"), token });
    const reader = await page.createReader({ topic, schema: Schema.string, ...more });
    const seen: string[] = [];
    reader.on("gap", ({ code }) => void seen.push(code));
    reader.on("stateChange", ({ state }) => state === "reconnecting" && seen.push(state));
    const read = async (count = 1): Promise<string[]> => {
      for (let left = count; left > 0; left--) seen.push((await reader.readNext({ timeoutMs: 20_000 })).value);
      return seen;
    };
    return { reader, seen, read };
  };
  /** A client that knows only Pulsar's protocol. */
  const openPlain = async (query = "", name = topic) => {
    const session = await JsonSession.open(url, `reader/${name.replace("://", "/")}?${query}`);
    const seen: string[] = [];
    const read = async (count = 1): Promise<string[]> => {
      for (let left = count; left > 0; left--) {
        const message = await session.receive();
        session.acknowledge(message);
        seen.push(message.payload);
      }
      return seen;
    };
    return { session, seen, read };
  };
  const openReaders = (): number => readers.filter(({ state }) => state !== "closed").length;
  const expectReaders = (count: number): Promise<void> => expect.poll(openReaders, POLL).toBe(count);
  const failNextReader = (): Promise<void> =>
    new Promise((resolve) => {
      onFailed = resolve;
    });
  return { send, open, openPlain, expectReaders, readers, toBroker, close, failNextReader, url };
}

async function deleteMessages({ admin, broker, topic }: BehaviourContext<BrokerUnderTest>): Promise<void> {
  // Apache Pulsar keeps the open ledger.
  if (broker.name !== "embedded") await admin.topics.unload(topic);
  const url = `${broker.adminUrl}/admin/v2/${topic.replace("://", "/")}/truncate`;
  expect((await fetch(url, { method: "DELETE" })).ok).toBe(true);
}

/** Sends one of the two chunks of the message "aa". */
async function sendHalf({ connectRaw, topic }: BehaviourContext<BrokerUnderTest>, chunkId: number): Promise<void> {
  const raw = await createProducer(await connectRaw(), topic);
  await raw.send("a", { metadata: { uuid: "a", chunkId, numChunksFromMsg: 2, totalChunkMsgSize: 2 } });
}

onEachBroker(
  "WebSocket readers of one topic",
  (behaviour, broker) => {
    for (const kind of ["open", "openPlain"] as const) {
      const clients = kind === "open" ? "our clients" : "other clients";

      behaviour(`share one reader, and each start at its own position, for ${clients}`, async (context) => {
        const { send, expectReaders, open, openPlain, readers } = await setUp(context);
        await send(["old"]);
        const [first, second] = [await { open, openPlain }[kind](), await { open, openPlain }[kind]()];
        await expectReaders(1);
        await send(numbered(50));
        const late = await { open, openPlain }[kind]();
        const early = await (kind === "open" ? open({ startMessageId: "earliest" }) : openPlain("messageId=earliest"));
        await expectReaders(1);
        const created = readers.length;
        await send(["last"]);
        for (const page of [first, second]) expect(await page.read(51)).toEqual([...numbered(50), "last"]);
        expect(await late.read()).toEqual(["last"]);
        expect(await early.read(52)).toEqual(["old", ...numbered(50), "last"]);
        expect(readers).toHaveLength(created);
      });

      behaviour(`read alone while they are behind, and then share again, for ${clients}`, async (context) => {
        const { send, expectReaders, open, openPlain } = await setUp(context, 3);
        const fast = await { open, openPlain }[kind]();
        const slow = await (kind === "open" ? open({ receiverQueueSize: 20 }) : openPlain("receiverQueueSize=20"));
        await expectReaders(1);
        const values = numbered(1500);
        const partitionOf = (value: string): number => Number(value.slice(2)) % 3;
        for (const partition of [0, 1, 2]) {
          const own = values.filter((value) => partitionOf(value) === partition);
          await send(own, { topic: `${context.topic}-partition-${partition}`, batchingMaxMessages: 7 });
        }
        await fast.read(1500);
        await slow.read(100);
        await expectReaders(2);
        await slow.read(1400);
        await expectReaders(1);
        await send(["m-1502"], { topic: `${context.topic}-partition-2` });
        const byPartition = (seen: string[]): string[] => seen.toSorted((a, b) => partitionOf(a) - partitionOf(b));
        for (const page of [fast, slow])
          expect(byPartition(await page.read())).toEqual(byPartition([...values, "m-1502"]));
      });
    }

    behaviour("keep sharing if all of them are slower than the producer", async (context) => {
      const { send, open, expectReaders, readers } = await setUp(context);
      const pages = [await open({ receiverQueueSize: 20 }), await open({ receiverQueueSize: 20 })];
      await expectReaders(1);
      const created = readers.length;
      await send(numbered(1500));
      for (let round = 0; round < 15; round++) for (const page of pages) await page.read(100);
      for (const { seen } of pages) expect(seen).toEqual(numbered(1500));
      expect(readers).toHaveLength(created);
    });

    behaviour("do not share across credentials, and close the reader after the last one", async (context) => {
      const { open, expectReaders } = await setUp(context, 0, true);
      const pages = [];
      for (const token of ["a", "b", "a", "b", "c"]) pages.push(await open({}, token));
      await expectReaders(3);
      for (const { reader } of pages) await reader.close();
      await expectReaders(0);
    });

    behaviour("have no reader left once the gateway has closed", async (context) => {
      const { open, expectReaders, readers, close } = await setUp(context);
      await Promise.all([open(), open()]);
      await expectReaders(1);
      await close();
      expect(readers.filter(({ state }) => state !== "closed")).toEqual([]);
    });

    behaviour("each get an unreadable entry's gap, a large message and interleaved chunks", async (context) => {
      const { send, open, expectReaders } = await setUp(context);
      const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { key: createCurveKeyPair().publicKey } });
      const sizes = [2000, 100_000, 300_000].map((size) => "x".repeat(size));
      const cases: [() => Promise<unknown>, string[]][] = [
        [() => send(["secret"], { encryptionKeys: ["key"], cryptoKeyReader }), ["UNREADABLE"]],
        [
          () =>
            send(
              sizes.flatMap((value) => [value, "small"]),
              { batchingEnabled: false },
            ),
          sizes.flatMap((value) => [value, "small"]),
        ],
        [
          () =>
            sendHalf(context, 0)
              .then(() => send(["between"]))
              .then(() => sendHalf(context, 1)),
          ["between", "aa"],
        ],
      ];
      for (const [publish, expected] of cases) {
        const pages = [await open({ cryptoFailureAction: "DISCARD" }), await open({ cryptoFailureAction: "DISCARD" })];
        await expectReaders(1);
        await publish();
        await send(["after"]);
        for (const { read, seen, reader } of pages) {
          while (seen.at(-1) !== "after") await read();
          expect(seen).toEqual([...expected, "after"]);
          await reader.close();
        }
        await expectReaders(0);
      }
    });

    behaviour("each get a chunked message that begins in the ledger before another message", async (context) => {
      const { send, open, expectReaders } = await setUp(context);
      const pages = [await open(), await open()];
      await expectReaders(1);
      await send(["before"]);
      await sendHalf(context, 0);
      // Starts a new ledger.
      await context.admin.topics.unload(context.topic);
      await send(["between"]);
      await sendHalf(context, 1);
      await send(["after"]);
      for (const { read } of pages) expect(await read(3)).toEqual(["before", "between", "aa"]);
    });

    behaviour(
      "continue while the socket of one is full, which later gets everything",
      async (context) => {
        const { send, openPlain, expectReaders, readers, url } = await setUp(context);
        const healthy = await openPlain();
        const path = `reader/${context.topic.replace("://", "/")}`;
        const slow = new RecordedSession(`${url.replace("http", "ws")}/ws/v2/${path}`);
        context.onEnd(async () => slow.webSocket.terminate());
        await slow.answer;
        await expectReaders(1);
        const created = readers.length;
        slow.webSocket.pause();
        // More than the kernel's buffers and the history hold, but fewer messages than the window.
        const values = numbered(100);
        const padded = values.map((value) => value.padEnd(120_000));
        for (let at = 0; at < padded.length; at += 10) {
          await send(padded.slice(at, at + 10), { batchingEnabled: false });
          await healthy.read(10);
        }
        expect(healthy.seen.map((value) => value.trim())).toEqual(values);
        expect(readers).toHaveLength(created);
        slow.webSocket.resume();
        for (const value of values) {
          const { payload } = JSON.parse((await slow.next(20_000)) ?? "{}") as { readonly payload: string };
          expect(Buffer.from(payload, "base64").toString().trim()).toBe(value);
        }
        expect(readers.length).toBeGreaterThan(created);
      },
      60_000,
      ["long"],
    );

    behaviour("each learn of messages that were deleted while the gateway had no broker", async (context) => {
      const { send, open, expectReaders, toBroker } = await setUp(context);
      const pages = [await open(), await open()];
      await expectReaders(1);
      toBroker.refuse(true);
      toBroker.cutAll();
      await send(["lost"]);
      await deleteMessages(context);
      await send(["kept"]);
      toBroker.refuse(false);
      for (const { read } of pages) expect(await read()).toEqual(["EXPIRED", "kept"]);
    });

    // Apache Pulsar deletes messages only after an unload, which also disconnects its readers.
    if (broker.name === "embedded") {
      behaviour("get no gap before a large message if only what they had read was deleted", async (context) => {
        const { send, open, expectReaders } = await setUp(context);
        const pages = [await open(), await open()];
        await expectReaders(1);
        await send(["one"]);
        for (const { read } of pages) await read();
        await deleteMessages(context);
        await send(["x".repeat(300_000)]);
        for (const { read } of pages)
          expect((await read()).map((value) => value.slice(0, 9))).toEqual(["one", "xxxxxxxxx"]);
      });

      behaviour("get no gap before a chunked message if only what they had read was deleted", async (context) => {
        const { send, open, expectReaders } = await setUp(context);
        const pages = [await open(), await open()];
        await expectReaders(1);
        await send(["one"]);
        for (const { read } of pages) await read();
        await deleteMessages(context);
        for (const chunkId of [0, 1]) await sendHalf(context, chunkId);
        for (const { read } of pages) expect(await read()).toEqual(["one", "aa"]);
      });

      behaviour("each get a gap if the first chunk of a message was deleted", async (context) => {
        const { send, open, expectReaders, readers } = await setUp(context);
        const pages = [await open(), await open()];
        await expectReaders(1);
        await send(["one"]);
        for (const { read } of pages) await read();
        await sendHalf(context, 0);
        const feed = readers.find(({ state }) => state !== "closed");
        await expect.poll(() => feed, POLL).toMatchObject({ hasReadChunks: true });
        await deleteMessages(context);
        await send(["between"]);
        for (const { read } of pages) await read();
        await sendHalf(context, 1);
        await send(["after"]);
        for (const { read } of pages) expect(await read()).toEqual(["one", "between", "UNREADABLE", "after"]);
      });

      behaviour("keep the messages that one has prefetched and the broker has since deleted", async (context) => {
        const { send, openPlain, expectReaders, readers } = await setUp(context);
        await send(numbered(30), { batchingEnabled: false });
        const slow = await openPlain("messageId=earliest&receiverQueueSize=20");
        await expect.poll(() => readers[0]?.queuedMessages, POLL).toBe(10);
        await deleteMessages(context);
        await openPlain();
        await expect.poll(() => readers[1]?.state, POLL).toBe("closed");
        await send(["new"]);
        expect(await slow.read(31)).toEqual([...numbered(30), "new"]);
        await expectReaders(1);
      });
    }

    behaviour("do not make a new one wait until they have found an added partition", async (context) => {
      const { send, open, expectReaders } = await setUp(context, 2);
      await Promise.all([open(), open()]);
      await expectReaders(1);
      await context.admin.topics.updatePartitionedTopic(context.topic, 3);
      const { read } = await open();
      await send(["added"], { topic: `${context.topic}-partition-2` });
      expect(await read()).toEqual(["added"]);
    });

    behaviour("serve a new one after the history of stalled ones was evicted", async (context) => {
      const { send, openPlain, expectReaders } = await setUp(context, 0, false, 1024 * 1024);
      const stalled = await openPlain("receiverQueueSize=1");
      await openPlain("receiverQueueSize=1");
      await expectReaders(1);
      await send(["x".repeat(100_000), "y".repeat(100_000)], { batchingEnabled: false });
      await stalled.session.receive();
      const other = context.newTopic();
      const { session } = await openPlain("", other);
      await send(["z".repeat(950_000)], { topic: other });
      await Promise.race([session.ended, session.receive().catch(() => {})]);
      await session.close();
      const page = await openPlain();
      await expectReaders(1);
      await send(["live"]);
      expect(await page.read()).toEqual(["live"]);
    });

    behaviour("stay open if one falls behind while the gateway has no broker", async (context) => {
      const { send, open, expectReaders, failNextReader } = await setUp(context);
      const [fast, slow] = [await open(), await open({ receiverQueueSize: 20 })];
      await expectReaders(1);
      await send(numbered(1200));
      await fast.read(1200);
      const failed = failNextReader();
      const reading = slow.read(1200);
      await failed;
      expect(await reading).toEqual(numbered(1200));
    });

    behaviour("get the messages of a transaction that was open when they began to share", async (context) => {
      const { send, open, expectReaders } = await setUp(context);
      await send(["old"]);
      const client = context.connect();
      const transaction = await client.newTransaction();
      const producer = await client.createProducer({ topic: context.topic });
      await producer.send({ value: Buffer.from("hidden") }, { transaction });
      const pages = [await open({ startMessageId: "earliest" }), await open({ startMessageId: "earliest" })];
      await expectReaders(1);
      await transaction.commit();
      for (const { read } of pages) expect(await read(2)).toEqual(["old", "hidden"]);
    });

    behaviour("learn of the end of a terminated topic", async (context) => {
      const { send, open, expectReaders } = await setUp(context);
      await send(["last"]);
      const pages = [await open({ startMessageId: "earliest" }), await open({ startMessageId: "earliest" })];
      await expectReaders(1);
      await context.admin.topics.terminateTopic(context.topic);
      pages.push(await open({ startMessageId: "earliest" }));
      for (const { read, reader } of pages) {
        expect(await read()).toEqual(["last"]);
        await expect.poll(() => reader.isEndOfTopic(), POLL).toBe(true);
      }
    });
  },
  { tags: () => ["long-on-pulsar"] },
);
