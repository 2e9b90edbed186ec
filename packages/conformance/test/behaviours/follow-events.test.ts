// @module-tag long-on-pulsar
import { defineTopic } from "@pulsewire/protocol/topics";
import { type FollowEventsOptions, followEvents } from "@pulsewire/websocket/events";
import type { Request } from "express";
import { expect, expectTypeOf } from "vitest";
import { z } from "zod";
import { serve } from "../../src/express/serve.ts";
import { startReverseProxy } from "../../src/network-proxies/reverse-proxy.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { sendAll } from "../../src/suite/receiving.ts";

const WAIT = { timeout: 30_000, interval: 5 };

function follow(context: BehaviourContext<BehaviourBroker>, url: string, options?: Partial<FollowEventsOptions>) {
  const [seen, states]: [unknown[], string[]] = [[], []];
  const closing = new AbortController();
  context.onEnd(async () => closing.abort());
  const done = followEvents(url, {
    signal: closing.signal,
    onMessage: ({ value }) => seen.push(value),
    onGap: ({ code }) => seen.push(code),
    onStateChange: ({ state }) => states.push(state),
    ...options,
  }).catch((error: unknown) => error);
  return { seen, states, done };
}

onEachBroker("followEvents", (behaviour) => {
  behaviour("resumes after a 502 before its first message, and fails when access is revoked", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const producer = await connect().createProducer({ topic, batchingEnabled: false });
    await sendAll(producer, ["old"]);
    let isAllowed = true;
    const app = await serve(context, (routes, pulsar) => {
      routes.get("/", pulsar.sse({ topic, retryMs: 1, authorize: () => isAllowed }));
    });
    const proxy = await startReverseProxy(context, app);
    const { seen, states, done } = follow(context, proxy.url);
    await expect.poll(() => states, WAIT).toContain("ready");
    proxy.restart(502);
    await sendAll(producer, ["a", "b"]);
    await expect.poll(() => proxy.refusals, WAIT).toBeGreaterThan(0);
    proxy.restart();
    await expect.poll(() => seen.map(String).toSorted(), WAIT).toEqual(["a", "b"]);
    isAllowed = false;
    proxy.restart();
    expect(await done).toMatchObject({ code: "AUTHORIZATION" });
  });

  behaviour("delivers typed values, nulls and event types until the topic ends", async (context) => {
    const topic = defineTopic({ name: context.topic, validator: z.object({ at: z.date() }) });
    const producer = await context.connect().createProducer({ topic });
    const value = { at: new Date(0) };
    await producer.send({ value: null, key: "mine", properties: { kind: "deleted" } });
    await producer.send({ value: null, key: "other" });
    await producer.send({ value });
    await context.admin.topics.terminateTopic(topic.name);
    const app = await serve(context, (routes, { sse }) => {
      const options = { topic, from: "earliest", retryMs: 1, eventProperty: "kind" };
      routes.get("/", sse.shared(options));
      routes.get("/filter", sse({ ...options, filter: () => false }));
      routes.get("/mine", sse({ ...options, map: () => "a", filterNull: ({ key }) => key === "mine" }));
    });
    const messages: unknown[] = [];
    await followEvents(app, {
      topic,
      onMessage(message) {
        expectTypeOf(message.value).toEqualTypeOf<{ at: Date } | null>();
        messages.push(message);
      },
    });
    expect(messages).toMatchObject([{ value: null, type: "deleted" }, { value: null }, { value, type: "message" }]);
    const [filtered, mine] = [follow(context, `${app}/filter`), follow(context, `${app}/mine`)];
    await Promise.all([filtered.done, mine.done]);
    expect(filtered.seen).toEqual(["INVALID_VALUE", "INVALID_VALUE"]);
    expect(mine.seen).toEqual([null, "a"]);
  });

  behaviour("distinguishes a null value from text, after a gap for an unknown id", async (context) => {
    const { connect, topic } = context;
    const producer = await connect().createProducer({ topic });
    await producer.send({ value: null });
    await sendAll(producer, ["null", ""]);
    const app = await serve(context, (routes, { sse }) => void routes.get("/", sse({ topic, from: "earliest" })));
    const { seen } = follow(context, app, { lastEventId: "unknown" });
    await expect.poll(() => seen, WAIT).toEqual(["UNKNOWN_POSITION", null, "null", ""]);
  });

  behaviour("reports a gap after it reconnects to a non-persistent topic", async (context) => {
    const topic = context.topic.replace("persistent", "non-persistent");
    const app = await serve(context, (routes, { sse }) => void routes.get("/", sse({ topic, retryMs: 1 })));
    const proxy = await startReverseProxy(context, app);
    const { seen, states } = follow(context, proxy.url);
    await expect.poll(() => states, WAIT).toContain("ready");
    expect(seen).toEqual([]);
    proxy.restart();
    await expect.poll(() => seen, WAIT).toEqual(["UNKNOWN_POSITION"]);
  });

  behaviour("gets the heartbeat interval, and no new position before the gap that explains it", async (context) => {
    const options = { topic: context.topic, heartbeatMs: 60_000, maxAgeMs: 20 };
    const app = await serve(context, (routes, { sse }) => void routes.get("/", sse.shared(options)));
    const response = await fetch(`${app}/?pulsewireStream=page.0&lastEventId=unknown&positionEvents=true`);
    expect(await response.text()).toMatch(/^retry: 3000\n: heartbeatMs=60000\n\nid: .*\nevent: pulsewire-gap\n/);
  });

  behaviour("replaces its previous stream before the limits apply", async (context) => {
    const { topic } = context;
    let open = 0;
    const authorize = ({ res }: Request): boolean => {
      res?.once("close", () => (open -= 1));
      return ++open === 1;
    };
    const app = await serve(context, (routes, { sse }) => {
      routes.get("/", sse({ topic, maxConnections: 1, authorize }));
    });
    const request = (id: string) => fetch(`${app}/?pulsewireStream=${id}`);
    const first = await request("page.1");
    for (const id of ["other.2", "page.0"]) expect((await request(id)).status).toBe(503);
    const second = await request("page.2");
    expect(second.status).toBe(200);
    await expect(first.text()).rejects.toThrow();
    expect(Object.keys((await context.admin.topics.getStats(topic)).subscriptions)).toHaveLength(1);
    await second.body?.cancel();
  });
});
