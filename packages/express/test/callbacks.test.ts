import { once } from "node:events";
import { request as httpRequest } from "node:http";
import { buffer } from "node:stream/consumers";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express, { type Request } from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type ExpressPulsarOptions, HttpProblem } from "../src/index.ts";
import { EXPRESS_VERSIONS, ONE_CALLER, post, pulsarFor, read, serve } from "./serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const never = (): Promise<never> => new Promise(() => {});
const HOOKS = "topic authorize verify body validate key properties eventTime deliverAfterMs sequenceId".split(" ");

/** The logger throws, which must change nothing. An unhandled rejection fails the test run. */
async function serveRoutes(framework = express, options: Partial<ExpressPulsarOptions> = {}) {
  const logs: string[] = [];
  const log = (message: string, fields?: { error?: unknown }): never => {
    logs.push(fields?.error instanceof Error ? `${message}: ${fields.error.message}` : message);
    throw new Error("the log is full");
  };
  const logger = { debug() {}, info() {}, warn: log, error: log };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger, ...options });
  const app = framework().use(framework.json({ verify: (request, _, rawBody) => Object.assign(request, { rawBody }) }));
  const { url } = await serve(app);
  const topic = broker.topic();
  let count = 0;
  const call = (route: express.RequestHandler, body: unknown = {}): Promise<Response> => {
    app.use(`/${++count}`, route);
    return post(`${url}/${count}/jobs`, body, { "Idempotency-Key": "k" });
  };
  const publish = (own: object, body?: unknown) =>
    call(pulsar.publish({ topic, ...("sequenceId" in own && { producerName: "p" }), ...own }), body);
  const pull = (own: object) => call(pulsar.pull({ allow: [{ topic, subscription: "jobs" }], ...own }));
  const callEach = (hook: () => Promise<never>) =>
    Promise.all([
      ...HOOKS.map((name) => publish({ [name]: hook, onError: hook })),
      publish({ idempotency: { match: "request", scope: hook } }),
      publish({ idempotency: { ...ONE_CALLER, store: { add: hook } } }),
      pull({ authorize: hook }),
      call(pulsar.readiness({ showTopics: hook })),
    ]);
  return { logs, publish, pull, callEach, app, url, topic, pulsar };
}

describe.each(EXPRESS_VERSIONS)("Express $version", ({ framework }) => {
  it("responds with 500 whatever a callback throws", async () => {
    const { publish, callEach } = await serveRoutes(framework);
    const invalid = new HttpProblem(400, "X", "x", { headers: { "X-Name": "a\r\nSet-Cookie: b" } });
    for (const thrown of [undefined, "route", "router", Object.create(null), invalid]) {
      expect((await publish({ authorize: () => Promise.reject(thrown) })).status).toBe(500);
    }
    const fail = (): Promise<never> => Promise.reject(new Error("failed"));
    for (const { status } of await callEach(fail)) expect(status).toBe(500);
    for (const name of ["location", "respond"]) expect((await publish({ [name]: fail })).status).toBe(500);
  });
});

it("responds with 503 and logs the name of a callback that never settles", async () => {
  const { logs, callEach } = await serveRoutes(express, { callbackTimeoutMs: 1 });
  for (const response of await callEach(never)) {
    expect(await read(response)).toMatchObject({ status: 503, body: { code: "CALLBACK_TIMEOUT" } });
  }
  for (const name of HOOKS) expect(logs).toContain(`timed out after 1 ms waiting for ${name} (callbackTimeoutMs)`);
});

it("reports success if the store hangs after the message is stored", async () => {
  const { publish } = await serveRoutes(express, { callbackTimeoutMs: 1 });
  expect((await publish({ idempotency: { ...ONE_CALLER, store: { add: async () => {}, set: never } } })).status).toBe(
    202,
  );
});

it.each([
  [undefined, 403],
  ["secret", 403],
  [{ status: 200, reason: "secret" }, 403],
  [{ status: 401 }, 401],
])("denies access and logs it when authorize returns %j", async (result, status) => {
  const { logs, publish, pull } = await serveRoutes();
  for (const route of [publish, pull]) {
    expect(await read(await route({ authorize: () => result }))).toMatchObject({
      status,
      body: { detail: "Access denied." },
    });
  }
  expect(logs).toEqual([expect.stringMatching(/^access denied: authorize must return .* of type \w+$/)]);
});

it.each([
  ["verify", { verify: () => "yes" }, 401],
  ["validate", { validate: () => true }, 500],
  ["idempotency.store.add", { idempotency: { ...ONE_CALLER, store: { add: async () => "OK" } } }, 500],
])("logs a wrong result of %s", async (name, options, status) => {
  const { logs, publish } = await serveRoutes();
  expect((await publish(options)).status).toBe(status);
  expect(logs).toEqual([expect.stringContaining(`${name} must return`)]);
});

it("says what to pass in place of Zod's safeParse", async () => {
  const { logs, publish } = await serveRoutes();
  await publish({ validate: (data: unknown) => ({ success: true, data }) });
  expect(logs).toEqual([expect.stringContaining("validate: Order, not Order.safeParse")]);
});

it("responds with 422 when a message field from the body has the wrong type", async () => {
  const { publish } = await serveRoutes();
  const field = ({ body }: Request): unknown => body[0];
  for (const name of ["key", "properties", "eventTime", "deliverAfterMs", "sequenceId"]) {
    expect((await publish({ [name]: field }, [{ constructor: { name: { toString: 1 } } }])).status, name).toBe(422);
  }
  expect((await publish({ properties: field }, ["text"])).status).toBe(422);
});

it("responds with 422 when the body is too deep for the validator", async () => {
  const { publish } = await serveRoutes();
  const validate = (value: unknown): unknown => ({ value: (value as unknown[]).map(validate) });
  expect((await publish({ validate }, "[".repeat(50_000) + "]".repeat(50_000))).status).toBe(422);
});

it("limits the size of validation errors", async () => {
  const { publish } = await serveRoutes();
  const issues = Array(1000).fill({ message: "invalid", path: ["k".repeat(10_000)] });
  expect((await (await publish({ validate: () => ({ issues }) })).text()).length).toBeLessThan(100_000);
});

it("keeps a caller's text as text in the response and the log", async () => {
  const { logs, publish } = await serveRoutes();
  const response = await publish({ authorize: ({ body }: Request) => ({ status: 503, reason: body[0] }) }, ["<b>\n%s"]);
  expect(response.headers.get("x-content-type-options")).toBe("nosniff");
  expect(await response.json()).toMatchObject({ detail: "<b>\n%s" });
  expect(logs).toEqual([expect.stringMatching(/ failed: <b>%0A%25s$/)]);
});

it("rejects large requests first at maxPendingRequestBytes, and recovers", async () => {
  const { publish } = await serveRoutes(express, { maxPendingRequestBytes: 1_000_000 });
  const large = Array(20_000).fill({});
  let allow: ((decision: boolean) => void) | undefined;
  const first = publish({ authorize: () => new Promise((resolve) => (allow = resolve)) }, large);
  await vi.waitUntil(() => allow, { timeout: 30_000, interval: 5 });
  expect((await publish({}, large)).status).toBe(429);
  expect((await publish({})).status).toBe(202);
  allow?.(true);
  expect((await first).status).toBe(202);
  expect((await publish({}, large)).status).toBe(202);
});

it("disconnects the caller and logs it if respond sends nothing", async () => {
  const { logs, publish } = await serveRoutes(express, { callbackTimeoutMs: 1 });
  for (const respond of [never, () => "done"]) await expect(publish({ respond })).rejects.toThrow();
  expect(logs).toEqual(["timed out after 1 ms waiting for respond (callbackTimeoutMs)"]);
});

it("lets an upload and a response that have started outlast callbackTimeoutMs", async () => {
  const { app, url, topic, pulsar, publish } = await serveRoutes(express, { callbackTimeoutMs: 20 });
  const outlast = () => publish({ authorize: never });
  const body = (request: Request): Promise<Buffer> => {
    void outlast().then(() => upload.end("two"));
    return buffer(request);
  };
  const respond = (_: Request, response: express.Response): void => {
    response.flushHeaders();
    void outlast().then(() => response.end("stored"));
  };
  app.post("/upload", pulsar.publish({ topic, body, respond }));
  const upload = httpRequest(`${url}/upload`, { method: "POST" });
  upload.write("one");
  expect(String(await buffer((await once(upload, "response"))[0]))).toBe("stored");
});

it.each(["a stream", "respond"])("counts the request body that %s holds", async (holder) => {
  const { app, url, topic, pulsar } = await serveRoutes(express, { maxPendingRequestBytes: 1_000_000 });
  const respond = (_: Request, response: express.Response): void => response.flushHeaders();
  app.use(holder === "respond" ? pulsar.publish({ topic, respond }) : pulsar.sse({ topic }));
  const large = Array(20_000).fill({});
  const responses = [await post(url, large), await post(url, large), await post(url, {})];
  expect(responses.map(({ status }) => status)).toEqual([200, 429, 200]);
  await responses[0]?.body?.cancel();
  await vi.waitUntil(async () => (await post(url, large)).ok, { timeout: 30_000, interval: 5 });
});
