import { createHash, randomBytes, randomUUID } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import type { IdempotencyStore, PublishOptions } from "../../src/index.ts";
import { post, pulsarFor, serve } from "../serve.ts";
import { ordersOn, TEA, tableStore } from "./orders.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const Order = z.object({ item: z.string(), id: z.string().default(randomUUID) });
const withId = { body: ({ body }: express.Request) => ({ ...body, id: randomUUID() }) };

const serveOrders = ordersOn(broker);

it.each<[string, Partial<PublishOptions>]>([
  ["body", withId],
  ["a body that changes the request", { body: ({ body }) => Object.assign(body, { id: randomUUID() }) }],
  ["validate", { validate: Order }],
  ["schema", { schema: Schema.json({ validator: Order }) }],
])("recognizes a retry although %s adds an id", async (_, route) => {
  for (const store of [undefined, tableStore()]) {
    const { send, topic } = await serveOrders(route, { store });
    const names = [
      "traceparent",
      "X-Request-Id",
      "X-Amzn-Trace-Id",
      "X-Forwarded-For",
      "X-Retry-Count",
      "CF-Ray",
      "X-Timeout",
      "X-Timestamp",
      "X-Amz-Date",
      "X-Real-IP",
      "Via",
      "baggage",
    ];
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

it("tells requests apart by their query string", async () => {
  const { send } = await serveOrders({ body: ({ query }) => ({ size: query["size"], id: randomUUID() }) });
  const order = (size: string) => send(TEA, {}, `a?size=${size}`);
  expect([await order("S"), await order("L"), await order("S")]).toEqual([202, 422, "replay"]);
});

/** Credentials are a user's name and a number, which changes when they are renewed. */
const userOf = (request: express.Request, header = "Authorization") => request.get(header)?.split(" ")[0];
const withUser = { body: (request: express.Request) => ({ user: userOf(request), id: randomUUID() }) };
const [ADA, BOB] = [randomUUID(), randomUUID()];
const shared = { scope: () => "shop" };

it.each<[string, (user: string | undefined) => unknown]>([
  ["nothing else", (user) => ({ user })],
  ["an id", (user) => ({ lines: [{ user, id: randomUUID() }] })],
  ["times", (user) => ({ user, at: new Date(), expiresAt: Date.now() + 3_600_000 })],
  ["an id in one string", (user) => `${user}:${randomUUID()}`],
  ["the time in one string", (user) => ({ id: `${user}${Date.now()}` })],
  ["a random word in one string", (user) => ({ id: `order_${user}_${randomBytes(8).toString("hex")}` })],
  ["an id, both as UUIDs", (user) => ({ id: `${user === "ada" ? ADA : BOB}/${randomUUID()}` })],
  ["a time that only the second has", (user) => ({ id: randomUUID(), at: user === "ada" ? null : new Date() })],
  ["a field that only the first has", (user) => ({ id: randomUUID(), ...(user === "ada" && { user }) })],
])("refuses a second caller and replays the first if the payload has the caller and %s", async (_, build) => {
  for (const [header, scope] of [
    ["Authorization", shared.scope],
    ["Cookie", () => undefined],
    ["X-Real-Ip"],
  ] as const) {
    const body = (request: express.Request) => build(userOf(request, header));
    const { send, topic } = await serveOrders({ body }, { scope, store: tableStore() });
    const answers = [];
    for (const caller of ["ada 1", "bob 1", "bob 1", "ada 1", "ada 2"])
      answers.push(await send(TEA, { [header]: caller }));
    expect(answers).toEqual([202, 422, 422, "replay", "replay"]);
    expect(await broker.topics.get(topic).messages()).toHaveLength(1);
  }
});

it.each<[string, (request: express.Request, value: string) => unknown]>([
  ["address", ({ socket }, value) => Object.defineProperty(socket, "remoteAddress", { value, configurable: true })],
  [
    "certificate",
    ({ socket }, value) => Object.assign(socket, { getPeerCertificate: () => ({ fingerprint256: value }) }),
  ],
  ["request.user", (request, id) => Object.assign(request, { user: { id } })],
  ["request.auth", (request, sub) => Object.assign(request, { auth: { sub } })],
])("tells callers with the same headers apart by their %s", async (_, identify) => {
  let user = "ada";
  const authorize = (request: express.Request) => Boolean(identify(request, user));
  const { send } = await serveOrders({ authorize, body: () => ({ user, id: randomUUID() }) });
  expect([await send(), await send()]).toEqual([202, "replay"]);
  user = "bob";
  expect(await send()).toBe(422);
});

it("replays the same sender's retry without a second build, whatever its payload", async () => {
  const body = vi.fn((request: express.Request) => ({ id: request.get("X-Request-Id") }));
  const { send } = await serveOrders({ body });
  expect([await send(TEA, { "X-Request-Id": "1" }), await send(TEA, { "X-Request-Id": "2" })]).toEqual([202, "replay"]);
  expect(body).toHaveBeenCalledTimes(2);
});

it.each<Partial<PublishOptions>>([
  { key: (request) => request.get("X-User") },
  { properties: (request) => ({ user: `${request.get("X-User")}`, correlationId: `${request.get("traceparent")}` }) },
  { propagate: ["X-User", "traceparent", "baggage"] },
])("refuses a second caller who is only in the message's key or properties (%#)", async (route) => {
  const { send } = await serveOrders({ ...withId, ...route }, shared);
  const as = (user: string, n: string) => send(TEA, { "X-User": user, Cookie: n, traceparent: n, baggage: n });
  expect([await as("ada", "1"), await as("bob", "2"), await as("ada", "3")]).toEqual([202, 422, "replay"]);
});

it("never gives body() a request body that it has already changed", async () => {
  const store = tableStore();
  const body = (request: express.Request) => {
    request.body.lines[0].price *= userOf(request) === "ada" ? 100 : 90;
    request.body.id ??= randomUUID();
    return request.body;
  };
  const { send, topic } = await serveOrders({ body, schema: Schema.json() }, { ...shared, store });
  const as = (Authorization: string) => send('{"lines":[{"price":2}]}', { Authorization });
  expect.soft([await as("ada 1"), await as("bob 1"), await as("ada 2")]).toEqual([202, 422, "replay"]);
  for (const name of store.rows.keys()) if (name.startsWith(topic)) store.rows.delete(name);
  await as("ada 3");
  const stored = await broker.topics.get(topic).messages();
  expect(stored.map(({ payload }) => JSON.parse(Buffer.from(payload ?? []).toString()).lines[0].price)).toEqual([
    200, 200,
  ]);
});

it.each([
  () => randomBytes(16),
  () => ({ encrypted: randomBytes(31).toString("base64") }),
  () => ({ id: randomUUID(), lines: Array(1000).fill(0) }),
])("refuses another sender if it cannot compare the fields (%#)", async (body) => {
  const { send } = await serveOrders({ body }, shared);
  expect([await send(), await send(TEA, { Cookie: "bob" }), await send()]).toEqual([202, 422, "replay"]);
});

it("replays a large order after a token's renewal, but refuses a caller whom the body also names", async () => {
  const body = (request: express.Request) => ({
    ...request.body,
    id: `order_${randomBytes(16).toString("hex")}`,
    user: userOf(request),
  });
  const { send } = await serveOrders({ body }, shared);
  const lines = Array.from({ length: 150 }, (_, n) => ({ sku: `AB-${n}-XL`, name: "a blue cotton shirt", count: 1 }));
  const as = (Authorization: string) => send(JSON.stringify({ team: ["ada", "bob"], lines }), { Authorization });
  expect([await as("ada 1"), await as("bob 1"), await as("ada 2")]).toEqual([202, 422, "replay"]);
});

it("gives a released key to the next caller", async () => {
  const store = tableStore();
  const { send, topic } = await serveOrders(withUser, { ...shared, store });
  const as = (Authorization: string) => send(TEA, { Authorization });
  await as("ada");
  for (const name of store.rows.keys()) if (name.startsWith(topic)) store.rows.delete(name);
  expect([await as("bob"), await as("bob"), await as("ada")]).toEqual([202, "replay", 422]);
});

it("works with a store that refuses long values", async () => {
  const table = tableStore();
  const add: IdempotencyStore["add"] = (key, record, ttlMs) =>
    (record.result?.messageId.length ?? 0) > 64 ? Promise.reject(new Error("too long")) : table.add(key, record, ttlMs);
  const { send } = await serveOrders(withUser, { ...shared, store: { ...table, add } });
  const as = (Authorization: string) => send(TEA, { Authorization });
  expect([await as("ada"), await as("bob"), await as("ada")]).toEqual([202, 422, "replay"]);
});

/** The request id is the same in a second build, so only the sender's hash can show that a request is a retry. */
const withRequestId = { body: (request: express.Request) => ({ id: request.get("X-Request-Id") }) };

type Prepare = (request: express.Request) => unknown;
const onSocket = ({ socket }: express.Request, name: string, value: unknown) =>
  Object.defineProperty(socket, name, { value, configurable: true });
const withCertificate: Prepare = (request) => onSocket(request, "getPeerCertificate", () => ({ fingerprint256: "A" }));

/** Sends a request twice, each time from another socket address. */
async function sendTwice(headersOf: (attempt: number) => Record<string, string>, prepare?: Prepare) {
  let attempt = 0;
  const authorize = (request: express.Request) => {
    onSocket(request, "remoteAddress", `10.0.0.${attempt}`);
    prepare?.(request);
    return true;
  };
  const { send } = await serveOrders({ ...withRequestId, authorize }, shared);
  const next = () => send(TEA, { "X-Request-Id": String(++attempt), ...headersOf(attempt) });
  expect(await next()).toBe(202);
  return next();
}

const pathOf = (attempt: number) => ({
  "X-Forwarded-For": `203.0.113.${attempt}, 192.0.2.${attempt}`,
  "X-Real-Ip": `203.0.113.${attempt}`,
  "CF-Connecting-IP": `203.0.113.${attempt}`,
  "X-Envoy-External-Address": `203.0.113.${attempt}`,
  Forwarded: `for=203.0.113.${attempt}`,
  Via: `1.1 proxy-${attempt}`,
  baggage: `attempt=${attempt}`,
});

it.each<[string, Record<string, string>, Prepare?]>([
  ["a token", { Authorization: "Bearer ada" }],
  ["a cookie", { Cookie: "session=ada" }],
  ["an API key", { "X-API-Key": "ada" }],
  ["request.user", {}, (request) => Object.assign(request, { user: { id: "ada" } })],
  ["request.auth", {}, (request) => Object.assign(request, { auth: { sub: "ada" } })],
])("ignores the addresses and tracing of a caller with %s", async (_, credentials, prepare) => {
  expect(await sendTwice((attempt) => ({ ...credentials, ...pathOf(attempt) }), prepare)).toBe("replay");
});

it("counts a client certificate as credentials, unless it is a proxy's", async () => {
  expect([await sendTwice(() => ({}), withCertificate), await sendTwice(pathOf, withCertificate)]).toEqual([
    "replay",
    422,
  ]);
});

it.each([
  ["replay", "10.0.0.N:3000"],
  ["replay", "[fd00::N]:3000"],
  ["replay", "[fd00::N]"],
  [422, "shop-N.example.com"],
])("answers %s if a caller's Host changes as in %s", async (answer, host) => {
  const prepare: Prepare = ({ headers }) => (headers.host = host.replace("N", String(headers["x-request-id"])));
  expect(await sendTwice(() => ({ Authorization: "ada" }), prepare)).toBe(answer);
});

it.each(["X-Delivery-Date", "X-Ship-Via", "X-Connection-Id", "X-Target-IP", "X-Timeout"])(
  "still compares %s for a caller with credentials",
  async (header) => {
    expect(await sendTwice((attempt) => ({ Authorization: "ada", [header]: String(attempt) }))).toBe(422);
  },
);

it("ignores only the proxy's address for a guest", async () => {
  expect(await sendTwice(() => pathOf(1))).toBe("replay");
  expect(await sendTwice(pathOf)).toBe(422);
  expect(await sendTwice((attempt) => ({ ...pathOf(attempt), Authorization: "" }))).toBe(422);
  expect(await sendTwice(() => ({}))).toBe(422);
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

it("reads and writes a key's record with the hash of the payload", async () => {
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
