// @module-tag long-on-pulsar
import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { expect } from "vitest";
import type { FaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { type FrameAction, pass } from "../../src/fault-proxy/frame-hook.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, texts } from "../../src/suite/receiving.ts";
import { nextState } from "../../src/suite/state-changes.ts";
import { firstArrivals, NumberCollector, SteadyTraffic } from "../../src/suite/steady-traffic.ts";

/** Ways to break the open connections. */
const cuts: Readonly<Record<string, (proxy: FaultProxy) => void>> = {
  "an orderly close": (proxy) => proxy.cutAll(),
  "a reset": (proxy) => proxy.cutAll({ reset: true }),
  "a cut in the middle of a frame to the broker": (proxy) => cutOnce(proxy, "SEND", (bytes) => bytes >> 1),
  "a cut right before a SEND": (proxy) => cutOnce(proxy, "SEND", () => 0),
  "a cut between a SEND and its receipt": (proxy) => cutOnce(proxy, "SEND", (bytes) => bytes),
  "a cut inside a SEND_RECEIPT": (proxy) => cutOnce(proxy, "SEND_RECEIPT", () => 6),
  "a cut inside a MESSAGE": (proxy) => cutOnce(proxy, "MESSAGE", (bytes) => bytes - 1),
};

function cutOnce(proxy: FaultProxy, type: string, at: (frameBytes: number) => number): void {
  const remove = proxy.onFrame((frame): FrameAction => {
    if (frame.type !== type) return pass;
    remove();
    return { kind: "cut", bytes: at(frame.bytes.length) };
  });
}

async function nextConnection(proxy: FaultProxy): Promise<void> {
  await new Promise<void>((resolve) => {
    const remove = proxy.onConnection(() => {
      remove();
      resolve();
    });
  });
}

onEachBroker("a broken connection", (behaviour) => {
  for (const [name, cut] of Object.entries(cuts)) {
    behaviour(`preserves messages and their order after ${name}, five times`, async (context) => {
      const proxy = await context.startProxy();
      const client = context.connect({ serviceUrl: proxy.serviceUrl });
      const producer = await client.createProducer({ topic: context.topic });
      const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
      const collector = new NumberCollector(consumer);
      const traffic = new SteadyTraffic(producer);
      for (let round = 0; round < 5; round++) {
        await traffic.moreReceipts(50);
        const replaced = nextConnection(proxy);
        cut(proxy);
        await replaced;
        await traffic.moreReceipts(50);
      }
      const { resolved, rejected } = await traffic.stop();
      expect(rejected).toEqual([]);
      const received = await collector.all(resolved);
      expect(firstArrivals(received)).toEqual(resolved);
      expect(producer.statistics().pendingQueueSize).toBe(0);
    });
  }

  behaviour("loses nothing when bytes trickle in tiny pieces", async (context) => {
    const proxy = await context.startProxy();
    proxy.onConnection((connection) => {
      connection.shape("toBroker", { chunkBytes: 7 });
      connection.shape("toClient", { chunkBytes: 3 });
    });
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
    const producer = await client.createProducer({ topic: context.topic, batchingMaxMessages: 10 });
    await sendAll(producer, numbered(200));
    expect(texts(await receive(consumer, 200))).toEqual(numbered(200));
  });

  behaviour("resumes after a stall in either direction without reconnecting", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
    const producer = await client.createProducer({ topic: context.topic });
    const accepted = proxy.acceptedConnections;
    for (const direction of ["toBroker", "toClient"] as const) {
      for (const connection of proxy.connections) connection.stall(direction);
      const sending = sendAll(producer, numbered(50));
      await Promise.race([sending, new Promise((resolve) => setTimeout(resolve, 300))]);
      for (const connection of proxy.connections) connection.resume(direction);
      await sending;
      expect(texts(await receive(consumer, 50))).toEqual(numbered(50));
    }
    expect(proxy.acceptedConnections).toBe(accepted);
  });

  for (const direction of ["toBroker", "toClient"] as const) {
    behaviour(`is detected by keep-alive and replaced when ${direction} stalls`, async (context) => {
      const proxy = await context.startProxy();
      // A busy broker must answer within this interval, or the new connection is replaced too.
      const client = context.connect({ serviceUrl: proxy.serviceUrl, keepAliveIntervalMs: 3000 });
      const consumer = await client.subscribe({ topic: context.topic, subscription: "s", subscriptionType: "Shared" });
      const producer = await client.createProducer({ topic: context.topic });
      const accepted = proxy.acceptedConnections;
      const replaced = Promise.all([nextState(producer, "ready"), nextState(consumer, "ready")]);
      for (const connection of proxy.connections) connection.stall(direction);
      const sending = sendAll(producer, numbered(10));
      await replaced;
      await sending;
      expect(proxy.acceptedConnections).toBe(accepted * 2);
      // Delivery is at least once: messages sent on the stalled connection may arrive twice.
      const received = new Set<string>();
      while (received.size < 10) for (const text of texts(await receive(consumer, 1))) received.add(text);
      expect([...received].sort()).toEqual(numbered(10).sort());
    });
  }

  behaviour("is replaced when the broker sends a malformed frame", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
    const producer = await client.createProducer({ topic: context.topic });
    const replaced = Promise.all([nextState(producer, "ready"), nextState(consumer, "ready")]);
    for (const connection of proxy.connections) connection.inject("toClient", Buffer.alloc(64, 0xff));
    await replaced;
    await sendAll(producer, numbered(10));
    expect(texts(await receive(consumer, 10))).toEqual(numbered(10));
  });

  behaviour("delivers all 1,000 messages after reconnects with a half-full receiver queue of 10", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const producer = await context.connect().createProducer({ topic: context.topic, batchingEnabled: false });
    const consumer = await client.subscribe({ topic: context.topic, subscription: "s", receiverQueueSize: 10 });
    await sendAll(producer, numbered(100));
    await consumer.acknowledge(await receive(consumer, 5));
    for (let round = 0; round < 3; round++) {
      const ready = nextState(consumer, "ready");
      proxy.cutAll();
      await ready;
    }
    await sendAll(producer, numbered(900, 100));
    const missing = new Set(numbered(995, 5));
    while (missing.size > 0) {
      const message = await consumer.receive({ timeoutMs: 20_000 });
      missing.delete(message.data.toString());
      await consumer.acknowledge(message);
    }
  });

  behaviour("resends lost acknowledgements or redelivers their messages", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const producer = await client.createProducer({ topic: context.topic });
    const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
    await sendAll(producer, numbered(10));
    const messages = await receive(consumer, 10);
    const ready = nextState(consumer, "ready");
    await consumer.acknowledge(messages);
    proxy.cutAll();
    await ready;
    await sendAll(producer, ["last"]);
    for (;;) {
      const message = await consumer.receive({ timeoutMs: 20_000 });
      await consumer.acknowledge(message);
      if (message.data.toString() === "last") break;
    }
    await consumer.close();
    const stats = await context.admin.topics.getStats(context.topic);
    expect(stats.subscriptions["s"]?.msgBacklog).toBe(0);
  });

  for (const [name, error] of [
    ["ConsumerBusy from the consumer's stale registration", ServerError.ConsumerBusy],
    ["UnknownError", ServerError.UnknownError],
  ] as const) {
    behaviour(`retries SUBSCRIBE after ${name}`, async (context) => {
      const proxy = await context.startProxy();
      const client = context.connect({ serviceUrl: proxy.serviceUrl });
      const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
      let refusals = 0;
      const states: string[] = [];
      proxy.onFrame(({ command, connection }): FrameAction => {
        if (command.type !== "SUBSCRIBE" || refusals === 3) return pass;
        refusals += 1;
        states.push(consumer.state);
        const { requestId } = command.body;
        connection.inject("toClient", encodeCommand("ERROR", { requestId, error, message: "refused" }));
        return { kind: "drop" };
      });
      const ready = nextState(consumer, "ready");
      proxy.cutAll();
      await ready;
      expect(states).toEqual(["reconnecting", "reconnecting", "reconnecting"]);
      await sendAll(await client.createProducer({ topic: context.topic }), ["x"]);
      expect(texts(await receive(consumer, 1))).toEqual(["x"]);
    });
  }

  behaviour("leaves no producer or consumer on the broker when the client closes mid-reconnect", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const consumer = await client.subscribe({ topic: context.topic, subscription: "s" });
    const producer = await client.createProducer({ topic: context.topic });
    const disconnected = Promise.all([nextState(producer, "reconnecting"), nextState(consumer, "reconnecting")]);
    proxy.cutAll();
    await disconnected;
    await client.close();
    const next = await context.connect().subscribe({ topic: context.topic, subscription: "s" });
    await sendAll(await context.connect().createProducer({ topic: context.topic }), ["x"]);
    expect(texts(await receive(next, 1))).toEqual(["x"]);
    const stats = await context.admin.topics.getStats(context.topic);
    expect(stats.publishers).toHaveLength(1);
  });

  behaviour("stores no duplicates with deduplication when receipts are lost", async (context) => {
    const { namespace } = context;
    await context.admin.namespaces.setDeduplicationStatus(namespace, true);
    const topic = context.newTopic(namespace);
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const producer = await client.createProducer({ topic, name: "p" });
    const consumer = await context.connect().subscribe({ topic, subscription: "s" });
    const collector = new NumberCollector(consumer);
    const traffic = new SteadyTraffic(producer);
    for (let round = 0; round < 3; round++) {
      await traffic.moreReceipts(50);
      cutOnce(proxy, "SEND_RECEIPT", () => 0);
    }
    await traffic.moreReceipts(50);
    const { resolved, rejected } = await traffic.stop();
    expect(rejected).toEqual([]);
    expect(await collector.all(resolved)).toEqual(resolved);
  });
});

onEachBroker("unloading a topic", (behaviour) => {
  behaviour("causes one reconnect and preserves messages and their order", async (context) => {
    const { admin, topic } = context;
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    const producer = await client.createProducer({ topic });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const collector = new NumberCollector(consumer);
    const traffic = new SteadyTraffic(producer);
    await traffic.moreReceipts(100);
    const accepted = proxy.acceptedConnections;
    let reconnects = 0;
    producer.on("stateChange", ({ state }) => {
      if (state === "reconnecting") reconnects += 1;
    });
    const ready = Promise.all([nextState(producer, "ready"), nextState(consumer, "ready")]);
    await admin.topics.unload(topic);
    await ready;
    await traffic.moreReceipts(100);
    const { resolved, rejected } = await traffic.stop();
    expect(rejected).toEqual([]);
    expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
    expect(reconnects).toBe(1);
    expect(proxy.acceptedConnections).toBe(accepted);
  });

  // A busy Apache Pulsar needs more than a second for each unload.
  behaviour(
    "loses nothing when repeated 50 times",
    async ({ connect, topic, admin }) => {
      const client = connect();
      const producer = await client.createProducer({ topic });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const collector = new NumberCollector(consumer);
      const traffic = new SteadyTraffic(producer);
      for (let round = 0; round < 50; round++) {
        await traffic.moreReceipts(20);
        await admin.topics.unload(topic);
      }
      await traffic.moreReceipts(20);
      const { resolved, rejected } = await traffic.stop();
      expect(rejected).toEqual([]);
      expect(firstArrivals(await collector.all(resolved))).toEqual(resolved);
    },
    180_000,
  );
});
