import { EmbeddedBroker } from "@pulsewire/broker";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import express, { type Request } from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import type { ExpressPulsarOptions } from "../src/index.ts";
import { addCleanup, ONE_CALLER, post, pulsarFor, read, serve } from "./serve.ts";
import { EventClient } from "./sse/event-client.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const subscription = "convert";
const validator = z.object({ tenant: z.string().trim(), n: z.number().default(1) });
const family = defineTopic({ name: "jobs", validator, topicPer: { of: (job) => job.tenant, subscription } });
const OTHER_TENANT = { status: 422, body: { errors: [{ pointer: "", message: expect.stringContaining("tenant") }] } };
/** Stands in for authentication. */
const tenantOf = (request: Request): string => request.query["as"] as string;

async function setUp(options: Pick<ExpressPulsarOptions, "maxTopics" | "serviceUrl"> = {}) {
  const logger = { debug() {}, info() {}, warn: vi.fn(), error: vi.fn() };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger, ...options });
  const app = express().use(express.json({ strict: false }), pulsar.middleware());
  const jobs = family.named(broker.topic());
  const topic = (request: Request) => jobs.for(tenantOf(request));
  const stored = async ({ name }: TopicDefinition) =>
    (await broker.topics.get(name).messages()).map(({ text }) => text);
  return { pulsar, app, jobs, topic, stored, logger, ...(await serve(app)) };
}

it.each(["route", "wait: none", "body function", "request.pulsar"])(
  "takes only the caller's own jobs: %s",
  async (way) => {
    const { pulsar, app, jobs, topic, url, stored, logger } = await setUp();
    app.post("/", (request, response, next) => {
      if (way !== "request.pulsar") return next();
      return request.pulsar.publish(topic(request), request.body).then(() => response.status(202).end());
    });
    const body = way === "body function" ? (request: Request) => ({ tenant: request.body.tenant }) : undefined;
    app.post("/", pulsar.publish({ topic, body, wait: way === "wait: none" ? "none" : "receipt" }));
    app.use(pulsar.errorHandler());
    for (const tenant of ["other", "", "A/B"])
      expect(await read(await post(`${url}?as=a/b`, { tenant }))).toMatchObject(OTHER_TENANT);
    expect((await post(`${url}?as=a/b`, { tenant: " a/b " })).status).toBe(202);
    await expect.poll(() => stored(jobs.for("a/b"))).toEqual(['{"tenant":"a/b","n":1}']);
    expect(logger.error).not.toHaveBeenCalled();

    for (const query of ["", "?as=", `?as=${"a".repeat(129)}`]) {
      const invalid = { status: 400, body: { code: "INVALID_TOPIC_NAME", detail: "Invalid tenant id." } };
      expect(await read(await post(url + query, { tenant: "" }))).toMatchObject(invalid);
    }
    expect(logger.error.mock.calls[0]?.[0]).toContain("the tenant's id must be");
  },
);

it("checks the tenant with a schema other than JSON, and logs an `of` that throws", async () => {
  const { pulsar, app, jobs, url, logger } = await setUp();
  const of = (text: string): string => text || expect.fail("no tenant");
  const notes = defineTopic({ name: jobs.name, schema: Schema.string, topicPer: { of, subscription } });
  app.post("/", pulsar.publish({ topic: notes.for("a"), wait: "none" }));
  expect((await post(url, '"a"')).status).toBe(202);
  expect(await read(await post(url, '"b"'))).toMatchObject(OTHER_TENANT);
  expect(logger.error).not.toHaveBeenCalled();
  expect((await post(url, '""')).status).toBe(422);
  expect(logger.error.mock.calls[0]?.[0]).toContain("no tenant");
});

it("keeps each tenant's idempotency keys apart, and leaves the key of a refused body unused", async () => {
  const { pulsar, app, jobs, url, stored } = await setUp();
  const tenant = (request: Request): string => request.get("x-tenant") ?? "";
  const body = (request: Request) => ({ tenant: tenant(request), ...request.body });
  app.post("/", pulsar.publish({ topic: (request) => jobs.for(tenant(request)), body, idempotency: ONE_CALLER }));
  const send = async (as: string, job = {}) =>
    (await post(url, job, { "Idempotency-Key": "k", "x-tenant": as })).status;
  expect([await send("a", { tenant: "b" }), await send("a"), await send("a"), await send("b")]).toEqual([
    422, 202, 202, 202,
  ]);
  for (const id of ["a", "b"]) expect(await stored(jobs.for(id))).toHaveLength(1);
});

it("allows only the listed tenants with allowTopics, and checks the tenant of a topic's name", async () => {
  const { pulsar, app, jobs, topic, url } = await setUp();
  const allowTopics = [jobs.for("a")];
  app.post("/", pulsar.publish({ topic, allowTopics }));
  app.post("/named", pulsar.publish({ topic: (request) => topic(request).name, allowTopics }));
  for (const path of ["/", "/named"]) {
    const send = async (as: string, tenant: string) => (await post(`${url}${path}?as=${as}`, { tenant })).status;
    expect([await send("a", "a"), await send("a", "b"), await send("b", "b")]).toEqual([202, 422, 403]);
  }
});

it("keeps the producers of all busy tenants beside maxTopics, and closes those of unused ones", async () => {
  const { pulsar, app, jobs, topic, url } = await setUp({ maxTopics: 1 });
  app.post("/", pulsar.publish({ topic }));
  app.post("/other", pulsar.publish({ topic: broker.topic() }));
  const create = vi.spyOn(pulsar.client, "createProducer");
  const send = async (tenant: string) => (await post(`${url}?as=${tenant}`, { tenant })).status;
  for (const _ of [1, 2]) {
    expect((await post(`${url}/other`, {})).status).toBe(202);
    expect(await Promise.all("0123456789ab".split("").map(send))).toEqual(Array(12).fill(202));
  }
  expect(create).toHaveBeenCalledTimes(13);
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + 60_001);
  addCleanup(() => clock.mockRestore());
  expect([await send("0"), await send("new")]).toEqual([202, 202]);
  app.get("/", pulsar.readiness({ showTopics: true }));
  const { producers } = (await (await fetch(url)).json()) as { producers: object };
  expect(Object.keys(producers).filter((name) => name.startsWith(`${jobs.name}=`))).toHaveLength(2);
});

it.each([false, true])("streams and resumes only the caller's own jobs (shared: %s)", async (isShared) => {
  const { pulsar, app, topic, url } = await setUp();
  app.post("/", pulsar.publish({ topic }));
  app.get("/", (isShared ? pulsar.sse.shared : pulsar.sse)({ topic }));
  const stream = await EventClient.connect(`${url}?as=a/b`);
  for (const [n, tenant] of ["c", "a/b", "c", "a/b"].entries()) await post(`${url}?as=${tenant}`, { tenant, n });
  const [first] = await stream.take(1);
  const [second] = await (await EventClient.connect(`${url}?as=a/b`, first?.id)).take(1);
  expect([first?.data, second?.data]).toEqual(['{"tenant":"a/b","n":1}', '{"tenant":"a/b","n":3}']);
  expect((await fetch(`${url}?as=`)).status).toBe(400);
});

it("keeps a new tenant's job, also after its topic was deleted", async () => {
  const { pulsar, app, jobs, topic, url } = await setUp();
  app.post("/", pulsar.publish({ topic }));
  const { name } = jobs.for("a");
  for (const _ of [1, 2]) {
    expect((await post(`${url}?as=a`, { tenant: "a" })).status).toBe(202);
    // A subscription that is created only now would start after the job.
    const options = { topic: jobs.for("a"), subscription, subscriptionInitialPosition: "Latest" } as const;
    const consumer = await pulsar.client.subscribe(options);
    expect((await consumer.receive()).value).toEqual({ tenant: "a", n: 1 });
    await consumer.close();
    broker.broker.deleteTopic(name);
  }
});

it("answers a known tenant with a 503 while no broker runs, and with a 202 as soon as one does", async () => {
  const first = await EmbeddedBroker.start();
  addCleanup(() => first.close());
  const { serviceUrl } = first;
  const { pulsar, app, topic, url } = await setUp({ serviceUrl });
  app.post("/", pulsar.publish({ topic }));
  const send = async () => (await post(`${url}?as=a`, { tenant: "a" })).status;
  expect(await send()).toBe(202);
  await Promise.all([new Promise((resolve) => pulsar.client.on("disconnected", resolve)), first.close()]);
  expect([await send(), await send()]).toEqual([503, 503]);
  const second = await EmbeddedBroker.start({ port: Number(new URL(serviceUrl).port) });
  addCleanup(() => second.close());
  expect(await send()).toBe(202);
});

it("pulls one tenant's jobs", async () => {
  const { pulsar, app, jobs, topic, url } = await setUp();
  app.post("/", pulsar.publish({ topic }));
  for (const tenant of ["c", "a/b"]) await post(`${url}?as=${tenant}`, { tenant });
  app.use("/pull", pulsar.pull({ allow: [{ topic: jobs.for("a/b"), subscription }] }));
  expect(await (await post(`${url}/pull/convert?waitMs=10000`, {})).json()).toMatchObject({
    messages: [{ text: '{"tenant":"a/b","n":1}' }],
  });
});
