import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { post, pulsarFor, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

it("authorizes the canonical topic name and rejects ambiguous names", async () => {
  const authorize = vi.fn<(request: unknown, topic: string) => boolean>((_, topic) => !topic.endsWith("/secret"));
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/:topic", express.json(), pulsar.publish({ topic: ({ params }) => String(params["topic"]), authorize }));
  const { url } = await serve(app);
  expect((await post(`${url}/open`, {})).status).toBe(202);
  expect(authorize).toHaveBeenLastCalledWith(expect.anything(), "persistent://public/default/open");
  for (const same of [
    "secret",
    "%73ecret",
    "public%2Fdefault%2Fsecret",
    "persistent:%2F%2Fpublic%2Fdefault%2Fsecret",
  ]) {
    expect((await post(`${url}/${same}`, {})).status, same).toBe(403);
  }
  const tricks = [
    "topic:%2F%2Fpublic%2Fdefault%2Fsecret",
    "secret%20",
    "%20secret",
    "%2573ecret",
    "secret%00",
    "secret%0A",
    "se%E2%80%AEcret",
    "secret-partition-0",
    "persistent:%2F%2Fpublic%2Fstandalone%2Fdefault%2Fsecret",
    "public%2F%2Fsecret",
    "public%2F..%2Fsecret",
    "%2E%2E%2Fsecret",
    "public%2Fdefault%2F..",
    "a%2Fb",
    "x".repeat(256),
  ];
  for (const trick of tricks) expect((await post(`${url}/${trick}`, {})).status, trick).toBe(400);
  expect(authorize).toHaveBeenCalledTimes(5);
});

it("publishes only to allowTopics", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  const topic = ({ body }: express.Request): string => body.topic;
  app.post("/", express.json(), pulsar.publish({ topic, allowTopics: ["orders"] }));
  const { url } = await serve(app);
  expect((await post(url, { topic: "public/default/orders" })).status).toBe(202);
  expect((await post(url, { topic: "non-persistent://public/default/orders" })).status).toBe(403);
  expect((await post(url, { topic: ["orders"] })).status).toBe(400);
});

it("does not let a topic:// name bypass authorize or allowTopics", async () => {
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express().use(express.json());
  const topic = ({ body }: express.Request): string => body.topic;
  const authorize = (_: express.Request, name: string): boolean => name !== "persistent://public/default/secrets";
  app.post("/authorized", pulsar.publish({ topic, authorize }));
  app.post("/listed", pulsar.publish({ topic, allowTopics: ["orders"] }));
  const { url } = await serve(app);
  const body = { topic: "topic://public/default/secrets" };
  expect((await post(`${url}/authorized`, body)).status).toBe(400);
  expect((await post(`${url}/listed`, body)).status).toBe(403);
});

it("publishes a __proto__ key unchanged without prototype pollution", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic, properties: ({ body }) => body.properties }));
  const body = '{"__proto__":{"polluted":"1"},"properties":{"__proto__":"x","constructor":"y"}}';
  expect((await post((await serve(app)).url, body)).status).toBe(202);
  expect(Reflect.get({}, "polluted")).toBeUndefined();
  expect((await broker.topics.get(topic).messages())[0]?.text).toBe(body);
});

it("does not expose broker error messages", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
  const app = express();
  app.post("/", express.json(), pulsar.publish({ topic }));
  broker.faults.incoming("PRODUCER", { topic }).refuse("AuthorizationError", "role admin-7 at 10.0.0.1");
  const { body } = await read(await post((await serve(app)).url, {}));
  expect(JSON.stringify(body)).not.toMatch(/admin-7|10\.0/);
});
