import { createHmac } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { passCredentials, WebSocketGateway } from "@pulsewire/gateway";
import { silentLogger } from "@pulsewire/protocol/internal";
import { CONSUMER_PARAMETERS, PRODUCER_PARAMETERS, READER_PARAMETERS } from "@pulsewire/protocol/websocket";
import express, { type ErrorRequestHandler, type Request } from "express";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { hmac } from "../../src/index.ts";
import { EXPRESS_VERSIONS, ONE_CALLER, post, pulsarFor, serve } from "../serve.ts";
import { inHeader, inUrl, joined, jsonNear, near, problemsOf, queryNear } from "./inputs.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const SEED = process.env["PULSEWIRE_FUZZ_SEED"];
const TIME = "2020-01-31T12:00:00Z";
const topic = inUrl(near("orders", "persistent://public/default/orders"));

interface Input {
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** Also expects a success, which shows that the inputs get past the first check. */
async function expectNoInternalError(url: string, inputs: fc.Arbitrary<Input>): Promise<void> {
  let successes = 0;
  const problems = await problemsOf(inputs, async ({ path, headers, body }) => {
    const sent = request(url, { path, headers, method: body === undefined ? "GET" : "POST", agent: false });
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      sent.on("response", resolve).on("upgrade", resolve).on("error", reject).end(body);
    });
    const { socket, statusCode = 500 } = response;
    if (statusCode < 300) successes++;
    const problem = statusCode === 500 ? `500 ${(await text(response)).replaceAll(/<[^>]*>|\n/g, "")}` : undefined;
    socket.destroy();
    return problem;
  });
  expect(problems).toEqual([]);
  expect(successes).toBeGreaterThan(0);
}

const showError: ErrorRequestHandler = (error: Error & { status?: number }, _request, response, _next) => {
  response.status(error.status ?? 500).send(error.message);
};

async function serveAll(framework: typeof express): Promise<{ readonly url: string; readonly errors: unknown[] }> {
  const errors: unknown[] = [];
  const logger = { ...silentLogger, error: (...details: unknown[]) => void errors.push(details) };
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger });
  const chosen = ({ params }: Request): string => String(params["topic"]);
  const verify = hmac({ header: "signature", secret: "secret" });
  const app = framework();
  app.post(
    "/publish/:topic",
    framework.json(),
    pulsar.publish({ topic: chosen, idempotency: ONE_CALLER, propagate: ["traceparent"] }),
  );
  app.post("/webhook", framework.raw({ type: "*/*" }), pulsar.publish({ topic: "orders", verify }));
  app.get("/events/:topic", pulsar.sse({ topic: chosen }));
  app.get("/several", pulsar.sse({ topic: ["orders", "refunds"] }));
  app.get("/shared", pulsar.sse.shared({ topic: "orders" }));
  app.use(
    "/pull",
    framework.json(),
    pulsar.pull({ allow: [{ topic: "orders", subscription: "billing" }], maxWaitMs: 1 }),
  );
  app.use(showError);
  const { url, server } = await serve(app);
  pulsar.websocket({ allowTopics: "any", authorize: () => true, mapTopic: (name) => name }).attach(server);
  await post(`${url}/publish/orders`, {});
  return { url, errors };
}

describe.each(EXPRESS_VERSIONS)(`routes on Express $version (seed ${SEED})`, { timeout: 120_000 }, ({ framework }) => {
  const json = { "content-type": "application/json" };

  it("answer malformed publishes and webhooks without a 500", async () => {
    const body = jsonNear({ id: 7 });
    const others = fc.record(
      {
        "idempotency-key": inHeader(near("key")),
        traceparent: inHeader(near(`00-${"1".repeat(32)}-${"2".repeat(16)}-01`)),
      },
      { requiredKeys: [] },
    );
    const type = fc.oneof(
      fc.constant(json),
      fc.record({ "content-type": inHeader(near("application/json; charset=utf-8")) }),
    );
    const headers = fc.tuple(type, others).map(([one, other]) => ({ ...one, ...other }));
    const webhook = body.chain((signed) =>
      inHeader(near(createHmac("sha256", "secret").update(signed).digest("hex"))).map((signature) => ({
        path: "/webhook",
        headers: { ...json, signature },
        body: signed,
      })),
    );
    const { url } = await serveAll(framework);
    await expectNoInternalError(url, fc.oneof(fc.record({ path: joined("/publish/", topic), headers, body }), webhook));
  });

  it("answer malformed stream requests and resume ids without a 500", async () => {
    const { url } = await serveAll(framework);
    const ids = [await firstEventId(`${url}/several?from=earliest`), "0.1.0.-1", "0.e_1.t1700000000000"];
    const route = fc.oneof(fc.constantFrom("/events/orders", "/several", "/shared"), joined("/events/", topic));
    const query = queryNear({ from: ["earliest", TIME], lastEventId: ids, positionEvents: ["true"] });
    const headers = fc.record({ "last-event-id": inHeader(near(...ids)) }, { requiredKeys: [] });
    await expectNoInternalError(url, fc.record({ path: joined(route, "?", query), headers }));
  });

  it("answer malformed pulls without a 500", async () => {
    const route = fc.oneof(fc.constantFrom("ack", "nack", "modifyAckDeadline"), inUrl(near("billing")));
    const path = joined("/pull/", route, "?", queryNear({ max: ["1"], waitMs: ["0"] }));
    const body = jsonNear({ ackIds: ["id"], ackDeadlineMs: 1000 });
    await expectNoInternalError((await serveAll(framework)).url, fc.record({ path, headers: fc.constant(json), body }));
  });
});

async function firstEventId(url: string): Promise<string> {
  let received = "";
  for await (const chunk of (await fetch(url)).body ?? []) {
    received += Buffer.from(chunk).toString();
    const id = /^id: ?(.*\.-?\d+.*)\n/m.exec(received)?.[1];
    if (id !== undefined) return id;
  }
  throw new Error(`the stream ended without an event: ${received}`);
}

async function serveStandalone(): Promise<string> {
  const gateway = new WebSocketGateway({
    client: passCredentials({ serviceUrl: broker.serviceUrl, logger: silentLogger }),
  });
  const { url, server } = await serve(express());
  server.on("upgrade", (upgrade, socket, head) => gateway.handleUpgrade(upgrade, socket, head));
  onTestFinished(() => gateway.close());
  return url;
}

describe(`the gateway (seed ${SEED})`, { timeout: 120_000 }, () => {
  const ID = "CAEQAA==";
  const pathOf = (kind: string): string => `/ws/v2/${kind}/persistent/public/default/`;
  const queryOf = (parameters: Record<string, { kind: string; values?: readonly string[] }>): fc.Arbitrary<string> =>
    queryNear(
      Object.fromEntries(
        Object.entries(parameters).map(([name, { kind, values }]) => [
          name,
          values ?? [kind === "boolean" ? "true" : "1000"],
        ]),
      ),
    );
  const name = fc.oneof(fc.constant("orders"), topic);
  const topics = queryNear({ topics: ["orders,refunds"], topicsPattern: ["persistent://public/default/refund.*"] });
  const path = fc.oneof(
    joined(pathOf("producer"), name, fc.constantFrom("?", "?batchingEnabled=true&"), queryOf(PRODUCER_PARAMETERS)),
    joined(
      pathOf("consumer"),
      name,
      "/",
      name,
      fc.constantFrom("?", "?maxRedeliverCount=1&initialSubscriptionName=s&"),
      queryOf(CONSUMER_PARAMETERS),
    ),
    joined(pathOf("reader"), name, "?", queryOf(READER_PARAMETERS)),
    joined(pathOf("reader"), "orders?", queryNear({ messageId: [ID, "earliest"], startAfter: [ID] })),
    joined("/ws/v3/consumer/", name, "?", topics),
    joined("/ws/", inUrl(near("v2/producer/persistent/public/default/orders", "reader/persistent/a/b/c/d"))),
  );
  const headers = fc.record({
    connection: fc.constant("Upgrade"),
    upgrade: fc.constant("websocket"),
    "sec-websocket-version": fc.constant("13"),
    "sec-websocket-key": fc.constant("dGhlIHNhbXBsZSBub25jZQ=="),
    authorization: inHeader(near("Bearer token", "Basic YTpi")),
  });

  it.each([
    ["alone", serveStandalone],
    ["in Express", async () => (await serveAll(express)).url],
    ["in the embedded broker", async () => broker.webServiceUrl],
  ])("answers malformed upgrades %s without a 500", async (_, start) => {
    await expectNoInternalError(await start(), fc.record({ path, headers }));
  });

  const publish = jsonNear(
    { payload: "YQ==", properties: { a: "b" }, context: "1", key: "k", eventTime: TIME, deliverAfterMs: 1 },
    {
      payload: "",
      deliverAt: 1,
      replicationClusters: [],
      encryptionParam: "YQ==",
      compressionType: "LZ4",
      uncompressedMessageSize: 1,
    },
  );
  const command = jsonNear(
    { messageId: ID },
    { type: "negativeAcknowledge", messageId: ID },
    { type: "permit", permitMessages: 1 },
    { type: "isEndOfTopic" },
  );

  it.each([
    ["producer", "frames", publish],
    ["consumer", "frames/s?subscriptionType=Shared&pullMode=true", command],
    ["reader", "frames", command],
  ])("handles a %s's malformed frames without an internal error", async (kind, rest, frames) => {
    const { url, errors } = await serveAll(express);
    let socket: WebSocket | undefined;
    const problems = await problemsOf(fc.oneof({ arbitrary: frames, weight: 9 }, fc.uint8Array()), async (frame) => {
      if (socket?.readyState !== WebSocket.OPEN) {
        socket = new WebSocket(`${url}${pathOf(kind)}${rest}`);
        await once(socket, "open");
      }
      const session = socket.removeAllListeners();
      session.on("close", (_, reason) => {
        if (reason.includes("internal error")) errors.push(reason.toString());
      });
      session.send(frame);
      // The pong shows that the gateway has read the frame.
      session.ping();
      await new Promise((resolve) => session.on("pong", resolve).on("close", resolve).on("error", resolve));
      return errors.length === 0 ? undefined : JSON.stringify(errors.splice(0));
    });
    socket?.terminate();
    expect([...problems, ...errors]).toEqual([]);
  });
});
