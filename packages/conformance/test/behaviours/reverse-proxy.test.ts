import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { silentLogger } from "@pulsewire/protocol/internal";
import { Schema } from "@pulsewire/websocket";
import { EventSource } from "eventsource";
import { expect } from "vitest";
import { serve } from "../../src/express/serve.ts";
import { startReverseProxy } from "../../src/network-proxies/reverse-proxy.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { sendAll } from "../../src/suite/receiving.ts";
import { rest } from "../../src/suite/rest.ts";
import { connectWebSocket, take, values } from "../../src/suite/web-socket.ts";

const schema = Schema.string;
const WAIT = { timeout: 30_000, interval: 10 };
const backoff = { initialMs: 10, maxMs: 50 };

/** Runs a page that reconnects an EventSource itself, with shorter delays. */
function follow(context: BehaviourContext<BehaviourBroker>, url: string) {
  const recipe = readFileSync(new URL("./event-source-page.txt", import.meta.url), "utf8");
  const seen = { data: [] as string[], positions: 0, end: undefined as number | undefined };
  let isOver = false;
  runInNewContext(`${recipe}; follow(url, onMessage, onEnd);`, {
    url,
    fetch,
    onMessage: (data: string) => seen.data.push(data),
    onEnd: (status: number) => (seen.end = status),
    setTimeout: (run: () => void) => setTimeout(() => isOver || run(), 10),
    EventSource: class extends EventSource {
      constructor(address: string) {
        super(address);
        this.addEventListener("pulsewire-position", () => (seen.positions += 1));
        context.onEnd(async () => {
          isOver = true;
          this.close();
        });
      }
    },
  });
  return seen;
}

onEachBroker("a WebSocket client behind a reverse proxy", (behaviour) => {
  behaviour("survives every status that the proxy responds with during a restart", async (context) => {
    const { broker, topic } = context;
    const proxy = await startReverseProxy(context, broker.adminUrl);
    const client = connectWebSocket(context, { serviceUrl: proxy.url, backoff });
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const reader = await client.createReader({ topic, schema, startMessageId: "earliest" });
    const producer = await client.createProducer({ topic, schema });
    for (const status of [404, 200, 301, 400, 403, 410, 421, 502, 503]) {
      const { refusals } = proxy;
      proxy.restart(status);
      await expect.poll(() => proxy.refusals, WAIT).toBeGreaterThan(refusals + 5);
    }
    proxy.restart();
    await producer.send({ value: "after" });
    expect(values([...(await take(consumer, 1)), ...(await take(reader, 1))])).toEqual(["after", "after"]);
  });

  behaviour("fails if its topic was deleted during the restart", async (context) => {
    const { admin, broker, namespace } = context;
    await rest(broker.adminUrl, "POST", `/admin/v2/namespaces/${namespace}/autoTopicCreation`, {
      allowAutoTopicCreation: false,
    });
    const topic = context.newTopic(namespace);
    await admin.topics.createNonPartitionedTopic(topic);
    const proxy = await startReverseProxy(context, broker.adminUrl);
    const client = connectWebSocket(context, { serviceUrl: proxy.url, backoff });
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const reader = await client.createReader({ topic, schema });
    const producer = await client.createProducer({ topic, schema });
    proxy.restart(404);
    await expect.poll(() => admin.topics.delete(topic).then(() => "deleted"), WAIT).toBe("deleted");
    proxy.restart();
    const error = { code: "TOPIC_NOT_FOUND", message: expect.stringContaining("Failed to create") };
    await expect(take(consumer, 1)).rejects.toMatchObject(error);
    await expect(producer.send({ value: "a" })).rejects.toMatchObject(error);
    await expect(take(reader, 1)).rejects.toMatchObject(error);
  });

  behaviour("names a missing Upgrade header", async (context) => {
    const { broker, topic } = context;
    const app = await serve(context, (_app, pulsar, server) =>
      pulsar.websocket({ allowTopics: "any", logger: { ...silentLogger } }).attach(server),
    );
    for (const target of [broker.adminUrl, app]) {
      const proxy = await startReverseProxy(context, target, { dropsUpgrade: true });
      await expect(
        connectWebSocket(context, { serviceUrl: proxy.url }).createProducer({ topic }),
      ).rejects.toMatchObject({
        httpStatus: 405,
        message: expect.stringContaining("must forward the Upgrade and Connection headers"),
      });
    }
  });
});

onEachBroker("an EventSource with position events", (behaviour) => {
  behaviour("resumes after a 502, also before its first event, and stops when access is revoked", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const producer = await connect().createProducer({ topic, batchingEnabled: false });
    await sendAll(producer, ["old"]);
    let isAllowed = true;
    const app = await serve(context, (routes, pulsar) => {
      routes.get("/", pulsar.sse({ topic, retryMs: 10, authorize: () => isAllowed }));
    });
    const proxy = await startReverseProxy(context, app);
    const seen = follow(context, `${proxy.url}/`);
    await expect.poll(() => seen.positions, WAIT).toBe(1);
    const sent: string[] = [];
    for (const status of [502, 404]) {
      const { refusals } = proxy;
      proxy.restart(status);
      sent.push(`${status}-a`, `${status}-b`);
      await sendAll(producer, sent.slice(-2));
      await expect.poll(() => proxy.refusals, WAIT).toBeGreaterThan(refusals + 2);
      proxy.restart();
      await expect.poll(() => seen.data.toSorted(), WAIT).toEqual(sent.toSorted());
    }
    isAllowed = false;
    proxy.restart();
    await expect.poll(() => seen.end, WAIT).toBe(403);
  });

  behaviour("stops at the end of a terminated topic", async (context) => {
    const { admin, connect, topic } = context;
    await sendAll(await connect().createProducer({ topic }), ["last"]);
    await admin.topics.terminateTopic(topic);
    const app = await serve(context, (routes, pulsar) => {
      routes.get("/", pulsar.sse({ topic, retryMs: 10 }));
    });
    const seen = follow(context, `${app}/?from=earliest`);
    await expect.poll(() => seen, WAIT).toMatchObject({ data: ["last"], end: 204 });
  });
});
