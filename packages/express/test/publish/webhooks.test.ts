import { createHmac } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, expect, it } from "vitest";
import { hmac } from "../../src/index.ts";
import { ONE_CALLER, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const body = '{ "kept" : "as it is" }';
const sign = (secret: string): string => `sha256=${createHmac("sha256", secret).update(body).digest("hex")}`;

it("publishes a signed webhook verbatim and returns 401 for a bad signature", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const verify = hmac({ header: "X-Signature", secret: ["new", "old"], prefix: "sha256=" });
  const app = express();
  app.post("/", express.raw({ type: "*/*" }), pulsar.publish({ topic, body: "raw", verify, status: 200 }));
  const { url } = await serve(app);
  expect((await post(url, body, { "X-Signature": sign("old") })).status).toBe(200);
  for (const signature of [sign("other"), "", "sha256=", `${sign("old")}0`]) {
    expect((await post(url, body, { "X-Signature": signature })).status).toBe(401);
  }
  expect((await post(url, body)).status).toBe(401);
  expect((await broker.topics.get(topic).messages()).map(({ text }) => text)).toEqual([body]);
});

it("rejects empty secrets", () => {
  for (const secret of ["", [], ["new", ""], new Uint8Array(), [undefined]]) {
    expect(() => hmac({ header: "X-Signature", secret: secret as string }), String(secret)).toThrow(/secret/);
  }
  for (const secret of ["new", Buffer.from("new"), ["new", Buffer.from("old")]])
    hmac({ header: "X-Signature", secret });
});

it("verifies request.rawBody and publishes the parsed body", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const keep = (request: object, _: unknown, rawBody: Buffer): void => void Object.assign(request, { rawBody });
  const verify = hmac({ header: "X-Signature", secret: "s", prefix: "sha256=" });
  const app = express();
  app.post("/", express.json({ verify: keep }), pulsar.publish({ topic, verify }));
  const response = await post((await serve(app)).url, body, { "X-Signature": sign("s") });
  expect(response.status).toBe(202);
  expect((await broker.topics.get(topic).messages())[0]?.text).toBe('{"kept":"as it is"}');
});

it("publishes once for each idempotency key", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic, idempotency: ONE_CALLER }));
  const { url } = await serve(app);
  const key = { "Idempotency-Key": "k 1".replace(" ", "-") };
  const first = await read(await post(url, { n: 1 }, key));
  const again = await post(url, { n: 1 }, key);
  expect(again.headers.get("idempotent-replayed")).toBe("true");
  expect(await read(again)).toEqual(first);
  expect((await post(url, { n: 2 }, key)).status).toBe(422);
  expect((await post(url, { n: 1 }, { "Idempotency-Key": "x".repeat(256) })).status).toBe(400);
  expect((await post(url, { n: 1 })).status).toBe(202);
  const stored = await broker.topics.get(topic).messages();
  expect(stored.map(({ properties }) => properties["idempotency-key"])).toEqual(["k-1", undefined]);
});

it("returns 409 while the first request is in progress and releases the key on failure", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic, idempotency: ONE_CALLER }));
  const { url } = await serve(app);
  const key = { "Idempotency-Key": "k" };
  const refusal = broker.faults.incoming("PRODUCER", { topic });
  const late = refusal.delay(300);
  const first = post(url, {}, key);
  await late.hit();
  expect((await post(url, {}, key)).status).toBe(409);
  expect((await first).status).toBe(202);
  broker.faults.incoming("SEND", { topic }).refuse("NotAllowedError");
  expect((await post(url, {}, { "Idempotency-Key": "k2" })).status).toBe(403);
  expect((await post(url, {}, { "Idempotency-Key": "k2" })).status).toBe(202);
});

it("reports success if the idempotency store fails after publishing", async () => {
  const store = {
    add: () => Promise.resolve(undefined),
    set: () => Promise.reject(new Error("the store is away")),
    delete: () => Promise.resolve(),
  };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic: broker.topic(), idempotency: { ...ONE_CALLER, store } }));
  const { url } = await serve(app);
  expect((await post(url, {}, { "Idempotency-Key": "k1" })).status).toBe(202);
});
