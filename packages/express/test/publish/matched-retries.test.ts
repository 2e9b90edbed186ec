import { randomBytes, randomUUID } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { identityOf } from "@pulsewire/client";
import type express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import type { IdempotencyOptions } from "../../src/index.ts";
import { ordersOn, TEA, tableStore } from "./orders.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const serveOrders = ordersOn(broker);
const scope = (request: express.Request) => request.get("X-User") ?? "ada";
const matched: IdempotencyOptions = { match: "request", scope };
const withId = { body: ({ body }: express.Request) => ({ ...body, id: randomUUID() }) };
const readStream = { body: async (request: express.Request) => Buffer.concat(await request.toArray()) };
const TEXT = { "Content-Type": "text/plain" };

it("replays a retry whatever its headers, and builds no message for it", async () => {
  const [body, key] = [vi.fn(() => randomBytes(16)), vi.fn(() => randomUUID())];
  const store = tableStore();
  const { send, topic } = await serveOrders({ body, key }, { ...matched, store });
  const attempt = (n: string) => send(TEA, { Authorization: n, Cookie: n, "User-Agent": n, "X-Forwarded-For": n });
  expect([await attempt("1"), await attempt("2")]).toEqual([202, "replay"]);
  expect([body.mock.calls.length, key.mock.calls.length]).toEqual([1, 1]);
  expect(await broker.topics.get(topic).messages()).toHaveLength(1);
  expect([...store.rows.values()].map(({ fingerprint }) => fingerprint.length)).toEqual([43]);
});

it("refuses a used key with another method, URL or body, even if the message would be the same", async () => {
  const { send, url } = await serveOrders({ body: () => "same" }, matched);
  expect([
    await send(),
    await send('{"item":"rum"}'),
    await send(TEA, {}, "b"),
    await send(TEA, {}, "a?size=L"),
  ]).toEqual([202, 422, 422, 422]);
  const headers = { "Content-Type": "application/json", "Idempotency-Key": "k" };
  expect(await (await fetch(`${url}/a`, { method: "PUT", headers, body: TEA })).json()).toMatchObject({
    code: "IDEMPOTENCY_KEY_REUSED",
    detail: "Idempotency-Key was already used with a different method, URL or body.",
  });
  expect(await send()).toBe("replay");
});

it("keeps the keys of two callers apart, without storing their scopes", async () => {
  const store = tableStore();
  const { send } = await serveOrders({}, { ...matched, store });
  const as = (user: string) => send(TEA, { "X-User": user });
  expect([await as("lovelace"), await as("bob"), await as("bob")]).toEqual([202, 202, "replay"]);
  expect(JSON.stringify([...store.rows])).not.toContain("lovelace");
});

it("authorizes a retry before it replays", async () => {
  const { send } = await serveOrders({ authorize: (request) => request.get("Authorization") === "valid" }, matched);
  expect([await send(TEA, { Authorization: "valid" }), await send(TEA, { Authorization: "old" })]).toEqual([202, 403]);
});

it.each([undefined, null, ""])("publishes nothing for a caller whose scope is %j", async (result) => {
  const [body, onError] = [vi.fn(() => "tea"), vi.fn()];
  const { send } = await serveOrders({ body, onError }, { ...matched, scope: () => result as never });
  expect(await send()).toBe(500);
  expect(onError.mock.calls[0]?.[0].message).toMatch(
    /idempotency.scope must return a non-empty string.*guest's session/,
  );
  expect(body).not.toHaveBeenCalled();
});

it("releases the key of an invalid request", async () => {
  const { send } = await serveOrders({ validate: z.object({ item: z.string() }) }, matched);
  expect([await send("{}"), await send()]).toEqual([422, 202]);
});

it("answers 409 while the first request builds its message", async () => {
  let finish = (_: string): void => {};
  const body = vi.fn(() => new Promise<string>((resolve) => (finish = resolve)));
  const { send } = await serveOrders({ body }, matched);
  const first = send();
  await vi.waitUntil(() => body.mock.calls.length > 0, { timeout: 30_000 });
  expect(await send()).toBe(409);
  finish("tea");
  expect([await first, await send()]).toEqual([202, "replay"]);
});

it("compares the payloads of bodies that no parser has read", async () => {
  const { send } = await serveOrders(readStream, matched);
  expect([await send("a", TEXT), await send("a", TEXT), await send("b", TEXT)]).toEqual([202, "replay", 422]);
});

it("gives a retry the same context.id on an instance that has no record of it", async () => {
  const one = await serveOrders(withId, matched);
  const other = await serveOrders({ ...withId, topic: one.topic }, matched);
  const consumer = await one.pulsar.client.subscribe({ topic: one.topic, subscription: "s" });
  const idOf = async (sent: Promise<unknown>) => sent.then(async () => identityOf(await consumer.receive()));
  const first = await idOf(one.send());
  expect(await idOf(other.send(TEA, { Cookie: "renewed" }))).toBe(first);
  expect(await idOf(one.send(TEA, { "X-User": "bob" }))).not.toBe(first);
  expect(await idOf(one.send(TEA, { "Idempotency-Key": "l" }))).not.toBe(first);
});

it("compares the payloads of uploads, whose files are not in the body", async () => {
  const authorize = (request: express.Request) => Boolean(Object.assign(request, { body: { title: "a photo" } }));
  const { send } = await serveOrders({ ...readStream, authorize }, matched);
  const upload = (file: string) => send(file, { "Content-Type": "multipart/form-data" });
  expect([await upload("a"), await upload("a"), await upload("b")]).toEqual([202, "replay", 422]);
});
