import type { IncomingMessage } from "node:http";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import supertest from "supertest";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EXPRESS_VERSIONS, pulsarFor } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

describe.each(EXPRESS_VERSIONS)("with Express $version", ({ framework }) => {
  it("serves every route through supertest without calling listen()", async () => {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const app = framework();
    const isKnown = ({ headers }: { readonly headers: object }): boolean => "authorization" in headers;
    const allow = [{ topic, subscription: "jobs", subscriptionInitialPosition: "Earliest" }] as const;
    app.post("/bare", pulsar.publish({ topic }));
    app.use(framework.json(), pulsar.middleware());
    app.post("/orders", pulsar.publish({ topic, authorize: isKnown }));
    app.get("/orders", pulsar.sse({ topic, from: "earliest" }));
    app.use("/pull", pulsar.pull({ allow }));
    app.post("/own", (request, response, next) => {
      request.pulsar.publish(topic, request.body).then((result) => response.json(result), next);
    });
    app.get("/livez", pulsar.liveness());
    app.get("/readyz", pulsar.readiness());
    app.use(pulsar.errorHandler());
    const agent = supertest(app);

    await agent.post("/bare").send({ n: 0 }).expect(415);
    await agent.post("/orders").send({ n: 0 }).expect(403);
    const signed = { Authorization: "Bearer x" };
    await agent.post("/orders").set(signed).send({ n: 1 }).expect(202).expect("Content-Type", /json/);
    await agent.post("/own").send({ n: 2 }).expect(200);
    const pulled = await agent.post("/pull/jobs?max=1&waitMs=30000").expect(200);
    expect(pulled.body).toMatchObject({ messages: [{ data: Buffer.from('{"n":1}').toString("base64") }] });
    await agent.get("/livez").expect(200);
    await agent.get("/readyz").expect(200);
    const events = await agent.get("/orders").buffer(true).parse(untilSecondEvent).expect(200);
    expect(events.body).toMatch(/data: {"n":1}\n\n.*data: {"n":2}\n\n$/s);
    await pulsar.close();
    await agent.post("/orders").set(signed).send({ n: 3 }).expect(503);
  });
});

/** Disconnects after two events, because supertest would wait forever for the stream to end. */
function untilSecondEvent(response: supertest.Response, done: (error: Error | null, body: string) => void): void {
  const stream = response as unknown as IncomingMessage;
  let text = "";
  stream.on("data", (chunk: Buffer) => {
    text += chunk.toString();
    if (text.split("data: ").length < 3 || !text.endsWith("\n\n")) return;
    done(null, text);
    stream.destroy();
  });
}
