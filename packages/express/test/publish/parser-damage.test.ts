import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineTopic, exactDecimals } from "@pulsewire/protocol/topics";
import type { Request, RequestHandler } from "express";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { losslessJson, type PublishOptions } from "../../src/index.ts";
import { EXPRESS_VERSIONS, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const ID = "9007199254740993";
const LONG = `{"name":"a","ids":[1,${ID}]}`;
const FORM = { "Content-Type": "application/x-www-form-urlencoded" };
const preferences = z.object({ newsletter: z.coerce.boolean().default(true) });

type Route = Partial<PublishOptions<never>> & { readonly validator?: z.ZodType };
type Handler = (request: Request, topic: string) => Promise<unknown>;

describe.each(EXPRESS_VERSIONS)("with Express $version", ({ framework }) => {
  const json = framework.json();
  const keeping = framework.json({ verify: (request, _response, rawBody) => Object.assign(request, { rawBody }) });
  const lossless = [framework.raw({ type: "json" }), losslessJson()];

  /** Posts a body, and returns the problem or the stored text. */
  async function publish(parsers: RequestHandler[], way: Route | Handler, body: string | Buffer, headers = {}) {
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const name = broker.topic();
    const app = framework().use(parsers, pulsar.middleware());
    if (typeof way === "function") {
      app.use((request, response, next) => way(request, name).then(() => response.status(202).json({}), next));
    } else {
      const { validator, ...route } = way;
      const topic = validator ? defineTopic({ name, validator, avroDefinition: false }) : name;
      app.use(pulsar.publish({ topic, ...route } as never));
    }
    const answer = await read(await post((await serve(app.use(pulsar.errorHandler()))).url, body, headers));
    return answer.status === 202 ? (await broker.topics.get(name).messages())[0]?.text : answer.body;
  }

  const picked = { body: ({ body }: Request) => ({ name: body.name }) };
  const id = ({ body }: Request): string => `${body.ids[1]}`;

  it.each<[string, Route | Handler]>([
    ["a route", {}],
    ["a route with a schema", { schema: Schema.json() }],
    ["a route with validate", { validate: z.object({ ids: z.array(z.coerce.string()) }) }],
    ["a body function's bigint", { body: ({ body }) => [BigInt(body.ids[1])] }],
    ["a body function's string", { body: (request) => ({ id: id(request) }) }],
    ["a body function's bytes", { body: ({ body }) => Buffer.from(JSON.stringify(body)) }],
    ["a key", { ...picked, key: (request) => `user-${id(request)}` }],
    ["a property", { ...picked, properties: (request) => ({ id: id(request) }) }],
    ["a topic", { ...picked, topic: ((request: Request) => `user-${id(request)}`) as never }],
    ["request.pulsar", ({ pulsar, body }, topic) => pulsar.publish(topic, body)],
    ["a key of request.pulsar", (request, topic) => request.pulsar.publish(topic, "a", { key: id(request) })],
  ])("refuses a rounded integer in %s", async (_, way) => {
    const errors = [{ pointer: "/ids/1", message: expect.stringContaining("losslessJson()") }];
    expect(await publish([json], way, LONG)).toMatchObject({ status: 422, errors });
  });

  it.each<[string, (id: number) => unknown]>([
    ["its printed digits", (id) => `${id}`],
    ["its exact digits", (id) => `${BigInt(id)}`],
    ["a bigint", BigInt],
  ])("refuses a negative rounded integer as %s", async (_, convert) => {
    const route = { body: ({ body }: Request) => ({ id: convert(body.id) }) };
    expect(await publish([json], route, '{"id":-1152921504606846977}')).toMatchObject({ status: 422 });
  });

  const near = { body: () => [9007199254740993n, "9007199254740993", "09007199254740992"] };
  const ids = z.object({ id: z.bigint(), ids: z.array(z.coerce.bigint()), size: z.number() });
  const wrapped = { "~standard": z.object({ n: z.number() })["~standard"] };
  const alike = '{"id":1152921504606847000,"ids":[-1152921504606847000],"size":1152921504606847000}';
  const twice = '{"id":9007199254740994,"name":"9007199254740994"}';
  it.each<[string, RequestHandler[], Route, string, string?]>([
    ["safe and huge numbers", [json], {}, '{"n":9007199254740991,"mass":5e+24}'],
    ["other fields than a large integer", [json], picked, LONG, '{"name":"a"}'],
    ["an id that the body also has as a string", [json], picked, twice, '{"name":"9007199254740994"}'],
    ["ids that only round to one of the body", [json], near, LONG, `[${ID},"${ID}","09007199254740992"]`],
    ["a raw body with large integers", [keeping], { body: "raw" }, `[${ID},9007199254740994]`],
    ["a large integer after losslessJson()", lossless, { key: id }, LONG],
    ["an id that a number prints alike, for validate", lossless, { validate: ids }, alike],
    ["a large number, for a wrapped validator", lossless, { validate: wrapped }, '{"n":1500000000000000000}'],
    ["U+FFFD in compact JSON", [json], {}, '{"name":"Zoë \uFFFD","n":[1.5]}'],
    ["U+FFFD after losslessJson()", lossless, {}, '{"name":"\uFFFD"}'],
    ["U+FFFD if the parser has kept the bytes", [keeping], {}, '{"name": "\uFFFD"}', '{"name":"\uFFFD"}'],
    ["other fields than one with U+FFFD", [json], picked, '{"name":"a", "note":"\uFFFD"}', '{"name":"a"}'],
    ["JSON whose keys are JSON", [json], {}, '{"{\\"a\\":1}":""}'],
  ])("stores %s", async (_, parsers, route, body, stored = body) => {
    expect(await publish(parsers, route, body)).toBe(stored);
  });

  it.each(['{"é":{}}', '{"name":"Zoë"}', '{"id": 1, "name": "Zoë"}'])("refuses %s in Latin-1", async (body) => {
    expect(await publish([json], {}, Buffer.from(body, "latin1"))).toMatchObject({ status: 422 });
  });

  describe("and exactDecimals()", () => {
    const PRICE = '{"price":0.1234567890123456789}';
    const fields = () => z.object({ price: z.union([z.number(), z.string()]) });
    const validator = exactDecimals(fields());
    const defined = (name = broker.topic()) => defineTopic({ name, validator, avroDefinition: false });
    const refusal = { status: 422, errors: [{ pointer: "/price" }] };

    it.each<[string, Route | Handler]>([
      ["a definition", { validator }],
      ["a definition after validate", { validator, validate: fields() }],
      ["validate", { validate: validator }],
      ["a schema", { schema: Schema.json({ validator, definition: false }) }],
      ["request.pulsar", ({ pulsar, body }, topic) => pulsar.publish(defined(topic), body)],
    ])("keeps or refuses a long decimal for %s", async (_, way) => {
      for (const parsers of [lossless, [keeping], lossless.slice(0, 1)])
        expect(await publish(parsers, way, PRICE)).toBe('{"price":"0.1234567890123456789"}');
      expect(await publish([json], way, PRICE)).toMatchObject(refusal);
      expect(await publish([json], way, '{"price":19.90}')).toBe('{"price":19.9}');
    });

    it("refuses a long decimal in a changed body, but not beside the published fields", async () => {
      const change: RequestHandler = ({ body }, _response, next) => {
        body.user = "ada";
        next();
      };
      expect(await publish([...lossless, change], { validator }, PRICE)).toMatchObject(refusal);
      expect(await publish(lossless, { validator, body: ({ body }) => ({ ...body }) }, PRICE)).toMatchObject(refusal);
      expect(await publish(lossless, { validator, body: () => ({ price: 1 / 3 }) }, PRICE)).toBe(`{"price":${1 / 3}}`);
    });
  });

  describe.each([true, false])("and extended: %s", (extended) => {
    const form = [framework.urlencoded({ extended })];

    it.each(['{"newsletter":false}', '{ "url": "/?a=1&2=b" }', '\n{"tags":["a"]}', '[{"a":1},{"a":2}]', "{}"])(
      "refuses %j as a form",
      async (body) => {
        const handler: Handler = ({ pulsar, body }, topic) => pulsar.publish(topic, { name: body.name });
        for (const way of [{}, { validator: preferences }, { validate: preferences }, picked, handler] as const)
          expect(await publish(form, way, body, FORM)).toMatchObject({ status: 415, code: "JSON_SENT_AS_FORM" });
      },
    );

    it("stores a form, also if a field holds JSON", async () => {
      expect(await publish(form, {}, 'payload={"a":1}&{name}=', FORM)).toBe('{"payload":"{\\"a\\":1}","{name}":""}');
      expect(await publish(form, {}, "[0]=&[1]=a", FORM)).toBeTypeOf("string");
      expect(await publish(form, { validator: preferences }, "submit=Save", FORM)).toBe('{"newsletter":true}');
    });
  });
});
