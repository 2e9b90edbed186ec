import { PulsarAdmin } from "@pulsewire/admin";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient } from "@pulsewire/client";
import { javaStringHash } from "@pulsewire/protocol";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { createPulsar, type ExpressPulsarOptions, type PublishOptions } from "../../src/index.ts";
import { printedLines, SOON } from "../operator.ts";
import { addCleanup, post, read, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
/** The key of each of two partitions. */
const [LOST = "", ALIVE = ""] = ["a", "b"].sort((a, b) => (javaStringHash(a) % 2) - (javaStringHash(b) % 2));

async function serveOrders(
  options: Partial<ExpressPulsarOptions> = {},
  route: Partial<PublishOptions> = {},
  count = 2,
) {
  const topic = String(route.topic ?? broker.topic());
  await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  if (count > 0) await admin.topics.createPartitionedTopic(topic, count);
  const first = count > 0 ? `${topic}-partition-0` : topic;
  const { lines, logger } = printedLines();
  const pulsar = createPulsar({ ...(!options.client && { serviceUrl: broker.serviceUrl }), logger, ...options });
  addCleanup(() => pulsar.close({ timeoutMs: 100 }));
  const app = express().get("/readyz", pulsar.readiness({ checkRoutes: true }));
  const arrived: unknown[] = [];
  const key = ({ body }: express.Request): string | undefined => {
    arrived.push(body);
    return body.key;
  };
  const { url } = await serve(app.post("/", express.json(), pulsar.publish({ topic, key, ...route })));
  const probe = async (): Promise<number> => (await fetch(`${url}/readyz`)).status;
  const whenReady = () => vi.waitFor(async () => expect(await probe()).toBe(200), SOON);
  const lose = async () => {
    await whenReady();
    const fault = broker.faults.refuseLookups({ topic: first, times: Number.POSITIVE_INFINITY });
    addCleanup(() => fault.remove());
    await broker.faults.unload(first);
    await fault.hit();
    return fault;
  };
  const send = async (body: object): Promise<number> => (await post(url, body)).status;
  /** Resolves once the route has taken the request. */
  const start = async (body: object) => {
    const count = arrived.length;
    const status = send(body);
    await vi.waitFor(() => expect(arrived.length).toBe(count + 1), SOON);
    return { status };
  };
  const stored = async (): Promise<unknown[]> =>
    (await broker.topics.get(first).messages()).map(
      ({ payload }) => JSON.parse(Buffer.from(payload ?? []).toString()).n,
    );
  return { pulsar, url, first, lines, probe, whenReady, lose, send, start, stored };
}

it.each([0, 2])("waits for a move of over 900 ms, in order, and stays ready (%i partitions)", async (partitions) => {
  const { lose, start, probe, stored } = await serveOrders({}, {}, partitions);
  const fault = await lose();
  const requests = [await start({ key: LOST, n: 1 })];
  await new Promise((resolve) => setTimeout(resolve, 1100));
  requests.push(await start({ key: LOST, n: 2 }), await start({ key: LOST, n: 3 }));
  expect(await probe()).toBe(200);
  fault.remove();
  expect(await Promise.all(requests.map(({ status }) => status))).toEqual([202, 202, 202]);
  expect(await stored()).toEqual([1, 2, 3]);
});

it.each([
  ["attachTimeoutMs", { attachTimeoutMs: 300 }, {}],
  ["the route's timeoutMs", {}, { timeoutMs: 300 }],
  ["producer.sendTimeoutMs", { producer: { sendTimeoutMs: 300 } }, {}],
])("fails only a lost partition's keys after %s, and never stores those", async (_, options, route) => {
  const { lose, send, probe, stored, lines, url, first } = await serveOrders(options, route);
  const fault = await lose();
  const { status, body } = await read(await post(url, { key: LOST, n: 1 }));
  expect([status, body]).toEqual([503, expect.not.objectContaining({ mayHaveBeenStored: true })]);
  expect(lines).toContainEqual(expect.stringMatching(`PULSEWIRE_REQUEST_FAILED .*${first} has had no broker`));
  // On a busy machine, the short timeout may also expire for a message that was sent.
  for (const key of [ALIVE, undefined, undefined, undefined]) expect([202, 504]).toContain(await send({ key }));
  expect(await probe()).toBe(200);
  fault.remove();
  await vi.waitFor(async () => expect(await send({ key: LOST, n: 2 })).toBe(202), SOON);
  expect(await stored()).not.toContain(1);
});

it("waits no longer than the user's connectTimeoutMs", async () => {
  const { lose, send } = await serveOrders({ connectTimeoutMs: 400, attachTimeoutMs: 600_000 });
  await lose();
  expect([await send({ key: LOST }), await send({ key: ALIVE })]).toEqual([503, 202]);
});

it("lets no request wait for a partition that has already been away for attachTimeoutMs", async () => {
  const { lose, send } = await serveOrders({ attachTimeoutMs: 300, producer: { maxPendingMessages: 1 } });
  await lose();
  expect(await send({ key: LOST })).toBe(503);
  // If the first one waited, the others would get a 429.
  expect(await Promise.all([1, 2, 3].map(() => send({ key: LOST })))).toEqual([503, 503, 503]);
});

it("waits beyond attachTimeoutMs for a longer timeout that the user set", async () => {
  const { lose, start } = await serveOrders({ attachTimeoutMs: 200, producer: { sendTimeoutMs: 600_000 } });
  const fault = await lose();
  const { status } = await start({ key: LOST });
  await new Promise((resolve) => setTimeout(resolve, 400));
  fault.remove();
  expect(await status).toBe(202);
});

it("stops waiting if the broker refuses the reconnect", async () => {
  const { whenReady, send, first } = await serveOrders({ attachTimeoutMs: 600_000 });
  await whenReady();
  using refusing = broker.faults.refuseLookups({
    topic: first,
    error: "AuthorizationError",
    times: Number.POSITIVE_INFINITY,
  });
  await broker.faults.unload(first);
  await refusing.hit();
  expect(await send({ key: LOST })).toBe(503);
});

it("keeps a key's order while its producer waits, although another topic needs its place", async () => {
  const { pulsar, lose, start, stored } = await serveOrders({ maxTopics: 1 });
  const fault = await lose();
  const { status } = await start({ key: LOST, n: 1 });
  const { url } = await serve(express().post("/", express.json(), pulsar.publish({ topic: broker.topic() })));
  expect(await read(await post(url, {}))).toMatchObject({ status: 503, body: { code: "TOO_MANY_REQUESTS" } });
  fault.remove();
  expect([await status, await stored()]).toEqual([202, [1]]);
});

it("waits for a move with a client that is already connected", async () => {
  const topic = broker.topic();
  using refusing = broker.faults
    .incoming("PRODUCER", { topic, times: Number.POSITIVE_INFINITY })
    .refuse("ServiceNotReady");
  await using client = new PulsarClient({
    serviceUrl: broker.serviceUrl,
  });
  await client.checkHealth();
  const { start } = await serveOrders({ client, connectTimeoutMs: 400 }, { topic }, 0);
  const { status } = await start({});
  await new Promise((resolve) => setTimeout(resolve, 500));
  refusing.remove();
  expect(await status).toBe(202);
});

it("closes without waiting for the check of a route whose topic is lost", async () => {
  const topic = broker.topic();
  using refusing = broker.faults.refuseLookups({ topic, times: Number.POSITIVE_INFINITY });
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl, operationTimeoutMs: 600_000 });
  const { pulsar, lines } = await serveOrders(
    { client, connectTimeoutMs: 600_000, attachTimeoutMs: 600_000 },
    { topic },
    0,
  );
  await refusing.hit();
  await pulsar.close({ timeoutMs: 600_000 });
  expect(lines).toEqual([]);
});

it("stops waiting once the whole cluster is unreachable", async () => {
  const { lose, start, send, probe } = await serveOrders({ attachTimeoutMs: 600_000 });
  await lose();
  const { status } = await start({ key: LOST });
  using _ = broker.faults.stall();
  broker.faults.dropConnections();
  expect([await status, await send({ key: ALIVE }), await probe()]).toEqual([503, 503, 503]);
});

it.each([
  ["maxPendingMessages", { producer: { maxPendingMessages: 1 } }],
  ["half of maxPendingRequestBytes", { maxPendingRequestBytes: 48 * 1024 }],
])("lets no more than %s wait, which leaves room for the other keys", async (_, options) => {
  const { lose, start, send } = await serveOrders(options);
  const fault = await lose();
  const { status } = await start({ key: LOST });
  expect([await send({ key: LOST }), await send({ key: ALIVE })]).toEqual([429, 202]);
  fault.remove();
  expect(await status).toBe(202);
});

it("starts while a partition is lost, and uses it once it is back", async () => {
  const topic = broker.topic();
  using refusing = broker.faults.refuseLookups({ topic: `${topic}-partition-0`, times: Number.POSITIVE_INFINITY });
  const { whenReady, send, start, stored } = await serveOrders({}, { topic });
  await whenReady();
  const { status } = await start({ key: LOST, n: 1 });
  expect([await send({ key: ALIVE }), await send({})]).toEqual([202, 202]);
  refusing.remove();
  expect(await status).toBe(202);
  expect(await stored()).toEqual([1]);
});

it("sends what a route has accepted for a moving partition before it closes", async () => {
  const { pulsar, lose, send, stored } = await serveOrders({}, { wait: "none" });
  const fault = await lose();
  expect(await send({ key: LOST, n: 1 })).toBe(202);
  const closing = pulsar.close();
  await fault.hit(fault.hits + 1);
  fault.remove();
  await closing;
  expect(await stored()).toEqual([1]);
});

it("prints that it lost a message that it had accepted", async () => {
  const { lose, send, lines } = await serveOrders({ attachTimeoutMs: 300 }, { wait: "none" });
  await lose();
  expect(await send({ key: LOST })).toBe(202);
  await vi.waitFor(() => expect(lines.join()).toMatch("lost a message that it had accepted"), SOON);
});
