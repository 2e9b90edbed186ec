import { inspect } from "node:util";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import { post, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const validator = z.object({ part: z.unknown() });

it.each([
  ["a Map", new Map([["a", 1]])],
  ["a Set", new Set([1])],
  ["an Error", new Error("lost")],
  ["a promise", Promise.resolve(1)],
  ["NaN", Number.NaN],
  ["an invalid date", new Date(Number.NaN)],
])("refuses %s from a body function or a handler, and names the part", async (_, part) => {
  const logged = vi.fn();
  const pulsar = pulsarFor({
    serviceUrl: broker.serviceUrl,
    logger: { debug() {}, info() {}, warn: logged, error: logged },
  });
  const body = () => ({ part });
  const topics = [
    broker.topic(),
    defineTopic({ name: broker.topic(), validator }),
    defineTopic({ name: broker.topic(), schema: Schema.json() }),
  ];
  const handlers: express.RequestHandler[] = [
    ...topics.map((topic) => pulsar.publish({ topic, body: body as () => unknown })),
    ...topics.map((topic) => (request: express.Request) => request.pulsar.publish(topic as string, body())),
    pulsar.publish({ topic: broker.topic(), body, validate: validator }),
    pulsar.publish({ topic: broker.topic(), body, schema: Schema.json() }),
  ];
  const statuses: unknown[] = [];
  const app = express().use(express.json(), pulsar.middleware());
  for (const [index, handler] of handlers.entries()) app.post(`/${index}`, handler);
  const { url } = await serve(app.use(pulsar.errorHandler()));
  for (const index of handlers.keys()) statuses.push((await post(`${url}/${index}`, {})).status);
  expect(statuses).toEqual(handlers.map(() => 422));
  expect(inspect(logged.mock.calls)).toContain("JSON cannot store part");
});
