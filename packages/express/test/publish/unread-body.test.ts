import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { defineTopic } from "@pulsewire/protocol/topics";
import type { Request } from "express";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { HttpProblem, type PublishOptions } from "../../src/index.ts";
import { EXPRESS_VERSIONS, post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const AS_TEXT = { "Content-Type": "text/plain" };
const NOT_READ = { status: 415, body: { code: "BODY_NOT_READ" } };
const withUser = (request: Request) => ({ ...request.body, user: "ada" });

describe.each(EXPRESS_VERSIONS)("a body function on Express $version", ({ framework }) => {
  async function setUp(body: (request: Request) => unknown, options: Partial<PublishOptions<unknown>> = {}) {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const route = pulsar.publish({ topic, body, ...options } as PublishOptions);
    const { url } = await serve(framework().post("/", framework.json(), route));
    const stored = async (): Promise<string[]> => {
      const reader = await pulsar.client.createReader({ topic, startMessageId: "earliest" });
      const texts = [];
      while (await reader.hasMessageAvailable()) texts.push((await reader.readNext()).data.toString());
      return texts;
    };
    const postChunks = async (...chunks: string[]): Promise<number | undefined> => {
      const sent = httpRequest(url, { method: "POST" });
      sent.flushHeaders();
      for (const chunk of chunks) sent.write(chunk);
      const [response] = (await once(sent.end(), "response")) as [IncomingMessage];
      return response.resume().statusCode;
    };
    return { url, stored, postChunks };
  }

  it.each<[string, (request: Request) => unknown]>([
    ["spreads it", withUser],
    ["reads a field", ({ body }) => ({ text: body.text })],
    ["validates it", ({ body }) => z.object({ text: z.string() }).parse(body)],
    ["has a fallback", ({ body }) => ({ text: body?.text ?? "none" })],
    ["assigns a fallback", (request) => (request.body ??= {})],
    ["uses it later", (request) => new Promise(setImmediate).then(() => withUser(request))],
  ])("gets a 415 for an unread body if it %s", async (_, body) => {
    const { url, stored, postChunks } = await setUp(body);
    expect(await read(await post(url, { text: "lost" }, AS_TEXT))).toMatchObject(NOT_READ);
    expect(await postChunks("{", "}")).toBe(415);
    expect((await post(url, { text: "kept" })).status).toBe(202);
    expect(await stored()).toEqual([expect.stringContaining("kept")]);
  });

  it.each([
    ["a definition", { topic: defineTopic({ name: "users", validator: z.object({ user: z.string() }) }) }],
    ['wait: "none"', { wait: "none" }],
    ["idempotency", { idempotency: { match: "request", scope: () => "ada" } }],
  ] as const)("gets that 415 with %s", async (_, options) => {
    const { url } = await setUp(withUser, options);
    expect(await read(await post(url, {}, { ...AS_TEXT, "Idempotency-Key": "k" }))).toMatchObject(NOT_READ);
  });

  it.each<[string, (request: Request) => unknown]>([
    ["ignores the body", () => "hello"],
    ["reads the stream", (request) => text(request)],
    ["falls back to the stream", (request) => request.body?.text ?? text(request)],
    ["replaces the body", (request) => Object.assign(request, { body: "hello" }).body],
    [
      "runs a parser",
      (request) => promisify(framework.text())(request, request.res as never).then(() => request.body as string),
    ],
  ])("works if it %s", async (_, body) => {
    const { url, stored } = await setUp(body);
    expect((await post(url, "hello", AS_TEXT)).status).toBe(202);
    expect(await stored()).toEqual(["hello"]);
  });

  it("works for a request without content, also a chunked one", async () => {
    const { url, stored, postChunks } = await setUp(withUser);
    expect([(await fetch(url, { method: "POST" })).status, await postChunks()]).toEqual([202, 202]);
    expect(await stored()).toEqual(['{"user":"ada"}', '{"user":"ada"}']);
  });

  it("keeps its own refusal", async () => {
    const { url } = await setUp(
      ({ body }) => body?.text ?? Promise.reject(new HttpProblem(400, "NO_TEXT", "No text.")),
    );
    expect(await read(await post(url, {}, AS_TEXT))).toMatchObject({ status: 400, body: { code: "NO_TEXT" } });
  });
});
