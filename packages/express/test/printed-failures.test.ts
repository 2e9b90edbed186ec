import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import { type ExpressPulsar, HttpProblem } from "../src/index.ts";
import { printedLines, SOON } from "./operator.ts";
import { addCleanup, ONE_CALLER, post, pulsarFor, serve } from "./serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const Order = z.object({ id: z.int() });
const fail = (): never => {
  throw new Error("a fault of the program");
};
const sayNothing: ErrorRequestHandler = (_error, _request, response, _next) => void response.status(500).end();

type Route = (pulsar: ExpressPulsar, topic: string) => RequestHandler | RequestHandler[];

/** The topic already has a string schema. */
async function serveRoute(route: Route, hasLogger = true) {
  const { lines, logger } = printedLines();
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, ...(hasLogger && { logger }) });
  const producer = await pulsar.client.createProducer({ topic, schema: Schema.string });
  await producer.send({ value: "first" });
  const { url } = await serve(
    express().use(express.json(), route(pulsar, topic)).use(pulsar.errorHandler(), sayNothing),
  );
  return { pulsar, lines, call: (body: unknown = { id: 1 }) => post(`${url}/jobs`, body, { "Idempotency-Key": "k" }) };
}

const defined = (name: string, more = {}) => defineTopic({ name, validator: Order, ...more });
const refusedSchema: Route = (pulsar, topic) => pulsar.publish({ topic: defined(topic) });
const handler =
  (run: (request: express.Request, topic: string) => Promise<unknown>): Route =>
  (pulsar, topic) => [pulsar.middleware(), async (request) => void (await run(request, topic))];

it.each<[string, Route]>([
  ["a publish route", refusedSchema],
  ["a route that has already answered", (pulsar, topic) => pulsar.publish({ topic: defined(topic), wait: "none" })],
  ["a stream", (pulsar, topic) => pulsar.sse({ topic: defined(topic) })],
  ["a pull", (pulsar, topic) => pulsar.pull({ allow: [{ topic: defined(topic), subscription: "jobs" }] })],
  ["request.pulsar.publish", handler(({ pulsar }, topic) => pulsar.publish(defined(topic), { id: 1 }))],
  ["request.pulsar.producer", handler(({ pulsar }, topic) => pulsar.producer(defined(topic)).catch(fail))],
  [
    "request.pulsar.reader",
    handler(({ pulsar }, topic) => pulsar.reader({ topic: defined(topic), startMessageId: "latest" }).catch(fail)),
  ],
  ["errorHandler", handler(({ pulsar }, topic) => pulsar.client.createProducer({ topic: defined(topic) }))],
])("prints a refused schema once, with its remedy, in %s", async (_, route) => {
  const { lines, call } = await serveRoute(route);
  await call();
  const printed = expect.stringMatching(/^PULSEWIRE_REFUSED .*use a schema of the topic's type/);
  await vi.waitFor(() => expect(lines).toEqual([printed]), SOON);
});

const throwingValidator = { "~standard": { version: 1, vendor: "own", validate: fail } };
const store = { add: async () => undefined, set: async () => fail(), delete: async () => {} };

it.each<[string, Route]>([
  ["key", (pulsar, topic) => pulsar.publish({ topic, key: fail })],
  ["location", (pulsar, topic) => pulsar.publish({ topic, location: fail })],
  ["the idempotency store", (pulsar, topic) => pulsar.publish({ topic, idempotency: { ...ONE_CALLER, store } })],
  ["a definition's key", (pulsar) => pulsar.publish({ topic: defined("other", { key: fail }) })],
  ["a validator", (pulsar) => pulsar.publish({ topic: defined("other", { validator: throwingValidator }) })],
  ["a stream's authorize", (pulsar, topic) => pulsar.sse({ topic, authorize: fail })],
  ["filter", (pulsar, topic) => pulsar.sse({ topic, from: "earliest", filter: fail })],
  ["a pull's authorize", (pulsar, topic) => pulsar.pull({ allow: [{ topic, subscription: "jobs" }], authorize: fail })],
  ["showTopics", (pulsar) => pulsar.readiness({ showTopics: fail })],
])("prints an exception in %s, although the error handler says nothing", async (_, route) => {
  const { lines, call } = await serveRoute(route);
  await (await call()).text();
  expect(lines).toEqual([expect.stringMatching(/^PULSEWIRE_CALLBACK_FAILED .*a fault of the program/)]);
});

const throwing = (error: Error) => (): never => {
  throw error;
};

it.each<[string, Route, unknown?]>([
  ["an invalid body", (pulsar) => pulsar.publish({ topic: defined("other") }), { id: "one" }],
  ["a deeply nested body", (pulsar) => pulsar.publish({ topic: defined("other") }), "[".repeat(4e4) + "]".repeat(4e4)],
  ["a huge number", (pulsar) => pulsar.publish({ topic: defined("other") }), '{"id":1e999}'],
  ["a body of another kind", (pulsar) => pulsar.publish({ topic: defined("other") }), "[null]"],
  ["a denial", (pulsar, topic) => pulsar.publish({ topic, authorize: () => false })],
  ["a thrown problem", (pulsar, topic) => pulsar.publish({ topic, key: throwing(new HttpProblem(400, "X", "x")) })],
  [
    "a thrown 401",
    (pulsar, topic) => pulsar.publish({ topic, authorize: throwing(Object.assign(new Error("x"), { status: 401 })) }),
  ],
  ["a topic that the caller made up", (pulsar) => pulsar.publish({ topic: () => "no/such/topic" })],
])("prints nothing for %s", async (_, route, body) => {
  const { lines, call } = await serveRoute(route);
  expect((await call(body)).ok).toBe(false);
  expect(lines).toEqual([]);
});

it("emits process warnings without a logger, and sums up all but the first ten", async () => {
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  addCleanup(() => warning.mockRestore());
  const { pulsar, call } = await serveRoute(refusedSchema, false);
  for (let n = 0; n < 13; n++) expect((await call()).status).toBe(409);
  await pulsar.close();
  expect(warning.mock.calls.map(([text]) => text)).toEqual([
    ...Array.from({ length: 10 }, () => expect.stringContaining("the schema is incompatible")),
    expect.stringContaining("had 3 more INCOMPATIBLE_SCHEMA refusals"),
  ]);
});
