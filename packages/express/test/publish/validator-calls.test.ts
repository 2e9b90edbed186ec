import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import { post, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const at = new Date("2030-01-31T12:00:00Z");
const base = z.object({ customer: z.string() });

async function setUp(validator: z.ZodType<{ customer: string }, { customer: string }>, options = {}, route = {}) {
  const topic = defineTopic({ name: broker.topic(), validator, key: (order) => order.customer });
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, ...options });
  const { url } = await serve(express().post("/", express.json(), pulsar.publish({ topic, ...route })));
  const reader = await pulsar.client.createReader({ topic: topic.name, startMessageId: "earliest" });
  const next = async (): Promise<unknown[]> => {
    const { key, data } = await reader.readNext();
    return [key, data.toString()];
  };
  return { url, next, producer: await pulsar.client.createProducer({ topic }) };
}

it.each([
  ["plain fields", base, {}, {}],
  ["a default", base.extend({ cents: z.int().default(1) }), {}, {}],
  ["a date", base.extend({ at: z.date() }), { at }, {}],
  ["a date that the route adds", base.extend({ at: z.date() }), { at }, { body: () => ({ customer: " a ", at }) }],
  ["a refinement", base.refine(({ customer }) => customer !== ""), {}, {}],
  ["a transform", z.object({ customer: z.string().trim() }), {}, {}],
])("validates %s no more often than a producer, and stores the same", async (_, validator, fields, route) => {
  const { url, next, producer } = await setUp(validator, {}, route);
  const value = { customer: " a ", ...fields };
  using validate = vi.spyOn(validator["~standard"] as { validate(value: unknown): unknown }, "validate");
  const callsOf = async (publish: () => Promise<unknown>): Promise<number> => {
    await publish();
    validate.mockClear();
    await publish();
    return validate.mock.calls.length;
  };
  const byProducer = await callsOf(() => producer.send({ value }));
  const byRoute = await callsOf(() => post(url, value));
  expect(byRoute).toBeGreaterThan(0);
  expect(byRoute).toBeLessThanOrEqual(byProducer);
  const expected = await next();
  expect([await next(), await next(), await next()]).toEqual([expected, expected, expected]);
});

it("refuses a value that a consumer's validator would change again", async () => {
  const { url } = await setUp(base.extend({ cents: z.number().overwrite((cents) => cents * 2) }));
  expect((await post(url, { customer: "a", cents: 1 })).status).toBe(422);
});

it.each([
  ["a string", { note: z.string().min(1).default("") }],
  ["a number in a list", { items: z.array(z.object({ count: z.int().positive().default(0) })) }],
])("refuses a default that a consumer would reject: %s", async (_, fields) => {
  const { url } = await setUp(base.extend(fields));
  expect((await post(url, { customer: "a", items: [{}] })).status).toBe(422);
});

it.each([
  ["unknown", z.unknown()],
  ["a string or a date", z.union([z.string(), z.date()])],
])("derives the key from a Date as consumers read it, in a field that is %s", async (_, customer) => {
  const { url, next } = await setUp(z.object({ customer }) as never, {}, { body: () => ({ customer: at }) });
  expect((await post(url, {})).status).toBe(202);
  expect((await next())[0]).toBe(at.toISOString());
});

it("stores and validates what an interceptor has changed in place", async () => {
  const beforeSend = (_: unknown, message: { value: { customer: unknown } }) => {
    message.value.customer = message.value.customer === "a" ? "b" : 5;
    return message;
  };
  const { url, next } = await setUp(base, { producer: { interceptors: [{ beforeSend }] } });
  expect((await post(url, { customer: "a" })).status).toBe(202);
  expect(await next()).toEqual(["b", '{"customer":"b"}']);
  expect((await post(url, { customer: "c" })).status).toBe(422);
});

it.each([
  ["an object", z.object({ weekly: z.boolean().default(true) }), '{"weekly":false}'],
  ["a Buffer", z.instanceof(Buffer).transform((bytes) => bytes.length), "16"],
  [
    "its own parser",
    z.preprocess((bytes) => ({ text: String(bytes).length }), z.object({ text: z.int() })),
    '{"text":16}',
  ],
  ["a function", (value: unknown) => ({ value: Buffer.isBuffer(value) }), "true"],
])("gives a raw body to a validate that has %s", async (_, validate, stored) => {
  const topic = broker.topic();
  const route = pulsarFor({ serviceUrl: broker.serviceUrl }).publish({ topic, body: "raw", validate });
  const { url } = await serve(express().post("/", express.raw({ type: "json" }), route));
  expect((await post(url, { weekly: false })).status).toBe(202);
  expect(await broker.topics.get(topic).messages()).toMatchObject([{ text: stored }]);
});
