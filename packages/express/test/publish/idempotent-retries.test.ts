import { createHash, randomUUID } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import { z } from "zod";
import type { IdempotencyOptions, IdempotencyRecord, IdempotencyStore, PublishOptions } from "../../src/index.ts";
import { post, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const Order = z.object({ item: z.string(), id: z.string().default(randomUUID) });
const withId = { body: ({ body }: express.Request) => ({ ...body, id: randomUUID() }) };
const TEA = '{"item":"tea"}';

/** Keeps only the fields that it knows, like a table with two columns. */
function tableStore(): IdempotencyStore & { readonly rows: Map<string, IdempotencyRecord> } {
  const rows = new Map<string, IdempotencyRecord>();
  const set = async (key: string, { fingerprint, result }: IdempotencyRecord): Promise<void> =>
    void rows.set(key, { fingerprint, result });
  const add = async (key: string, record: IdempotencyRecord) => rows.get(key) ?? (await set(key, record)) ?? undefined;
  return { rows, set, add, delete: async (key) => void rows.delete(key) };
}

async function serveOrders(route: Partial<PublishOptions>, idempotency: IdempotencyOptions = {}) {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().post("/:shop", express.json(), pulsar.publish({ topic, idempotency, ...route }));
  const { url } = await serve(app);
  const send = async (body = TEA, headers = {}, shop = "a"): Promise<number | "replay"> => {
    const response = await post(`${url}/${shop}`, body, { "Idempotency-Key": "k", ...headers });
    return response.headers.has("idempotent-replayed") ? "replay" : response.status;
  };
  return { pulsar, topic, send };
}

it.each<[string, Partial<PublishOptions>]>([
  ["body", withId],
  ["a body that changes the request", { body: ({ body }) => Object.assign(body, { id: randomUUID() }) }],
  ["validate", { validate: Order }],
  ["schema", { schema: Schema.json({ validator: Order }) }],
])("recognizes a retry although %s adds an id", async (_, route) => {
  for (const store of [undefined, tableStore()]) {
    const { send, topic } = await serveOrders(route, { store });
    const names = ["traceparent", "X-Request-Id", "X-Amzn-Trace-Id", "X-Forwarded-For", "X-Retry-Count", "CF-Ray"];
    const attempt = (n: number) => send(TEA, Object.fromEntries(names.map((name) => [name, String(n)])));
    expect([await attempt(1), await attempt(2)]).toEqual([202, "replay"]);
    expect([await send('{"item":"rum"}'), await send(TEA, {}, "b")]).toEqual([422, 422]);
    expect(await broker.topics.get(topic).messages()).toHaveLength(1);
    expect(store?.rows.size ?? 2).toBe(2);
  }
});

it.each(["Authorization", "Cookie", "X-Org-Id", "X-Forwarded-Host", "X-Candidate"])(
  "tells callers apart by %s",
  async (header) => {
    const { send } = await serveOrders(withId);
    expect([await send(TEA, { [header]: "ada" }), await send(TEA, { [header]: "bob" })]).toEqual([202, 422]);
  },
);

it("lets a caller with a scope renew its token between retries", async () => {
  const { send } = await serveOrders(withId, { scope: () => "ada" });
  expect([await send(TEA, { Authorization: "old" }), await send(TEA, { Authorization: "new" })]).toEqual([
    202,
    "replay",
  ]);
});

it("compares the payloads of bodies that no parser has read", async () => {
  const body = async (request: express.Request) => Buffer.concat(await request.toArray());
  const { send } = await serveOrders({ body });
  const type = { "Content-Type": "text/plain" };
  expect([await send("a", type), await send("a", type), await send("b", type)]).toEqual([202, "replay", 422]);
});

it("compares the payloads of uploads, whose files are not in the body", async () => {
  const { url } = await serve(
    express().post(
      "/",
      express.text({ type: "multipart" }),
      (request, _, next) => {
        Object.assign(request, { file: request.body, body: { title: "a photo" } });
        next();
      },
      pulsarFor({ serviceUrl: broker.serviceUrl }).publish({
        topic: broker.topic(),
        idempotency: {},
        body: (request) => Reflect.get(request, "file"),
      }),
    ),
  );
  const upload = (file: string) => post(url, file, { "Content-Type": "multipart/form-data", "Idempotency-Key": "k" });
  expect([(await upload("a")).status, (await upload("b")).status]).toEqual([202, 422]);
});

it("keeps the same request of two scopes apart", async () => {
  const store = tableStore();
  const { send } = await serveOrders(withId, { store, scope: (request) => request.get("x-user") });
  expect([await send(TEA, { "x-user": "ada" }), await send(TEA, { "x-user": "bob" })]).toEqual([202, 202]);
  expect(new Set([...store.rows.values()].map(({ fingerprint }) => fingerprint)).size).toBe(2);
});

it("reads and writes the records of earlier releases", async () => {
  const store = tableStore();
  const { send, topic } = await serveOrders({ body: ({ body }) => [body.item] }, { store });
  const fingerprint = createHash("sha256").update('["tea"]').digest("base64url");
  store.rows.set(`${topic} old`, { fingerprint, result: { topic, messageId: "1:0:-1" } });
  expect([await send(TEA, { "Idempotency-Key": "old" }), await send()]).toEqual(["replay", 202]);
  expect(store.rows.get(`${topic} k`)).toMatchObject({ fingerprint });
});

it("gives both copies the same context.id if the first request timed out", async () => {
  const { pulsar, send, topic } = await serveOrders({ ...withId, timeoutMs: 500 });
  const ids: string[] = [];
  const both = new Promise<void>((resolve) => {
    const handler = (_: unknown, { id }: { readonly id: string }): void => {
      if (ids.push(id) === 2) resolve();
    };
    void pulsar.client.createWorker({ topic, subscription: "s", subscriptionInitialPosition: "Earliest", handler });
  });
  using late = broker.faults.outgoing("SEND_RECEIPT").delay(700);
  while (late.hits === 0) expect(await send()).toBeGreaterThan(500);
  await send();
  await both;
  expect(ids[1]).toBe(ids[0]);
});
