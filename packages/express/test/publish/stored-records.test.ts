import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { IdempotencyOptions } from "../../src/index.ts";
import { ordersOn, TEA, tableStore } from "./orders.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const serveOrders = ordersOn(broker);

// Release d66ce8c4 wrote these values for a request with HEADERS and the request id 1. In the records of 6a6260e7, a
// request has no `result`.
const topic = "persistent://public/default/orders";
const fingerprint = "WBGWf1QNMA0kmrMK5oE1mngV_bXT3HGpS-HUkQBqayc";
const SENDER = "EqXbNlzGdy2SzxgfL6nVJs7ay_KOpbfbPK2z93KaIXA";
const SCOPED = {
  request: "request EkMojtbe4DMfgZE-yyZ2Xihfmt6G1axj0FAhL3f3K4U",
  key: `${topic} k _e5DDUC9V97qwYbNl5ADPQ8G-QmogG585ucXq3x9UCk`,
  hashes: `${SENDER} =Q7ogWQzr 4V-Rh7a6 c6I10L02 EcWA0GS9 ntVSjI7x XdRHveOx b6hspDEe`,
};
const UNSCOPED = {
  request: "request xKaebz6JM0z7Kst1PTWGK5XALAsnj6bW3RS090n2Btc",
  key: `${topic} k`,
  hashes: `${SENDER} =Cg1jIAA6 uFAVc8wP Z_gHzWYh gKdZ0Yln QXUdPn6w TUyKzar6 psm9PWHW`,
};
const HEADERS = {
  host: "shop.example.com",
  "content-type": "application/json",
  "content-length": "14",
  connection: "close",
  authorization: "ada",
  "x-forwarded-for": "203.0.113.7",
  "idempotency-key": "k",
};
const scope = () => "ada";

/** Replaces the headers, because those of `fetch()` depend on the port and the version of Node. */
const routeFor = (requestId: string) => ({
  topic,
  authorize: (request: express.Request) => {
    const headers = { ...HEADERS, "x-request-id": requestId };
    return Boolean(Object.assign(request, { headers, rawHeaders: Object.entries(headers).flat() }));
  },
  body: (request: express.Request) => ({ id: request.get("x-request-id") }),
});

const modes: [string, IdempotencyOptions, typeof SCOPED][] = [
  ["no scope", {}, UNSCOPED],
  ["a scope", { scope }, SCOPED],
  ["match", { scope, match: "request" }, SCOPED],
];

it.each(modes)("replays stored records with no sender hash or only one, with %s", async (_, options, recorded) => {
  for (const result of [undefined, { topic, messageId: recorded.hashes }]) {
    const store = tableStore();
    store.rows.set(recorded.request, { fingerprint, result });
    store.rows.set(recorded.key, { fingerprint, result: { topic, messageId: "1:0:-1" } });
    const { send } = await serveOrders(routeFor("2"), { ...options, store });
    expect([await send(TEA), await send("[]")]).toEqual(["replay", 422]);
  }
});

it.each(modes.slice(0, 2))("writes the stored names and hashes with %s", async (_, options, recorded) => {
  const store = tableStore();
  await (await serveOrders(routeFor("1"), { ...options, store })).send();
  expect([...store.rows.keys()]).toEqual([recorded.request, recorded.key]);
  const hashes = store.rows.get(recorded.request)?.result?.messageId.split(" ") ?? [];
  expect([hashes[0], ...hashes.slice(2)].join(" ")).toBe(recorded.hashes);
  expect(store.rows.get(recorded.key)?.fingerprint).toBe(fingerprint);
});
