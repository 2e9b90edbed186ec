import { createHmac } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { defineTopic } from "@pulsewire/protocol/topics";
import type { RequestHandler } from "express";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { hmac, losslessJson } from "../../src/index.ts";
import { EXPRESS_VERSIONS, pulsarFor, serve } from "../serve.ts";
import type { Route } from "./deliver.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const people = defineTopic({ name: "people", validator: z.object({ name: z.string() }) });
const verify = hmac({ header: "Mac", secret: "secret" });
const ZOE = '{"name":"Zoë"}';
const ADA = '{"name":"Ada"}';

/** The result is the stored text or the status. */
const BODIES: [title: string, charset: string, bytes: Buffer, result: string | number][] = [
  ["UTF-8", "", Buffer.from(ZOE), ZOE],
  ["UTF-8 with a byte order mark", "UTF-8", Buffer.from(`\uFEFF${ZOE}`), ZOE],
  ["ASCII as Latin-1", "ISO-8859-1", Buffer.from(ADA), ADA],
  ["Latin-1", "ISO-8859-1", Buffer.from(ZOE, "latin1"), 415],
  ["UTF-8 as Latin-1", "ISO-8859-1", Buffer.from(ZOE), 415],
  ["UTF-16", "utf-16", Buffer.from(`\uFEFF${ZOE}`, "utf16le"), 415],
  ["UTF-16 with only ASCII characters", "utf-16le", Buffer.from(ADA, "utf16le"), 415],
  ["UTF-7", "utf-7", Buffer.from('{"name":"a+b-c"}'), 415],
  ["Latin-1 without a charset", "", Buffer.from(ZOE, "latin1"), 400],
  ["UTF-16 as UTF-8", "utf-8", Buffer.from(`\uFEFF${ZOE}`, "utf16le"), 400],
];

function post(url: string, charset: string, body: Buffer, type = "application/json"): Promise<Response> {
  const Mac = createHmac("sha256", "secret").update(body).digest("hex");
  const headers = { "Content-Type": charset === "" ? type : `${type}; charset=${charset}`, Mac };
  return fetch(url, { method: "POST", headers, body: new Uint8Array(body) });
}

describe.each(EXPRESS_VERSIONS)("Express $version", ({ framework }) => {
  const raw = framework.raw({ type: "*/*" });
  const json = framework.json();
  const keeping = framework.json({ verify: (request, _response, rawBody) => Object.assign(request, { rawBody }) });
  const text = framework.text({ type: "*/*" });

  /** Serves a route, or a handler that passes its body to `request.pulsar`. */
  async function setUp(parsers: RequestHandler[], route: Route, usesHandler = false) {
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const name = broker.topic();
    const topic = route.topic === undefined ? name : people.named(name);
    const handler: RequestHandler = (request, response, next) => {
      request.pulsar
        .publish(topic, Buffer.isBuffer(request.body) ? request.body : { ...request.body })
        .then((result) => response.json(result), next);
    };
    const last = usesHandler ? [pulsar.middleware(), handler] : pulsar.publish({ ...route, topic });
    const { url } = await serve(framework().use(parsers, last).use(pulsar.errorHandler()));
    const lastPayload = async () => Buffer.from((await broker.topics.get(name).messages()).at(-1)?.payload ?? []);
    return { url, lastPayload };
  }

  // express.json() itself refuses Latin-1. It and express.text() replace invalid bytes before a route can see them.
  const byJson = { "ASCII as Latin-1": 415 };
  const replaced = { "Latin-1 without a charset": 422 };

  it.each<[string, RequestHandler[], Route, Record<string, string | number>?, boolean?]>([
    ["a definition", [raw], { topic: people }],
    ["a definition with hmac()", [raw], { topic: people, body: "raw", verify }],
    ["a body function", [raw], { body: ({ body }) => JSON.parse(new TextDecoder().decode(body)) }],
    ["losslessJson()", [raw, losslessJson()], {}],
    ["losslessJson() after express.text()", [text, losslessJson()], {}, replaced],
    ["express.json()", [json], {}, { ...byJson, ...replaced }],
    ["express.json() and a definition", [json], { topic: people }, { ...byJson, ...replaced }],
    ["express.json() with rawBody and hmac()", [keeping], { verify }, byJson],
    ["request.pulsar with bytes", [raw], { topic: people }, {}, true],
    ["request.pulsar after express.json()", [keeping], {}, byJson, true],
  ])("accepts only UTF-8 with %s", async (_, parsers, route, exceptions = {}, usesHandler = false) => {
    const { url, lastPayload } = await setUp(parsers, route, usesHandler);
    for (const [title, charset, bytes, result] of BODIES) {
      const response = await post(url, charset, bytes);
      expect.soft(response.ok ? String(await lastPayload()) : response.status, title).toBe(exceptions[title] ?? result);
    }
  });

  it("stores a raw body unchanged if nothing parses it", async () => {
    const { url, lastPayload } = await setUp([raw], { body: "raw", verify });
    for (const [title, charset, bytes] of BODIES) {
      expect([(await post(url, charset, bytes)).status, await lastPayload()], title).toEqual([202, bytes]);
    }
  });

  it("names the remedy, also if a definition or a signature needs the bytes", async () => {
    const latin1 = Buffer.from(ZOE, "latin1");
    const responses = [
      await post((await setUp([raw], { topic: people })).url, "latin1", latin1, "text/plain"),
      await post((await setUp([text], { verify })).url, "latin1", latin1),
    ];
    const problem = { status: 415, code: "UNSUPPORTED_CHARSET", detail: expect.stringContaining("as UTF-8") };
    for (const response of responses) expect(await response.json()).toMatchObject(problem);
  });

  it("refuses an acknowledgement in UTF-16", async () => {
    const pull = pulsarFor({ serviceUrl: broker.serviceUrl }).pull({ allow: [{ topic: "a", subscription: "s" }] });
    const { url } = await serve(framework().use(json, pull));
    expect((await post(`${url}/ack`, "utf-16le", Buffer.from('{"ackIds":[]}', "utf16le"))).status).toBe(415);
  });
});
