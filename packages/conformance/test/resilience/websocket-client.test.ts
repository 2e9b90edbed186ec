// @module-tag long-on-pulsar
import { Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import type { BrokerUnderTest } from "../../src/broker/broker-adapter.ts";
import { type FaultProxy, startFaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, sendAll } from "../../src/suite/receiving.ts";
import { connectWebSocket, take, values } from "../../src/suite/web-socket.ts";

const schema = Schema.string;

async function startWebProxy(context: BehaviourContext<BrokerUnderTest>): Promise<FaultProxy> {
  const proxy = await startFaultProxy({ target: context.broker.adminUrl, readsFrames: false });
  context.onEnd(() => proxy.close());
  return proxy;
}

/** Cuts the session repeatedly until `until` resolves, at most 8 times. Returns the number of cuts. */
async function cutRepeatedly(proxy: FaultProxy, session: { state: string }, until: Promise<unknown>): Promise<number> {
  let cuts = 0;
  let isDone = false;
  void until.then(() => {
    isDone = true;
  });
  while (!isDone) {
    await new Promise((resolve) => setTimeout(resolve, 150 + cuts * 10));
    // Apache Pulsar can keep the consumer of a connection that is reset during its handshake.
    if (isDone || cuts === 8 || session.state !== "ready") continue;
    proxy.cutAll({ reset: cuts % 2 === 0 });
    cuts += 1;
  }
  return cuts;
}

/** Sends 3,000 messages, and cuts the connections after every 700. A fast machine would finish before a timer fires. */
async function sendThroughCuts(proxy: FaultProxy, send: (value: string) => Promise<unknown>): Promise<void> {
  const sending = numbered(3000).map(async (value, index) => {
    await send(value);
    if (index % 700 === 699) proxy.cutAll({ reset: index % 1400 === 699 });
  });
  await Promise.all(sending);
}

onEachBroker("a WebSocket session that is cut repeatedly", (behaviour) => {
  behaviour("preserves published messages and their order", async (context) => {
    const { connect, topic } = context;
    const proxy = await startWebProxy(context);
    const consumer = await connect().subscribe({ topic, subscription: "s" });
    const client = connectWebSocket(context, { serviceUrl: proxy.serviceUrl.replace(/^http/u, "ws") });
    const producer = await client.createProducer({ topic, schema, maxPendingMessages: 20 });
    await sendThroughCuts(proxy, (value) => producer.send({ value }));
    await producer.close();
    const first = new Set<string>();
    while (first.size < 3000) {
      const message = await consumer.receive({ timeoutMs: 20_000 });
      first.add(message.data.toString());
      await consumer.acknowledge(message);
    }
    expect([...first]).toEqual(numbered(3000));
    expect(producer.statistics().totalMsgsResent).toBeGreaterThan(0);
  });

  behaviour("stores each message once with deduplication, a producer name and initialSequenceId", async (context) => {
    const { admin, connect, namespace } = context;
    await admin.namespaces.setDeduplicationStatus(namespace, true);
    const topic = context.newTopic(namespace);
    const proxy = await startWebProxy(context);
    const client = connectWebSocket(context, { serviceUrl: proxy.serviceUrl.replace(/^http/u, "ws") });
    const settings = { topic, schema, name: "once", initialSequenceId: -1, maxPendingMessages: 20 };
    const producer = await client.createProducer(settings);
    await sendThroughCuts(proxy, (value) => producer.send({ value }));
    expect(producer.statistics().totalMsgsResent).toBeGreaterThan(0);
    const reader = await connect().createReader({ topic, startMessageId: "earliest" });
    const stored: string[] = [];
    while (await reader.hasMessageAvailable()) stored.push((await reader.readNext()).data.toString());
    expect(stored).toEqual(numbered(3000));
  });

  behaviour("delivers every message to a reader once, in order", async (context) => {
    const { connect, topic } = context;
    await sendAll(await connect().createProducer({ topic }), numbered(5000));
    const proxy = await startWebProxy(context);
    const client = connectWebSocket(context, { serviceUrl: proxy.serviceUrl.replace(/^http/u, "ws") });
    const settings = { topic, schema, startMessageId: "earliest", receiverQueueSize: 100 };
    const reader = await client.createReader(settings);
    const read: string[] = [];
    const reading = (async () => {
      for await (const { value } of reader) {
        read.push(value);
        if (read.length % 100 === 0) await new Promise((resolve) => setTimeout(resolve, 20));
        if (read.length === 5000) return;
      }
    })();
    expect(await cutRepeatedly(proxy, reader, reading)).toBeGreaterThan(0);
    await reading;
    expect(read).toEqual(numbered(5000));
  });

  behaviour("delivers every message to a consumer and drops stale acknowledgements", async (context) => {
    const { admin, connect, topic } = context;
    const proxy = await startWebProxy(context);
    const client = connectWebSocket(context, { serviceUrl: proxy.serviceUrl.replace(/^http/u, "ws") });
    const consumer = await client.subscribe({ topic, subscription: "s", schema, receiverQueueSize: 100 });
    await sendAll(await connect().createProducer({ topic, batchingEnabled: false }), numbered(2000));
    const missing = new Set(numbered(2000));
    const consuming = (async () => {
      for await (const message of consumer) {
        missing.delete(message.value);
        if (missing.size % 50 === 0) await new Promise((resolve) => setTimeout(resolve, 20));
        await consumer.acknowledge(message);
        if (missing.size === 0) return;
      }
    })();
    expect(await cutRepeatedly(proxy, consumer, consuming)).toBeGreaterThan(0);
    await consuming;
    // Messages acknowledged just before a cut may be redelivered.
    await expect
      .poll(
        async () => {
          for (;;) {
            const message = await consumer.receive({ timeoutMs: 200 }).catch(() => undefined);
            if (message === undefined) break;
            await consumer.acknowledge(message);
          }
          const { subscriptions } = await admin.topics.getStats(topic);
          return subscriptions["s"]?.msgBacklog;
        },
        { timeout: 20_000 },
      )
      .toBe(0);
  });

  behaviour("buffers at most receiverQueueSize messages for an idle consumer", async (context) => {
    const { connect, topic } = context;
    const proxy = await startWebProxy(context);
    const client = connectWebSocket(context, { serviceUrl: proxy.serviceUrl.replace(/^http/u, "ws") });
    const settings = { topic, schema, receiverQueueSize: 50 };
    const consumers = [
      await client.subscribe({ ...settings, subscription: "push" }),
      await client.subscribe({ ...settings, subscription: "pull", pullMode: true }),
    ];
    await sendAll(await connect().createProducer({ topic }), numbered(1000));
    for (let round = 0; round < 3; round++) {
      for (const consumer of consumers) {
        await expect.poll(() => consumer.statistics().msgNumInReceiverQueue, { timeout: 20_000 }).toBe(50);
      }
      proxy.cutAll();
      for (const consumer of consumers) await expect.poll(() => consumer.statistics().msgNumInReceiverQueue).toBe(0);
    }
    for (const consumer of consumers) expect(values(await take(consumer, 50))).toEqual(numbered(50));
  });
});
