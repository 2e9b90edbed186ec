import { buffer } from "node:stream/consumers";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import type { RequestHandler } from "express";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { EXPRESS_VERSIONS } from "../serve.ts";
import { deliver, type Route } from "./deliver.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const JSON_TYPE = "application/json";
const FORM = "application/x-www-form-urlencoded";
const EVENT = "application/cloudevents+json";
const TEXT = "text/plain; charset=utf-8";
const BINARY = "application/octet-stream";
const validator = z.object({ name: z.string() });
const topic = defineTopic({ name: "people", validator });
const definition = { type: "record", name: "Person", fields: [{ name: "name", type: "string" }] } as const;
const protobuf: Schema<unknown> = {
  info: { ...Schema.avro(definition).info, type: "PROTOBUF" } as Schema<unknown>["info"],
  encode: () => Uint8Array.of(10, 0),
  decode: () => ({}),
};

type Sent = [parser: RequestHandler, type: string, body: string | Buffer];

describe.each(EXPRESS_VERSIONS)("Express $version", ({ framework }) => {
  const json = framework.json({ type: "*/*", strict: false });
  const raw = framework.raw({ type: "*/*" });
  const form: Sent = [framework.urlencoded({ extended: false }), FORM, "name=Ada"];
  const event: Sent = [json, EVENT, '{"name":"Ada"}'];
  const csv: Sent = [framework.text({ type: "*/*" }), "text/csv; charset=latin1", Buffer.of(0xeb)];
  const image: Sent = [raw, "image/png", Buffer.of(0x89)];

  it.each<[string, Sent, Route, string | undefined]>([
    ["a form", form, { propagate: ["Content-Type"] }, JSON_TYPE],
    ["a raw form", [raw, FORM, "name=Ada"], { body: "raw" }, FORM],
    ["a form with a definition", form, { topic }, JSON_TYPE],
    ["a form with a JSON schema", form, { schema: Schema.json() }, JSON_TYPE],
    ["JSON in a form's field", [form[0], FORM, "payload={}"], { body: ({ body }) => body.payload }, JSON_TYPE],
    ["JSON from a beacon", [json, "text/plain", "{}"], {}, JSON_TYPE],
    ["a JSON string", [json, JSON_TYPE, '"Ada"'], {}, TEXT],
    ["a validated event", event, { validate: validator }, EVENT],
    ["a transformed event", event, { validate: validator.transform(({ name }) => [name]) }, JSON_TYPE],
    ["a field", event, { body: ({ body }) => body.name }, TEXT],
    ["a function's JSON bytes", form, { body: () => Buffer.from("{}") }, JSON_TYPE],
    ["a function's other bytes", image, { body: () => Buffer.of(1) }, BINARY],
    ["a streamed body", [framework.json(), "image/png", image[2]], { body: (request) => buffer(request) }, "image/png"],
    ["converted text", csv, {}, "text/csv; charset=utf-8"],
    ["text as bytes", csv, { body: ({ body }) => Buffer.from(body) }, "text/csv; charset=utf-8"],
    ["a string schema", csv, { schema: Schema.string }, "text/csv; charset=utf-8"],
    ["a bytes schema", image, { schema: Schema.bytes }, "image/png"],
    ["the topic's own schema", image, { schema: Schema.autoProduceBytes }, "image/png"],
    ["Avro", event, { schema: Schema.avro(definition) }, "application/avro"],
    ["Protobuf", event, { schema: protobuf }, "application/x-protobuf"],
    ["a number schema", [json, JSON_TYPE, "49"], { schema: Schema.int8 }, BINARY],
    ["a null value", event, { body: () => null }, undefined],
    ["an override", form, { properties: () => ({ "content-type": EVENT }) }, EVENT],
  ])("describes the payload of %s", async (_, [parser, sent, body], route, type) => {
    const request = { headers: { "Content-Type": sent }, body };
    expect(await deliver(broker, framework().use(parser), route, request)).toMatchObject({ status: 202, type });
  });
});
