import { createHmac } from "node:crypto";
import { text } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { RequestHandler } from "express";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hmac, losslessJson } from "../../src/index.ts";
import { EXPRESS_VERSIONS } from "../serve.ts";
import { type Delivery, deliver } from "./deliver.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const JSON_TEXT = '{ "name": "Zoë" }\r\n';
const WITH_MARK = Buffer.from(`\uFEFF${JSON_TEXT}`);
const LATIN1 = Buffer.from(JSON_TEXT, "latin1");
/** Has the same length in UTF-8. */
const UTF16 = Buffer.from('["中中中中"]', "utf16le");

interface Sent {
  readonly bytes?: Buffer;
  readonly type?: string;
  readonly charset?: string;
  readonly secret?: string;
  readonly transfer?: "gzip" | "chunked";
}

type Row = [string, RequestHandler | RequestHandler[], Sent];

describe.each(EXPRESS_VERSIONS)("Express $version", ({ framework }) => {
  const keeping = (convert: (bytes: Buffer) => unknown): RequestHandler =>
    framework.json({
      type: "*/*",
      verify: (request, _response, bytes) => Object.assign(request, { rawBody: convert(bytes) }),
    });
  const asString = keeping(String);
  const asLatin1 = keeping((bytes) => bytes.toString("latin1"));
  const asUtf16 = keeping((bytes) => bytes.toString("utf16le"));
  const asText = framework.text({ type: "*/*" });
  const withoutParser: RequestHandler = async (request, _response, next) => {
    Object.assign(request, { rawBody: await text(request) });
    next();
  };

  function send(parser: Row[1], sent: Sent): Promise<Delivery> {
    const {
      bytes = Buffer.from(JSON_TEXT),
      type = "application/json",
      charset = "utf-8",
      secret = "",
      transfer,
    } = sent;
    const headers = {
      "Content-Type": `${type}; charset=${charset}`,
      "Content-Encoding": transfer === "gzip" ? "gzip" : "identity",
      Mac: createHmac("sha256", secret).update(bytes).digest("hex"),
    };
    const whole = transfer === "gzip" ? gzipSync(bytes) : bytes;
    const body = transfer === "chunked" ? new Response(bytes).body : whole;
    const verify = secret === "" ? undefined : hmac({ header: "Mac", secret: "right" });
    return deliver(broker, framework().use(parser), { body: "raw", verify }, { headers, body });
  }

  it.each<Row>([
    ["a string", asString, {}],
    ["a string with a byte order mark", asString, { bytes: WITH_MARK }],
    ["a compressed string", asString, { transfer: "gzip" }],
    ["a chunked string", asString, { transfer: "chunked" }],
    ["a signed string with U+FFFD", asString, { bytes: Buffer.from('["\uFFFD"]'), secret: "right" }],
    ["a Uint8Array", keeping((bytes) => new Uint8Array(bytes)), {}],
    ["a string without a parsed body", withoutParser, {}],
    ["text", asText, {}],
    ["ASCII text in another charset", asText, { bytes: Buffer.from("[]"), charset: "ISO-8859-1" }],
    ["signed text with a byte order mark", asText, { bytes: WITH_MARK, secret: "right" }],
    ["text that losslessJson() has parsed", [asText, losslessJson()], { secret: "right" }],
  ])("recovers the bytes of %s", async (_, parser, sent) => {
    expect((await send(parser, sent)).payload).toEqual(sent.bytes ?? Buffer.from(JSON_TEXT));
  });

  it.each<Row>([
    ["a parser that keeps nothing", framework.json(), {}],
    ["invalid UTF-8", asString, { bytes: LATIN1, secret: "right" }],
    ["invalid UTF-8 of the same length", asString, { bytes: Buffer.from('["\xf0\x9f\x98"]', "latin1") }],
    ["JSON that was written again", keeping((bytes) => JSON.stringify(JSON.parse(String(bytes)))), {}],
    ["a Latin-1 string", asLatin1, {}],
    ["a chunked Latin-1 string", asLatin1, { transfer: "chunked" }],
    ["a UTF-16 string", asUtf16, { bytes: UTF16, charset: "utf-16le", type: "text/plain" }],
    ["a dropped byte order mark", asText, { bytes: WITH_MARK, transfer: "chunked" }],
    ["another charset", asText, { bytes: Buffer.of(0x82), charset: "cp437", type: "text/plain" }],
  ])("asks for a Buffer after %s", async (_, parser, sent) => {
    expect(await send(parser, sent)).toMatchObject({ status: 500, answer: expect.stringContaining("keep the Buffer") });
  });

  it("rejects a wrong signature of a string", async () => {
    expect((await send(asString, { secret: "wrong" })).status).toBe(401);
  });
});
