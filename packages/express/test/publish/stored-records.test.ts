import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { IdempotencyRecord, PublishOptions } from "../../src/index.ts";
import { ordersOn, TEA, tableStore } from "./orders.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const serveOrders = ordersOn(broker);
const topic = "persistent://public/default/orders";
const scope = (request: express.Request) => request.get("X-User") ?? "ada";
const withId = { body: ({ body }: express.Request) => ({ ...body, id: randomUUID() }) };

type Rows = Record<string, IdempotencyRecord>;

/** What release 0.2.0 stored for each route below, after "ada" had posted TEA to /a with the key "k". */
const RECORDED: Record<string, Rows> = JSON.parse(
  readFileSync(new URL("data/records-0.2.0.json", import.meta.url), "utf8"),
);

async function serveWith(rows: Rows | undefined, route: Partial<PublishOptions>) {
  const store = tableStore();
  for (const [name, record] of Object.entries(rows ?? {})) store.rows.set(name, record);
  return { store, ...(await serveOrders({ ...route, topic }, { match: "request", scope, store })) };
}

it.each<[string, Partial<PublishOptions>, Record<string, string>?]>([
  ["the body", {}],
  ["a new id", withId],
  [
    "an unparsed body",
    { body: async (request) => Buffer.concat(await request.toArray()) },
    { "Content-Type": "text/plain" },
  ],
  ["a new id, with match", withId],
])("finds the records of 0.2.0 whose payload is %s", async (name, route, headers = {}) => {
  const { send, store } = await serveWith(RECORDED[name], route);
  expect([await send(TEA, headers), await send("[]", headers), await send(TEA, headers)]).toEqual([
    "replay",
    422,
    "replay",
  ]);
  expect(Object.fromEntries(store.rows)).toEqual(RECORDED[name]);
  expect(await send(TEA, { ...headers, "X-User": "bob" })).toBe(202);
});

it("answers 409 while an instance of 0.2.0 holds the key", async () => {
  const leases = Object.entries(RECORDED["the body"] ?? {}).map(([name, { fingerprint }]) => [name, { fingerprint }]);
  expect(await (await serveWith(Object.fromEntries(leases), {})).send()).toBe(409);
});

it("writes the name and fingerprint that 0.2.0 reads", async () => {
  const { send, store } = await serveWith({}, withId);
  await send();
  const withoutResults = (rows: Rows = {}) =>
    Object.entries(rows).map(([name, { fingerprint }]) => [name, fingerprint]);
  expect(withoutResults(Object.fromEntries(store.rows))).toEqual(withoutResults(RECORDED["a new id, with match"]));
});

// Build d66ce8c4 wrote these values. In the records of 6a6260e7, a request has no `result`.
const fingerprint = "WBGWf1QNMA0kmrMK5oE1mngV_bXT3HGpS-HUkQBqayc";
const SENDER = "EqXbNlzGdy2SzxgfL6nVJs7ay_KOpbfbPK2z93KaIXA";
const SCOPED = {
  request: "request EkMojtbe4DMfgZE-yyZ2Xihfmt6G1axj0FAhL3f3K4U",
  key: `${topic} k _e5DDUC9V97qwYbNl5ADPQ8G-QmogG585ucXq3x9UCk`,
  hashes: `${SENDER} =Q7ogWQzr 4V-Rh7a6 c6I10L02 EcWA0GS9 ntVSjI7x XdRHveOx b6hspDEe`,
};

it.each([undefined, { topic, messageId: SCOPED.hashes }])("finds the records of earlier builds", async (result) => {
  const rows = {
    [SCOPED.request]: { fingerprint, result },
    [SCOPED.key]: { fingerprint, result: { topic, messageId: "1:0:-1" } },
  };
  const { send } = await serveWith(rows, withId);
  expect([await send(TEA), await send("[]")]).toEqual(["replay", 422]);
});
