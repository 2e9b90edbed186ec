import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createPulsar, type ExpressPulsar } from "@pulsewire/express";
import express, { type Express } from "express";
import { expect } from "vitest";
import { readEvents } from "../../src/express/event-stream.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

/** Serves an Express app until the test ends. */
async function serve(
  context: BehaviourContext<BehaviourBroker>,
  build: (app: Express, pulsar: ExpressPulsar) => void,
): Promise<string> {
  const pulsar = createPulsar({
    serviceUrl: context.broker.serviceUrl,
    connectTimeoutMs: 30_000,
    attachTimeoutMs: 30_000,
  });
  const app = express();
  build(app, pulsar);
  const server = createServer(app).listen(0, "127.0.0.1");
  await once(server, "listening");
  context.onEnd(pulsar.gracefulShutdown(server, { signals: [] }));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const post = (url: string, body: unknown): Promise<Response> =>
  fetch(url, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

onEachBroker("Express", (behaviour) => {
  behaviour("publishes requests and resumes event streams after a disconnect", async (context) => {
    const { topic } = context;
    await context.admin.createPartitionedTopic(topic, 3);
    const url = await serve(context, (app, pulsar) => {
      app.post("/", express.json(), pulsar.publish({ topic, key: ({ body }) => `k${body}` }));
      app.get("/", pulsar.sse({ topic, from: "earliest" }));
    });
    const values = Array.from({ length: 30 }, (_, index) => index);
    const answers = await Promise.all(values.map((value) => post(url, [value])));
    expect(answers.map(({ status }) => status)).toEqual(values.map(() => 202));
    const seen: string[] = [];
    let lastEventId = "";
    for (const count of [1, 9, 4, 16]) {
      const events = await readEvents(url, count, lastEventId);
      seen.push(...events.data);
      lastEventId = events.lastEventId;
    }
    expect(seen.toSorted()).toEqual(values.map((value) => `[${value}]`).toSorted());
  });

  behaviour("merges several topics into one stream and resumes each of them", async (context) => {
    const topics = ["one", "two"].map((name) => `${context.topic}-${name}`);
    await context.admin.createPartitionedTopic(`${context.topic}-two`, 2);
    const url = await serve(context, (app, pulsar) => {
      app.use(express.json());
      const topic = ({ params }: express.Request): string => `${context.topic}-${String(params["name"])}`;
      app.post("/:name", pulsar.publish({ topic, allowTopics: topics, key: ({ body }) => `k${body}` }));
      app.get("/", pulsar.sse({ topic: topics, from: "earliest" }));
    });
    const seen: string[] = [];
    let lastEventId = "";
    for (let round = 0; round < 3; round++) {
      const values = [0, 1, 2, 3].map((index) => round * 4 + index);
      const answers = values.map((value) => post(`${url}/${value % 2 === 0 ? "one" : "two"}`, [value]));
      for (const { status } of await Promise.all(answers)) expect(status).toBe(202);
      const events = await readEvents(url, round === 2 ? 12 - seen.length : 3, lastEventId);
      seen.push(...events.data);
      lastEventId = events.lastEventId;
    }
    expect(seen.toSorted()).toEqual(Array.from({ length: 12 }, (_, index) => `[${index}]`).toSorted());
  });

  behaviour("responds with 410 and 204 at the end of a terminated topic", async (context) => {
    const { topic } = context;
    const url = await serve(context, (app, pulsar) => {
      app.post("/", express.json(), pulsar.publish({ topic }));
      app.get("/", pulsar.sse({ topic }));
    });
    expect((await post(url, {})).status).toBe(202);
    await context.admin.terminateTopic(topic);
    const first = await readEvents(url, 1);
    expect(first).toMatchObject({ status: 200, data: [] });
    expect(await readEvents(url, 1, first.lastEventId)).toMatchObject({ status: 204 });
    const other = await serve(context, (app, pulsar) => void app.post("/", express.json(), pulsar.publish({ topic })));
    expect((await post(other, {})).status).toBe(410);
  });
});
