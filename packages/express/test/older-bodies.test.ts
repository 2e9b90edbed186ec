import { once } from "node:events";
import { inspect } from "node:util";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import { z } from "zod";
import { post, pulsarFor, serve } from "./serve.ts";
import { EventClient } from "./sse/event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const own = new RangeError("unknown currency");
const validator = z.object({
  amount: z.number().default(0),
  at: z.coerce.date().optional(),
  currency: z
    .string()
    .refine(() => {
      throw own;
    })
    .optional(),
});
const rates = defineTopic({ name: "rates", validator: z.object({ privateRate: z.number() }) });

async function setUp() {
  const logged = vi.fn();
  const pulsar = pulsarFor({
    serviceUrl: broker.serviceUrl,
    logger: { debug() {}, info() {}, warn: logged, error: logged },
  });
  const topic = defineTopic({
    name: broker.topic(),
    validator,
    whenMissing: { amount: (stored) => (stored.usesRate ? rates.parse("{}").privateRate : stored.cents) },
    key: ({ amount }) => `${amount}`,
    avroDefinition: false,
  });
  const app = express().use(express.json());
  app.post("/", pulsar.publish({ topic }));
  app.post("/dated", pulsar.publish({ topic, body: ({ body }) => ({ ...body, at: new Date(5) }) }));
  app.get("/own", pulsar.sse({ topic, filter: ({ value }) => value.amount === 5 }));
  app.get("/shared", pulsar.sse.shared({ topic, filter: ({ value }) => value.amount === 5 }));
  const { url, server } = await serve(app);
  pulsar.websocket({ allowTopics: [{ topic, publish: true }] }).attach(server);
  const sendFromPage = async (value: object): Promise<string> => {
    const socket = new WebSocket(`${url.replace("http", "ws")}/ws/v2/producer/${topic.name.replace("://", "/")}`);
    await once(socket, "open");
    socket.send(JSON.stringify({ payload: btoa(JSON.stringify(value)) }));
    const [reply] = await once(socket, "message");
    socket.close();
    return String(reply);
  };
  return { client: pulsar.client, topic, url, sendFromPage, logged };
}

it("stores the body of an old page with the supplied fields, and without its optional nulls", async () => {
  const { client, topic, url, sendFromPage } = await setUp();
  const body = { cents: 5, at: null };
  await post(url, body);
  await sendFromPage(body);
  await post(`${url}/dated`, { cents: 5 });
  const reader = await client.createReader({ topic: topic.name, startMessageId: "earliest" });
  for (const value of [{ amount: 5 }, { amount: 5 }, { amount: 5, at: new Date(5) }]) {
    const { data, key } = await reader.readNext();
    expect([Buffer.from(data).toString(), key]).toEqual([JSON.stringify(value), "5"]);
  }
});

it("logs a validator's exception, and hides it from the page", async () => {
  const { url, sendFromPage, logged } = await setUp();
  for (const send of [async (body: object) => (await post(url, body)).text(), sendFromPage]) {
    logged.mockClear();
    expect(await send({ currency: "XXX" })).not.toContain(own.message);
    expect(inspect(logged.mock.calls, { depth: 6 })).toContain(own.message);
  }
});

it("logs the issues of another value that whenMissing parses, and hides them from the page", async () => {
  const { url, sendFromPage, logged } = await setUp();
  for (const send of [async (body: object) => (await post(url, body)).text(), sendFromPage]) {
    logged.mockClear();
    expect(await send({ usesRate: true })).not.toContain("privateRate");
    expect(inspect(logged.mock.calls, { depth: 6 })).toContain("privateRate");
  }
});

it.each(["currency", "amount"])("refuses null for %s, where it may have been NaN", async (field) => {
  const { url, sendFromPage } = await setUp();
  expect(await sendFromPage({ cents: 5, [field]: null })).toContain("send-error");
  const response = await post(url, { cents: 5, [field]: null });
  expect(await response.json()).toMatchObject({ status: 422, errors: [{ pointer: `/${field}` }] });
});

it.each(["own", "shared"])("supplies a renamed field to the filter and the page of the %s stream", async (path) => {
  const { client, topic, url } = await setUp();
  const page = await EventClient.connect(`${url}/${path}`);
  const producer = await client.createProducer({ topic: topic.name });
  for (const cents of [4, 5]) await producer.send({ value: Buffer.from(JSON.stringify({ cents })) });
  expect((await page.take(1)).map(({ data }) => topic.parse(data))).toEqual([{ amount: 5 }]);
});
