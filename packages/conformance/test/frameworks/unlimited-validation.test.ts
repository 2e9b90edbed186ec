import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient, Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import type { StandardValidator } from "@pulsewire/protocol/internal";
import { defineRequest, defineTopic } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import express from "express";
import * as v from "valibot";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const UNLIMITED = Number.POSITIVE_INFINITY;
/** Large enough for the limit to apply. */
const value = { rows: Array.from({ length: 600 }, (_, id) => ({ id })) };

interface Options {
  readonly validator: StandardValidator;
  readonly maxValidationBytes: number | undefined;
}

const topicOf = (options: Options) => defineTopic({ name: broker.topic(), avroDefinition: false, ...options });

/** Each takes the value through one user of the option, and returns what arrives. */
const PATHS: Record<string, (options: Options) => Promise<unknown>> = {
  "Schema.json()": async (options) => {
    const schema = Schema.json({ definition: false, ...options });
    return schema.decode(schema.encode(value));
  },
  "a definition's parse()": async (options) => topicOf(options).parse(JSON.stringify(value)),
  "a producer and a consumer": async (options) => {
    const topic = topicOf(options);
    await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await (await client.createProducer({ topic })).send({ value });
    return (await consumer.receive()).value;
  },
  "a page": async (options) => {
    const topic = topicOf(options);
    await using client = new PulsarWebSocketClient({ serviceUrl: broker.webServiceUrl.replace("http", "ws") });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await (await client.createProducer({ topic })).send({ value });
    return (await consumer.receive()).value;
  },
  "a publish route and its validate": async (options) => {
    const topic = topicOf(options);
    const pulsar = createPulsar({ serviceUrl: broker.serviceUrl });
    onTestFinished(() => pulsar.close());
    const route = pulsar.publish({ topic, validate: options.validator });
    const server = express().post("/", express.json(), route).listen(0, "127.0.0.1");
    onTestFinished(() => server.close().closeAllConnections());
    await once(server, "listening");
    const consumer = await pulsar.client.subscribe({ topic, subscription: "s" });
    const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(value) };
    expect((await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, request)).status).toBe(202);
    return (await consumer.receive()).value;
  },
};

/** Returns a validator that records a wrapper around its getter. */
function watchedValidator(): { readonly validator: StandardValidator; readonly touches: Set<string> } {
  const touches = new Set<string>();
  const table = v.object({ rows: v.array(v.object({ id: v.number() })) });
  const getter = () => {
    if (lazy.getter !== getter) touches.add("wrapped");
    return table;
  };
  const lazy: v.LazySchema<typeof table> = v.lazy(getter);
  return { validator: v.optional(lazy), touches };
}

/** Zod defines `~standard` on a schema when that property is first read. */
function frozen<V extends StandardValidator>(validator: V): V {
  void validator["~standard"];
  return Object.freeze(validator);
}

describe.each(Object.entries(PATHS))("%s", (_, run) => {
  it.each([
    [UNLIMITED, []],
    [undefined, ["wrapped"]],
  ])("with the limit %d, touches the validator in these ways: %j", async (maxValidationBytes, expected) => {
    const { validator, touches } = watchedValidator();
    expect(await run({ validator, maxValidationBytes })).toEqual(value);
    expect([...touches]).toEqual(expected);
  });

  it.each<[string, StandardValidator]>([
    ["Zod", frozen(z.object({ rows: frozen(z.array(frozen(z.object({ id: z.number() })))) }))],
    ["Valibot", frozen(v.object({ rows: frozen(v.array(frozen(v.object({ id: v.number() })))) }))],
  ])("accepts a frozen %s schema without a limit", async (_, validator) => {
    expect(await run({ validator, maxValidationBytes: UNLIMITED })).toEqual(value);
  });
});

it("does not wrap the validator of a request without an input", async () => {
  const { validator, touches } = watchedValidator();
  const options = { validator, reply: validator, avroDefinition: false, maxValidationBytes: UNLIMITED } as const;
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  await using caller = createCaller({ client });
  const request = defineRequest({ name: broker.topic(), ...options });
  const consumer = await client.subscribe({ topic: request.name, subscription: "s" });
  const unanswered = new AbortController();
  const reply = caller.requestFrom(request, undefined, { signal: unanswered.signal }).catch(() => {});
  await consumer.receive();
  unanswered.abort();
  await reply;
  expect([...touches]).toEqual([]);
});

it("does not wrap the schema of a field while it checks the field's default", () => {
  const row = z.object({ id: z.number() });
  // Zod replaces the method itself on the first call.
  row.parse({ id: 1 });
  const run: unknown = Reflect.get(row._zod, "run");
  const set = vi.fn();
  Object.defineProperty(row._zod, "run", { get: () => run, set });
  const validator = z.object({ rows: z.array(row).default(value.rows) });
  const schema = Schema.json({ validator, maxValidationBytes: UNLIMITED });
  expect(schema.decode(schema.encode({} as never))).toEqual(value);
  expect(set).not.toHaveBeenCalled();
});
