import { flushPromises } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import type { StateChange } from "../../src/session/session.ts";
import { FakeService } from "../util/fake-service.ts";

const topic = "orders";

it("sends the token in a header and refreshes it for each session", async () => {
  const service = new FakeService();
  let count = 0;
  const client = service.client({ token: async () => `t${++count}`, headers: { "X-Tenant": "a" } });
  await service.accepted(client.createProducer({ topic }));
  expect(service.sessions[0]?.request.headers).toEqual({ "X-Tenant": "a", Authorization: "Bearer t1" });
  expect(service.sessions[0]?.parameters).not.toHaveProperty("token");
  expect((await service.reconnect()).request.headers).toMatchObject({ Authorization: "Bearer t2" });
});

it.each(["t\n", () => " t\r\n"])("trims whitespace around a token", async (token) => {
  const service = new FakeService();
  await service.accepted(service.client({ token }).createProducer({ topic }));
  expect(service.sessions[0]?.request.headers).toEqual({ Authorization: "Bearer t" });
});

it("sends the token in the query string in a browser", async () => {
  const service = new FakeService(true);
  await service.accepted(service.client({ token: "a+b/c=" }).createProducer({ topic }));
  expect(service.sessions[0]?.request.headers).toEqual({});
  expect(service.sessions[0]?.parameters).toMatchObject({ token: "a+b/c=" });
});

it("preserves the path of serviceUrl", async () => {
  const service = new FakeService();
  await service.accepted(service.client({ serviceUrl: "wss://proxy/pulsar/" }).createProducer({ topic: "t/n/a b" }));
  expect(service.sessions[0]?.url.pathname).toBe("/pulsar/ws/v2/producer/persistent/t/n/a%20b");
});

it.each([
  [400, "NOT_ALLOWED"],
  [401, "AUTHENTICATION"],
  [403, "AUTHORIZATION"],
  [404, "TOPIC_NOT_FOUND"],
  [409, "PRODUCER_BUSY"],
  [412, "NOT_ALLOWED"],
])("fails immediately on status %i", async (status, code) => {
  const service = new FakeService();
  const creating = service.client().createProducer({ topic });
  const refused = expect(creating).rejects.toMatchObject({ code, httpStatus: status, retryable: false });
  await (await service.next()).refuse(status);
  await refused;
  await service.clock.advance(60_000);
  expect(service.sessions).toHaveLength(1);
  expect(service.clock.pendingTimers).toBe(0);
});

it.each([
  [429, "TOO_MANY_REQUESTS"],
  [500, "UNKNOWN_SERVER_ERROR"],
  [502, "SERVICE_NOT_READY"],
  [503, "SERVICE_NOT_READY"],
  [504, "TIMEOUT"],
])("retries status %i until the operation timeout", async (status, code) => {
  const service = new FakeService();
  const creating = service.client({ operationTimeoutMs: 1000 }).createProducer({ topic });
  const refused = expect(creating).rejects.toMatchObject({ code, httpStatus: status, retryable: true });
  for (let attempt = 1; attempt <= 3; attempt++) {
    const session = await service.next();
    expect(service.sessions).toHaveLength(attempt);
    await session.refuse(status);
    await service.clock.advance(100 * 2 ** (attempt - 1));
  }
  await service.clock.advance(1000);
  await refused;
  expect(service.clock.pendingTimers).toBe(0);
});

it.each([
  ["TopicTerminatedException: Topic was already terminated", "TOPIC_TERMINATED"],
  ["BrokerServiceException$TopicBacklogQuotaExceededException: Cannot create", "PRODUCER_BLOCKED_QUOTA_EXCEEDED"],
])("maps the exception in a 503 response: %s", async (reason, code) => {
  const service = new FakeService();
  const creating = service.client({ operationTimeoutMs: 1 }).createProducer({ topic });
  const refused = expect(creating).rejects.toMatchObject({ code });
  await (await service.next()).refuse(503, `Failed to create: {"errorMsg":"org.apache.pulsar.${reason}"}`);
  await service.clock.advance(1);
  await refused;
});

it("retries 409 and 401 on reconnect, since the broker may still hold the old session", async () => {
  const service = new FakeService();
  const producer = await service.accepted(service.client().createProducer({ topic, name: "p" }));
  await (await service.next()).finish();
  for (const status of [409, 401]) {
    await service.clock.advance(1000);
    await (await service.next()).refuse(status);
  }
  expect(producer.state).toBe("reconnecting");
  await service.clock.advance(1000);
  await (await service.next()).accept();
  expect(producer.state).toBe("ready");
});

it("fails permanently when the topic is deleted", async () => {
  const service = new FakeService();
  const producer = await service.accepted(service.client().createProducer({ topic }));
  const changes: StateChange[] = [];
  producer.on("stateChange", (change) => changes.push(change));
  await (await service.next()).finish();
  await service.clock.advance(100);
  await (await service.next()).refuse(404);
  expect(changes).toMatchObject([{ state: "reconnecting" }, { state: "failed", error: { code: "TOPIC_NOT_FOUND" } }]);
  await expect(producer.send({ value: new Uint8Array() })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
  expect(service.clock.pendingTimers).toBe(0);
});

it.each([
  [400, "not allowed"],
  [403, "Not authorized"],
  [409, "IncompatibleSchemaException"],
  [412, "not allowed"],
  [500, "Subscription does not exist"],
])("keeps reconnecting after status %i (%s)", async (status, reason) => {
  const service = new FakeService();
  const producer = await service.accepted(service.client().createProducer({ topic }));
  await (await service.next()).finish();
  await service.clock.advance(100);
  await (await service.next()).refuse(status, reason);
  expect(producer.state).toBe("reconnecting");
  await service.clock.advance(1000);
  await (await service.next()).accept();
  expect(producer.state).toBe("ready");
});

it("gives up after maxReconnects failures in a row", async () => {
  const service = new FakeService();
  const client = service.client({ backoff: { maxReconnects: 2 } });
  const producer = await service.accepted(client.createProducer({ topic }));
  await (await service.next()).finish();
  for (let attempt = 0; attempt < 2; attempt++) {
    await service.clock.advance(2000);
    await (await service.next()).refuse(500);
  }
  expect(producer.state).toBe("failed");
});

it("backs off exponentially, up to 2 s while the service is unreachable", async () => {
  const service = new FakeService();
  await service.accepted(service.client().createProducer({ topic }));
  const waits: number[] = [];
  for (let attempt = 0; attempt < 7; attempt++) {
    const count = service.sessions.length;
    await (await service.next()).finish({ kind: "failed", error: new Error("ECONNREFUSED") });
    let waitedMs = 0;
    for (; service.sessions.length === count; waitedMs += 100) await service.clock.advance(100);
    waits.push(waitedMs);
  }
  expect(waits).toEqual([100, 200, 400, 800, 1600, 2000, 2000]);
});

it("reconnects when pings go unanswered", async () => {
  const service = new FakeService();
  const producer = await service.accepted(service.client({ keepAliveIntervalMs: 1000 }).createProducer({ topic }));
  const session = await service.next();
  for (let turn = 1; turn <= 3; turn++) {
    await service.clock.advance(1000);
    expect(session.pings).toBe(2 * turn);
    session.pong();
  }
  await service.clock.advance(2000);
  expect(session.end).toBe("dropped by the client");
  expect(producer.state).toBe("reconnecting");
});

it("sends heartbeats in a browser and reconnects when they go unanswered", async () => {
  const service = new FakeService(true);
  const client = service.client({ keepAliveIntervalMs: 1000 });
  const producer = await service.accepted(client.createProducer({ topic }));
  const publishing = await service.next();
  const consumer = await service.accepted(client.subscribe({ topic, subscription: "s" }));
  const consuming = await service.next();
  await service.clock.advance(500);
  expect(publishing.received).toEqual([{ context: "heartbeat" }]);
  expect(consuming.received).toEqual([{ type: "isEndOfTopic" }]);
  await publishing.deliver({ result: "send-error:7", errorMsg: "no payload", context: "heartbeat", errorCode: 0 });
  await service.clock.advance(1000);
  expect([producer.state, consumer.state]).toEqual(["ready", "reconnecting"]);
  expect(producer.statistics()).toMatchObject({ totalSendFailed: 0 });
});

it("times out when the upgrade gets no response", async () => {
  const service = new FakeService();
  const creating = service.client({ connectionTimeoutMs: 500, operationTimeoutMs: 800 }).createProducer({ topic });
  const refused = expect(creating).rejects.toMatchObject({ code: "TIMEOUT" });
  const first = await service.next();
  await service.clock.advance(800);
  await refused;
  expect(first.end).toBe("dropped by the client");
  expect(service.sessions).toHaveLength(2);
  expect(service.clock.pendingTimers).toBe(0);
});

it("reconnects after a malformed frame", async () => {
  const service = new FakeService();
  const consumer = await service.accepted(service.client().subscribe({ topic, subscription: "s" }));
  for (const frame of ["{", "[]", "{}", '{"messageId":5}', '{"messageId":"CAA=","payload":7}']) {
    await (await service.next()).deliver(frame);
    expect([frame, consumer.state]).toEqual([frame, "reconnecting"]);
    await service.clock.advance(60_000);
    await (await service.next()).accept();
  }
});

it("ignores events from a previous session", async () => {
  const service = new FakeService();
  const consumer = await service.accepted(service.client().subscribe({ topic, subscription: "s" }));
  const [previous] = service.sessions;
  await service.reconnect();
  await previous?.deliver({ messageId: "CAoQAjAA", payload: "", publishTime: "2026-01-01T00:00:00Z" });
  await previous?.finish();
  expect([consumer.state, consumer.statistics().msgNumInReceiverQueue]).toEqual(["ready", 0]);
});

it("can be aborted before and while connecting", async () => {
  const service = new FakeService();
  const client = service.client();
  const reason = new Error("changed my mind");
  await expect(client.createProducer({ topic }, { signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
  expect(service.sessions).toHaveLength(0);
  const abort = new AbortController();
  const creating = client.createReader({ topic }, abort);
  const refused = expect(creating).rejects.toBe(reason);
  const session = await service.next();
  abort.abort(reason);
  await refused;
  expect(session.end).toBe("dropped by the client");
  expect(service.clock.pendingTimers).toBe(0);
});

it("fails on a token error at first connect but retries on reconnect", async () => {
  const service = new FakeService();
  let hasToken = false;
  const token = (): string => {
    if (!hasToken) throw new Error("no token today");
    return "t";
  };
  const client = service.client({ token });
  await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "AUTHENTICATION" });
  hasToken = true;
  const producer = await service.accepted(client.createProducer({ topic }));
  hasToken = false;
  await (await service.next()).finish();
  await service.clock.advance(5000);
  expect(producer.state).toBe("reconnecting");
  hasToken = true;
  await service.clock.advance(10_000);
  await (await service.next()).accept();
  expect(producer.state).toBe("ready");
});

it("closes in every state and leaves no timer", async () => {
  const service = new FakeService();
  const client = service.client();
  const consumer = await service.accepted(client.subscribe({ topic, subscription: "s" }));
  const reader = await service.accepted(client.createReader({ topic }));
  await (await service.next()).finish();
  const opening = client.createProducer({ topic });
  const refused = expect(opening).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  await service.next();
  expect([consumer.state, reader.state]).toEqual(["ready", "reconnecting"]);
  await client.close();
  await refused;
  expect([consumer.state, reader.state, service.clock.pendingTimers]).toEqual(["closed", "closed", 0]);
  await expect(client.createProducer({ topic })).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  await client.close();
});

it("terminates the socket when the close handshake times out", async () => {
  const service = new FakeService();
  const reader = await service.accepted(service.client().createReader({ topic }));
  const session = await service.next();
  session.close = () => {};
  const closed = reader.close();
  expect(reader.state).toBe("closing");
  await service.clock.advance(5000);
  await closed;
  expect([reader.state, session.end, service.clock.pendingTimers]).toEqual(["closed", "dropped by the client", 0]);
  await flushPromises();
});
