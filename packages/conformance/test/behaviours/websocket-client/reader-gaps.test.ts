import { MemoryCryptoKeyReader, type ProducerOptions } from "@pulsewire/client";
import { MessageId, type ReaderOptions, Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../../src/broker/broker-adapter.ts";
import { startFaultProxy } from "../../../src/fault-proxy/fault-proxy.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { createCurveKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered } from "../../../src/suite/receiving.ts";
import { connectWebSocket } from "../../../src/suite/web-socket.ts";
import { JsonSession } from "../../../src/websocket/json-session.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const POLL = { timeout: 30_000, interval: 5 };
const backoff = { initialMs: 5, maxMs: 20 };

/** Starts a gateway with a fault proxy on each side. `seen` collects values and gap codes in order. */
async function setUp(context: BehaviourContext<BrokerUnderTest>, partitions = 0, topic = context.topic) {
  const { admin, broker, connect, namespace } = context;
  // Only the test deletes messages.
  await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
  const toBroker = await context.startProxy();
  const gatewayClient = connect({ serviceUrl: toBroker.serviceUrl, backoff });
  const startGateway = async (): Promise<string> => {
    const { url, close } = await serveGateway({ client: gatewayClient });
    context.onEnd(close);
    return url;
  };
  const toGateway = await startFaultProxy({ target: await startGateway(), readsFrames: false });
  context.onEnd(() => toGateway.close());
  const client = connect();
  const seen: string[] = [];
  const nameOf = (partition = 0): string => (partitions > 0 ? `${topic}-partition-${partition}` : topic);
  const send = async (values: string[], options: Partial<ProducerOptions> = {}): Promise<void> => {
    await using producer = await client.createProducer({ topic: nameOf(), ...options });
    await Promise.all(values.map((value) => producer.send({ value: Buffer.from(value) })));
  };
  const deleteMessages = async (): Promise<void> => {
    const url = `${broker.adminUrl}/admin/v2/${nameOf().replace("://", "/")}/truncate`;
    // Apache Pulsar keeps the open ledger.
    if (broker.name !== "embedded") await admin.topics.unload(nameOf());
    expect((await fetch(url, { method: "DELETE" })).ok).toBe(true);
  };
  const open = async (options: Partial<ReaderOptions<string>> = {}) => {
    const page = connectWebSocket(context, { serviceUrl: toGateway.serviceUrl, backoff });
    const reader = await page.createReader({ topic, schema: Schema.string, ...options });
    reader.on("gap", ({ code }) => void seen.push(code));
    // The reply follows the report of the start.
    await reader.isEndOfTopic();
    const read = async (count = 1): Promise<string[]> => {
      for (let left = count; left > 0; left--) seen.push((await reader.readNext({ timeoutMs: 20_000 })).value);
      return seen;
    };
    /** Comes back through another gateway. */
    const whileOffline = async (action?: () => Promise<void>): Promise<void> => {
      toGateway.refuse(true);
      toGateway.cutAll();
      await expect.poll(() => reader.state, POLL).toBe("reconnecting");
      await action?.();
      toGateway.retarget(await startGateway());
      toGateway.refuse(false);
      await reader.isEndOfTopic();
    };
    return { reader, read, whileOffline };
  };
  const withoutBroker = async (action: () => Promise<void>): Promise<void> => {
    toBroker.refuse(true);
    toBroker.cutAll();
    await action();
    toBroker.refuse(false);
  };
  return { startGateway, seen, nameOf, send, deleteMessages, open, withoutBroker };
}

onEachBroker(
  "a WebSocket reader through the gateway",
  (behaviour) => {
    for (const [kind, partitions] of [
      ["plain", 0],
      ["partitioned", 2],
    ] as const) {
      behaviour(`resumes before its first message on a ${kind} topic`, async (context) => {
        const { open, send } = await setUp(context, partitions);
        await send(["before"]);
        const { read, whileOffline } = await open();
        await whileOffline(() => send(["during"]));
        await send(["after"]);
        expect(await read(2)).toEqual(["during", "after"]);
      });

      behaviour(`reports deleted messages of a ${kind} topic that was empty`, async (context) => {
        const { open, send, deleteMessages } = await setUp(context, partitions);
        const { read, whileOffline } = await open();
        await whileOffline(async () => {
          await send(["lost"]);
          await deleteMessages();
          await send(["kept"]);
        });
        expect(await read()).toEqual(["EXPIRED", "kept"]);
      });

      behaviour(`reports what a ${kind} topic lost while the gateway had no broker`, async (context) => {
        const { open, send, deleteMessages, withoutBroker } = await setUp(context, partitions);
        const { read } = await open();
        await withoutBroker(() => send(["one"]));
        await read();
        await withoutBroker(async () => {
          await send(["lost"]);
          await deleteMessages();
          await send(["kept"]);
        });
        expect(await read()).toEqual(["one", "EXPIRED", "kept"]);
      });

      behaviour(`reports that a ${kind} topic was recreated`, async (context) => {
        const { admin, topic } = context;
        const { open, send } = await setUp(context, partitions);
        const { read, whileOffline } = await open();
        await send(["old"]);
        await read();
        await whileOffline(async () => {
          if (partitions === 0) await admin.topics.delete(topic, { force: true });
          else {
            await admin.topics.deletePartitionedTopic(topic, { force: true });
            await admin.topics.createPartitionedTopic(topic, partitions);
          }
        });
        await send(["new"]);
        expect(await read()).toEqual(["old", "EXPIRED", "new"]);
      });
    }

    behaviour("reports a gap that no message follows, and only once", async (context) => {
      const { open, send, deleteMessages, seen } = await setUp(context);
      const { read, whileOffline } = await open();
      await whileOffline(() => send(["lost"]).then(deleteMessages));
      await expect.poll(() => seen, POLL).toEqual(["EXPIRED"]);
      await whileOffline();
      await send(["new"]);
      expect(await read()).toEqual(["EXPIRED", "new"]);
    });

    behaviour("reports no gap if a quiet topic lost only what the reader has", async (context) => {
      const { open, send, deleteMessages } = await setUp(context);
      const { read, whileOffline } = await open();
      await send(["one"]);
      await read();
      await whileOffline(deleteMessages);
      await send(["two"]);
      expect(await read()).toEqual(["one", "two"]);
    });

    for (const startMessageId of ["earliest", "latest"]) {
      behaviour(`reports no gap for messages deleted before it started at ${startMessageId}`, async (context) => {
        const { open, send, deleteMessages } = await setUp(context);
        await send(["old"]).then(deleteMessages);
        const { read, whileOffline } = await open({ startMessageId });
        await whileOffline();
        await send(["new"]);
        expect(await read()).toEqual(["new"]);
      });
    }

    behaviour("reports no gap between two stored ledgers", async (context) => {
      const { open, send } = await setUp(context);
      await send(["old"]);
      const { read, whileOffline } = await open();
      await whileOffline(() => context.admin.topics.unload(context.topic).then(() => send(["new"])));
      expect(await read()).toEqual(["new"]);
    });

    behaviour("gets the messages that an open transaction hid when it started", async (context) => {
      const { open, send } = await setUp(context);
      const client = context.connect();
      const transaction = await client.newTransaction();
      const producer = await client.createProducer({ topic: context.topic });
      await producer.send({ value: Buffer.from("hidden") }, { transaction });
      const { read, whileOffline } = await open({ startMessageId: "earliest" });
      await whileOffline(() => transaction.commit());
      await send(["next"]);
      expect(await read()).toEqual(["hidden"]);
    });

    behaviour("resumes inside a batch, and reports the loss of its rest", async (context) => {
      const { open, send, deleteMessages } = await setUp(context);
      const { read, whileOffline } = await open();
      await send(["a", "b", "c"], { batchingMaxMessages: 3, batchingMaxPublishDelayMs: 10_000 });
      await read();
      await whileOffline();
      await read();
      await whileOffline(deleteMessages);
      await send(["d"]);
      expect(await read()).toEqual(["a", "b", "EXPIRED", "d"]);
    });

    behaviour("resumes between chunked messages", async (context) => {
      const { open, send } = await setUp(context);
      const chunked = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSizeBytes: 200 };
      const values = ["b".repeat(500), "c".repeat(500)];
      await send(["a".repeat(500)], chunked);
      const { read, whileOffline } = await open();
      await whileOffline(() => send(values, chunked));
      await read();
      await whileOffline();
      expect(await read()).toEqual(values);
    });

    behaviour("reads empty and added partitions from their start", async (context) => {
      const { open, send, nameOf } = await setUp(context, 1);
      const { read, whileOffline } = await open();
      await whileOffline(async () => {
        await context.admin.topics.updatePartitionedTopic(context.topic, 2);
        await send(["empty"]);
        await send(["added"], { topic: nameOf(1) });
      });
      expect((await read(2)).sort()).toEqual(["added", "empty"]);
    });

    behaviour(
      "resumes more partitions than a URL holds",
      async (context) => {
        const { open, send, nameOf } = await setUp(context, 200);
        await send(["before"], { topic: nameOf(199) });
        const { read, whileOffline } = await open();
        await whileOffline(async () => {
          for (const partition of [0, 198, 199]) await send([`${partition}`], { topic: nameOf(partition) });
        });
        expect((await read(3)).sort()).toEqual(["0", "198", "199"]);
      },
      120_000,
      ["long"],
    );

    behaviour("continues at the end after an id from another cluster", async (context) => {
      const { open, send } = await setUp(context);
      await send(["old"]);
      const { read, whileOffline } = await open({ startMessageId: MessageId.of({ ledgerId: 1e12, entryId: 0 }) });
      await send(["one"]);
      await read();
      await whileOffline(() => send(["two"]));
      expect(await read()).toEqual(["UNKNOWN_POSITION", "one", "two"]);
    });

    behaviour("reports messages that were deleted while it was not reading", async (context) => {
      const { open, send, deleteMessages, seen } = await setUp(context);
      const { read } = await open({ receiverQueueSize: 2 });
      await send(numbered(20), { batchingEnabled: false });
      await read();
      await deleteMessages();
      await send(["kept"]);
      while (!seen.includes("kept")) await read();
      expect(seen.slice(-2)).toEqual(["EXPIRED", "kept"]);
    });

    behaviour("reports an unreadable entry without waiting for the next message", async (context) => {
      const { open, send, seen } = await setUp(context);
      const { read } = await open();
      const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { key: createCurveKeyPair().publicKey } });
      await send(["one"]);
      await send(["secret"], { encryptionKeys: ["key"], cryptoKeyReader });
      await read();
      await expect.poll(() => seen, POLL).toEqual(["one", "UNREADABLE"]);
      await send(["two"]);
      expect(await read()).toEqual(["one", "UNREADABLE", "two"]);
    });

    behaviour("reports an unreadable first entry of a partition", async (context) => {
      const { open, send } = await setUp(context, 8);
      const cryptoKeyReader = new MemoryCryptoKeyReader({ publicKeys: { key: createCurveKeyPair().publicKey } });
      await send(["secret"], { encryptionKeys: ["key"], cryptoKeyReader });
      await send(["one"]);
      const { read } = await open({ startMessageId: "earliest", cryptoFailureAction: "DISCARD" });
      expect(await read()).toEqual(["UNREADABLE", "one"]);
    });

    behaviour("reports only the start to a client with reportStart", async (context) => {
      const { startGateway } = await setUp(context);
      const path = `reader/${context.topic.replace("://", "/")}?reportStart=true`;
      const session = await JsonSession.open(await startGateway(), path);
      expect(await session.request('{"type":"isEndOfTopic"}')).toEqual({ startAfter: [] });
    });

    behaviour("reports each interruption of a non-persistent topic", async (context) => {
      const { open, send, seen, withoutBroker } = await setUp(context, 0, `non-${context.topic}`);
      const { whileOffline } = await open();
      await whileOffline();
      await expect.poll(() => seen, POLL).toEqual(["UNKNOWN_POSITION"]);
      await withoutBroker(() => send(["lost"]));
      await expect.poll(() => seen, POLL).toEqual(["UNKNOWN_POSITION", "UNKNOWN_POSITION"]);
    });

    behaviour("reports that it fell behind on a non-persistent topic", async (context) => {
      const { open, send, seen } = await setUp(context, 0, `non-${context.topic}`);
      const { read } = await open({ receiverQueueSize: 2 });
      await send(numbered(10), { batchingMaxMessages: 10, batchingMaxPublishDelayMs: 10_000 });
      await read(10);
      expect(seen).toContain("FELL_BEHIND");
    });
  },
  { tags: () => ["long-on-pulsar"] },
);
