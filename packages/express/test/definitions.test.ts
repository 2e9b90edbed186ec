import { createHmac, randomUUID } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import { z } from "zod";
import { hmac, losslessJson } from "../src/index.ts";
import { EXPRESS_VERSIONS, ONE_CALLER, post, pulsarFor, read, serve } from "./serve.ts";
import { EventClient } from "./sse/event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const Order = z.object({ id: z.bigint(), customer: z.string().trim(), at: z.date(), cents: z.number().default(1) });
const base = defineTopic({ name: "orders", validator: Order, key: (order) => order.customer });
const at = new Date("2030-01-31T12:00:00Z");
const body = { id: 7, customer: " zoë ", at };
const order = { id: 7n, customer: "zoë", at, cents: 1 };
const LONG = 9007199254740993n;
const withId = (id: bigint): string => `{"id":${id},"customer":"zoë","at":"${at.toISOString()}"}`;
const invalid = (pointer: string) => ({ status: 422, body: { code: "SCHEMA_SERIALIZATION", errors: [{ pointer }] } });

describe.each(EXPRESS_VERSIONS)("topic definitions on Express $version", ({ framework }) => {
  const json = framework.json();
  const raw = framework.raw({ type: "json" });

  async function setUp() {
    const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger });
    const app = framework();
    const orders = base.named(broker.topic());
    const stored = async (topic = orders) => {
      const reader = await pulsar.client.createReader({ topic, startMessageId: "earliest" });
      const messages = [];
      while (await reader.hasMessageAvailable()) messages.push(await reader.readNext());
      return messages.map(({ key, value }) => ({ key, value }));
    };
    /** Publishes without validation, as a page or an old service can. */
    const sendRaw = async (...texts: (string | null)[]) => {
      const producer = await pulsar.client.createProducer({ topic: orders.name });
      await producer.sendMany(texts.map((text) => ({ value: text === null ? null : Buffer.from(text) })));
    };
    return { pulsar, app, orders, stored, sendRaw, logger, ...(await serve(app)) };
  }

  it("publishes a body's dates and bigints, with the key of the validated value", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    app.post("/", json, pulsar.publish({ topic: orders, maxBytes: 100 }));
    app.get("/", pulsar.readiness({ showTopics: true }));
    expect(await read(await post(url, body))).toMatchObject({ status: 202, body: { topic: orders.name } });
    expect((await post(url, { ...body, customer: "a".repeat(100) })).status).toBe(413);
    expect(await stored()).toEqual([{ key: "zoë", value: order }]);
    expect(await (await fetch(url)).json()).toMatchObject({ producers: { [orders.name]: "ready" } });
  });

  it.each(["receipt", "none"] as const)("rejects invalid values without a broker, with wait: %s", async (wait) => {
    const { pulsar, app, orders, url } = await setUp();
    const create = vi.spyOn(pulsar.client, "createProducer");
    app.post("/", framework.json({ strict: false }), pulsar.publish({ topic: orders, wait }));
    expect(await read(await post(url, { ...body, at: "soon" }))).toMatchObject(invalid("/at"));
    for (const other of [null, [body]]) expect(await read(await post(url, other))).toMatchObject(invalid(""));
    // As JSON again, this Infinity would be null and get the default.
    expect((await post(url, withId(7n).replace("{", '{"cents":1e999,'))).status).toBe(422);
    expect((await post(url, `${"[".repeat(20_000)}${"]".repeat(20_000)}`)).status).toBe(422);
    expect(create).not.toHaveBeenCalled();
  });

  it("never stores a rounded integer", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    app.post("/", json, pulsar.publish({ topic: orders }));
    app.post("/made", json, pulsar.publish({ topic: orders, body: ({ body }) => ({ ...body, id: BigInt(body.id) }) }));
    app.post("/exact", raw, losslessJson(), pulsar.publish({ topic: orders }));
    for (const path of ["/", "/made"])
      expect(await read(await post(url + path, withId(LONG)))).toMatchObject(invalid("/id"));
    // The second prints like a double that has another value.
    const ids = [LONG, 1234567890123456800n];
    for (const id of ids) await post(`${url}/exact`, withId(id));
    expect((await stored()).map(({ value }) => value?.id)).toEqual(ids);
  });

  it("reads a signed raw body as JSON", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    app.post("/", raw, pulsar.publish({ topic: orders, body: "raw", verify: hmac({ header: "mac", secret: "s" }) }));
    const signed = (text: string) => post(url, text, { mac: createHmac("sha256", "s").update(text).digest("hex") });
    expect((await post(url, withId(LONG))).status).toBe(401);
    expect(await read(await signed("{"))).toMatchObject({ status: 400, body: { code: "INVALID_JSON" } });
    await signed(withId(LONG));
    expect(await stored()).toEqual([{ key: "zoë", value: { ...order, id: LONG } }]);
  });

  it("checks the output of validate against the definition", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    const validate = z.object({ name: z.unknown() }).transform(({ name }) => ({ ...body, customer: name }));
    app.post("/", json, pulsar.publish({ topic: orders, validate, invalidStatus: 400 }));
    expect(await read(await post(url, { name: 1 }))).toMatchObject(invalid("/customer"));
    await post(url, { name: "zoë" });
    expect(await stored()).toEqual([{ key: "zoë", value: order }]);
  });

  it("recognizes a retry whose value has a random default", async () => {
    const { pulsar, app, url } = await setUp();
    const validator = z.object({ n: z.number(), id: z.string().default(() => randomUUID()) });
    app.post(
      "/",
      json,
      pulsar.publish({ topic: defineTopic({ name: broker.topic(), validator }), idempotency: ONE_CALLER }),
    );
    const send = (n: number) => post(url, { n }, { "Idempotency-Key": "k" });
    await send(1);
    expect((await send(1)).headers.get("idempotent-replayed")).toBe("true");
    expect(await (await send(2)).json()).toMatchObject({ code: "IDEMPOTENCY_KEY_REUSED" });
  });

  it("applies the definition from a topic function or from allowTopics", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    const authorize = vi.fn(() => true);
    const rules = { allowTopics: [orders], authorize };
    app.post("/name", json, pulsar.publish({ topic: ({ body }) => body.to, ...rules }));
    app.post("/named", json, pulsar.publish({ topic: ({ body }) => base.named(body.to), ...rules }));
    app.post("/key", json, pulsar.publish({ topic: () => orders, key: () => "other" }));
    for (const path of ["/name", "/named"]) {
      expect((await post(url + path, { ...body, to: orders.name })).status).toBe(202);
      expect((await post(url + path, { to: orders.name })).status).toBe(422);
      expect((await post(url + path, { ...body, to: "other" })).status).toBe(403);
      expect((await post(url + path, { ...body, to: "a b" })).status).toBe(400);
    }
    expect((await post(`${url}/key`, body)).status).toBe(500);
    expect(authorize).toHaveBeenLastCalledWith(expect.anything(), orders.name);
    expect(pulsar.client.statistics()).toHaveLength(1);
    expect((await stored()).map(({ key }) => key)).toEqual(["zoë", "zoë"]);
  });

  it("keeps a name and two definitions of one topic apart", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    const validator = Order.pick({ id: true });
    const ids = defineTopic({ name: orders.name, validator, avroDefinition: false, key: ({ id }) => id });
    const topics = [orders, orders.name, ids];
    const topic = ({ path }: { path: string }) => topics[Number(path.slice(1))] ?? "";
    app.post("/:n", json, pulsar.publish({ topic }));
    app.get(
      "/:n",
      pulsar.sse.shared<unknown>({ topic, map: ({ value }) => (value instanceof Buffer ? value.toString() : value) }),
    );
    const streams = [];
    for (const n of topics.keys()) streams.push(await EventClient.connect(`${url}/${n}`));
    for (const n of [1, 0]) await post(`${url}/${n}`, body);
    expect((await stored()).map(({ key }) => key)).toEqual([undefined, "zoë"]);
    const firsts = await Promise.all(streams.map(async (stream) => (await stream.next())?.data));
    expect(firsts).toEqual([{ ...order, id: 7 }, body, { id: 7 }].map((value) => JSON.stringify(value)));
    expect((await post(`${url}/2`, { id: 8 })).status).toBe(202);
  });

  it("accepts definitions in request.pulsar", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    app.post("/", json, pulsar.middleware(), async ({ pulsar, body }, response, next) => {
      try {
        await pulsar.publish(orders, body, { key: body.key });
        await (await pulsar.producer(orders)).sendMany([{ value: order }]);
        await pulsar.publish(orders, null, { key: "zoë" });
        const reader = await pulsar.reader({ topic: orders, startMessageId: "earliest" });
        response.json((await reader.readNext()).value?.at.getTime());
      } catch (error) {
        next(error);
      }
    });
    app.use(pulsar.errorHandler());
    expect(await read(await post(url, { ...body, at: 1 }))).toMatchObject(invalid("/at"));
    expect(await read(await post(url, withId(LONG)))).toMatchObject(invalid("/id"));
    expect(pulsar.client.statistics()).toEqual([]);
    expect((await post(url, { ...body, key: "other" })).status).toBe(422);
    expect(await (await post(url, body)).json()).toBe(at.getTime());
    expect(await stored()).toEqual([order, order, null].map((value) => ({ key: "zoë", value })));
  });

  it("keeps a message's other fields in request.pulsar", async () => {
    const { pulsar, app, orders, url } = await setUp();
    const fields = { properties: { via: "form" }, eventTime: 5 };
    app.post("/", json, pulsar.middleware(), ({ pulsar, body }, response, next) => {
      pulsar.publish(orders, body, fields).then((result) => response.json(result), next);
    });
    const reader = await pulsar.client.createReader({ topic: orders, startMessageId: "earliest" });
    await post(url, body);
    expect(await reader.readNext()).toMatchObject({ ...fields, key: "zoë" });
  });

  it("does not let a validator's fallback replace a Date", async () => {
    const { pulsar, app, url, stored } = await setUp();
    const topic = defineTopic({ name: broker.topic(), validator: z.object({ at: z.date().catch(new Date(0)) }) });
    app.post("/", pulsar.publish({ topic, body: () => ({ at }) }));
    await post(url, {});
    expect(await stored(topic as never)).toMatchObject([{ value: { at } }]);
  });

  it("rejects null for a default, and keeps a date in a plain union", async () => {
    const { pulsar, app, orders, url, stored } = await setUp();
    const validator = z.union([z.object({ paid: z.object({ at: z.date() }) }), z.object({})]);
    const union = defineTopic({ name: broker.topic(), validator });
    app.post("/", json, pulsar.publish({ topic: orders }));
    app.post("/union", json, pulsar.publish({ topic: union }));
    expect(await read(await post(url, { ...body, cents: null }))).toMatchObject(invalid("/cents"));
    await post(`${url}/union`, { paid: { at } });
    expect(await stored(union as never)).toMatchObject([{ value: { paid: { at } } }]);
    expect((await post(url, { ...body, unknown: [at] })).status).toBe(202);
  });

  it("streams JSON with line breaks and a byte order mark", async () => {
    const { pulsar, app, orders, url, sendRaw } = await setUp();
    app.get("/", pulsar.sse({ topic: orders, from: "earliest" }));
    await sendRaw(`\uFEFF${JSON.stringify({ ...body, customer: "zoë", cents: 1 }, null, "\r")}`);
    const data = (await (await EventClient.connect(url)).next())?.data ?? "";
    expect(JSON.parse(data)).toMatchObject({ customer: "zoë" });
    expect(orders.parse(data)).toEqual(order);
  });

  it("applies each route's filter and map to a message that another stream has just sent", async () => {
    const { pulsar, app, orders, url, sendRaw } = await setUp();
    const options = { topic: orders, from: "earliest" } as const;
    app.get("/", pulsar.sse(options));
    app.get("/filter", pulsar.sse({ ...options, filter: ({ value }) => value.id > 1n }));
    app.get("/map", pulsar.sse({ ...options, map: ({ value }) => value.customer }));
    await sendRaw(withId(1n), withId(2n));
    const first = async (path: string) => (await (await EventClient.connect(url + path)).take(1))[0]?.data ?? "";
    for (const path of ["/", "/"]) expect(orders.parse(await first(path))).toEqual({ ...order, id: 1n });
    expect([orders.parse(await first("/filter")).id, await first("/map")]).toEqual([2n, "zoë"]);
  });

  it("reads a topic that has messages but no schema", async () => {
    const { pulsar, app, orders, url, sendRaw } = await setUp();
    app.get("/", pulsar.sse({ topic: orders, from: "earliest" }));
    await sendRaw(withId(7n));
    expect(orders.parse((await (await EventClient.connect(url)).next())?.data ?? "")).toEqual(order);
  });

  it.each([false, true])("streams values, and a gap for each invalid message (shared: %s)", async (isShared) => {
    const { pulsar, app, orders, url, sendRaw, logger } = await setUp();
    const sse = isShared ? pulsar.sse.shared : pulsar.sse;
    app.get("/", sse({ topic: orders, filter: ({ value }) => value.id > 1n }));
    app.get("/years", sse({ topic: orders, map: ({ value }) => value.at.getUTCFullYear() }));
    const [stream, years] = await Promise.all([EventClient.connect(url), EventClient.connect(`${url}/years`)]);
    await sendRaw(withId(1n), "{", "{}", null, withId(LONG));
    for (const gap of await stream.take(3)) {
      expect(gap).toMatchObject({ event: "pulsewire-gap", data: expect.stringContaining("INVALID_VALUE") });
    }
    for (const client of [await EventClient.connect(url, stream.lastEventId), stream]) {
      expect(orders.parse((await client.next())?.data ?? "")).toEqual({ ...order, id: LONG });
    }
    expect((await years.next())?.data).toBe("2030");
    expect(logger.warn).toHaveBeenCalledWith(expect.stringContaining("invalid message"), expect.anything());
  });

  it("adds the text or the errors to each pulled message", async () => {
    const { pulsar, app, orders, url, sendRaw } = await setUp();
    const allow = [{ topic: orders, subscription: "s" }];
    app.use(json, pulsar.pull({ allow, authorize: (_, { topic }) => topic === orders.name }));
    await post(`${url}/s`, {});
    await sendRaw(JSON.stringify({ ...body, at: 1 }), null, withId(LONG));
    const pull = async () => JSON.parse(await (await post(`${url}/s?max=1&waitMs=10000`, {})).text()).messages[0];
    const [wrong, empty, valid] = [await pull(), await pull(), await pull()];
    expect([wrong, empty]).toMatchObject([{ errors: [{ pointer: "/at" }] }, { errors: [{ pointer: "" }] }]);
    expect(orders.parse(valid.text)).toEqual({ ...order, id: LONG });
    expect(Buffer.from(valid.data, "base64").toString()).toBe(valid.text);
    expect(await (await post(`${url}/ack`, { ackIds: [wrong.ackId] })).json()).toEqual({ expired: [] });
  });

  it.each<[Schema<unknown>, unknown, string]>([
    [Schema.double, Number.NaN, "f/gAAAAAAAA="],
    [Schema.bytes, Buffer.of(0xff), "/w=="],
  ])("gives a pull only the data of a value that text would change: %#", async (schema, value, data) => {
    const { pulsar, app, url } = await setUp();
    const topic = defineTopic({ name: broker.topic(), schema });
    app.use(json, pulsar.pull({ allow: [{ topic, subscription: "s" }], authorize: () => true }));
    await post(`${url}/s`, {});
    await (await pulsar.client.createProducer({ topic })).send({ value });
    const pulled = await (await post(`${url}/s?max=1&waitMs=10000`, {})).json();
    expect(pulled).toMatchObject({ messages: [{ data, text: null }] });
  });

  const avro = Schema.avro({ type: "record", name: "N", fields: [{ name: "n", type: "int" }] });
  it.each([
    { topic: defineTopic({ name: "avro", schema: avro }), value: { n: 1 }, data: '{"n":1}' },
    { topic: defineTopic({ name: "text", schema: Schema.string }), value: "a", data: "a" },
    {
      topic: defineTopic({ name: "JSON text", validator: z.string(), avroDefinition: false }),
      value: "a",
      data: '"a"',
    },
  ])("publishes and streams $topic.name", async ({ topic, value, data }) => {
    const { pulsar, app, url } = await setUp();
    const named = topic.named(broker.topic());
    app.post("/", json, pulsar.publish({ topic: named, body: ({ body }) => body.value }));
    app.get("/", pulsar.sse<unknown>({ topic: named, from: "earliest" }));
    expect((await post(url, { value: 5 })).status).toBe(422);
    await post(url, { value });
    expect((await (await EventClient.connect(url)).next())?.data).toBe(data);
  });

  it("lets a gateway that allows any topic store a message that contradicts the definition", async () => {
    const { pulsar, orders, url, server } = await setUp();
    pulsar.websocket({ allowTopics: "any" }).attach(server);
    const reader = await pulsar.client.createReader({ topic: orders, startMessageId: "earliest" });
    const socket = new WebSocket(`${url.replace("http", "ws")}/ws/v2/producer/${orders.name.replace(":/", "")}`);
    socket.on("open", () => socket.send(JSON.stringify({ payload: btoa("{}"), key: "other" })));
    const message = await reader.readNext();
    socket.close();
    expect(message.key).toBe("other");
    expect(() => message.value).toThrow("customer");
  });
});

it("refuses options that contradict a definition when the route is created", () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const mixing = pulsarFor({ serviceUrl: broker.serviceUrl, producer: { batchingType: "MixedKeys" } });
  const unkeyed = defineTopic({ name: "unkeyed", validator: Order });
  const request = defineRequest({ name: "price", validator: Order, reply: Order }) as never;
  const text = () => "orders";
  expect(() => pulsar.publish({ topic: base, schema: Schema.string })).toThrow("schema must be omitted");
  expect(() => pulsar.publish({ topic: base, key: text })).toThrow("key must be omitted");
  expect(() => pulsar.publish({ topic: text, allowTopics: [base], key: text })).toThrow("key must be omitted");
  expect(() => pulsar.publish({ topic: unkeyed, key: text })).not.toThrow();
  expect(() => pulsar.publish({ topic: text, allowTopics: [base, "orders"] })).toThrow("twice");
  expect(() => mixing.publish({ topic: base })).toThrow("batchingType must be omitted");
  expect(() => pulsar.sse({ topic: [base, "orders"] })).toThrow("a mix");
  expect(() => pulsar.sse({ topic: text, allowTopics: [base, unkeyed] })).toThrow("a mix");
  expect(() => pulsar.publish({ topic: request })).toThrow("defineTopic()");
  expect(() => pulsar.sse({ topic: request })).toThrow("defineTopic()");
  expect(() => pulsar.pull({ allow: [{ topic: request, subscription: "s" }] })).toThrow("defineTopic()");
});
