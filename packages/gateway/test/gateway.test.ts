import { once } from "node:events";
import { IncomingMessage } from "node:http";
import { Socket } from "node:net";
import { TopicTerminatedError, UnknownServerError } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { WebSocket } from "ws";
import { FakeClient } from "./fake-client.ts";
import { allClosed, ended, nextJson, PATHS, serveGateway, WAIT_OPTIONS } from "./served-gateway.ts";

const publish = JSON.stringify({ payload: "aGk=", context: 1 });

it("delays the upgrade until the producer is ready, and cancels if the client disconnects", async () => {
  const served = await serveGateway();
  let isRequested = false;
  let isCancelled = false;
  served.fake.ready = (signal) =>
    new Promise((_, reject) => {
      isRequested = true;
      signal.addEventListener("abort", () => {
        isCancelled = true;
        reject(signal.reason);
      });
    });
  const opened = vi.fn();
  const webSocket = new WebSocket(`ws://127.0.0.1:${served.port}${PATHS.producer}`).on("error", () => {});
  webSocket.on("open", opened);
  await vi.waitUntil(() => isRequested, WAIT_OPTIONS);
  webSocket.terminate();
  await vi.waitUntil(() => isCancelled, WAIT_OPTIONS);
  expect(opened).not.toHaveBeenCalled();
});

it("rejects sessions beyond maxSessions", async () => {
  const served = await serveGateway({ maxSessions: 1 });
  const first = await served.connect(PATHS.producer);
  await expect(served.connect(PATHS.consumer)).rejects.toMatchObject({ status: 503 });
  first.close();
  await allClosed(served);
  await served.connect(PATHS.consumer);
});

it("opens many sessions concurrently without a listener warning", async () => {
  const warned = vi.fn();
  process.on("warning", warned);
  const served = await serveGateway();
  let waiting = 0;
  served.fake.ready = async () => {
    waiting += 1;
    await vi.waitUntil(() => waiting === 30, WAIT_OPTIONS);
  };
  await Promise.all(Array.from({ length: 30 }, () => served.connect(PATHS.producer)));
  process.off("warning", warned);
  expect(warned).not.toHaveBeenCalled();
});

it("calls authorize before opening anything, even for invalid paths", async () => {
  const asked: (string | undefined)[] = [];
  const served = await serveGateway({
    authorize: ({ endpoint, credentials }) => {
      asked.push(endpoint?.kind);
      return credentials.authorization === "Bearer let-me-in" ? undefined : { status: 401, reason: "who is there?" };
    },
  });
  await expect(served.connect(PATHS.reader)).rejects.toMatchObject({ status: 401 });
  await expect(served.connect("/ws/v2/nothing")).rejects.toMatchObject({ status: 401 });
  await served.connect(`${PATHS.reader}?token=let-me-in`);
  expect(asked).toEqual(["reader", undefined, "reader"]);
  expect(served.fake.open).toBe(1);
});

it("echoes the context when a publish fails", async () => {
  const { connect, fake } = await serveGateway();
  const webSocket = await connect(PATHS.producer);
  fake.onSend = async () => {
    throw new UnknownServerError("disk full");
  };
  webSocket.send(publish);
  expect(await nextJson(webSocket)).toMatchObject({
    result: "send-error:8",
    errorMsg: "org.apache.pulsar.client.api.PulsarClientException: disk full",
    context: "1",
  });
});

it("closes the session when its producer fails, unless the topic was terminated", async () => {
  const { connect, fake } = await serveGateway();
  const webSocket = await connect(PATHS.producer);
  fake.changeState({ state: "failed", error: new TopicTerminatedError("over") });
  webSocket.send(publish);
  expect(await nextJson(webSocket)).toMatchObject({ result: "ok" });
  fake.changeState({ state: "failed", error: new UnknownServerError("gone") });
  expect(await ended(webSocket)).toMatchObject({ code: 1011, reason: expect.stringContaining("gone") });
});

it("closes sessions when the broker rejects their credentials, even with pending messages", async () => {
  const fake = new FakeClient();
  let refuse = (): void => {};
  const served = await serveGateway({
    client: (_, { onRefused }) => {
      refuse = onRefused;
      return fake.client;
    },
  });
  fake.onSend = () => new Promise(() => {});
  const [producer, consumer] = [await served.connect(PATHS.producer), await served.connect(PATHS.consumer)];
  producer.send(publish);
  await vi.waitUntil(() => fake.sent.length === 1, WAIT_OPTIONS);
  const ends = [ended(producer), ended(consumer)];
  refuse();
  expect((await Promise.all(ends)).map(({ code }) => code)).toEqual([1008, 1008]);
  await vi.waitUntil(() => fake.open === 0 && served.gateway.sessions === 0, WAIT_OPTIONS);
});

it("closes a session whose credentials were rejected during the upgrade", async () => {
  const fake = new FakeClient();
  const served = await serveGateway({
    client: (_, { onRefused }) => {
      fake.ready = async () => onRefused();
      return fake.client;
    },
  });
  const socket = new WebSocket(`ws://127.0.0.1:${served.port}${PATHS.consumer}`);
  expect(await ended(socket)).toMatchObject({ code: 1008 });
  await vi.waitUntil(() => fake.open === 0 && served.gateway.sessions === 0, WAIT_OPTIONS);
});

it("does not call authorize for an already closed socket", async () => {
  const authorize = vi.fn();
  const { gateway } = await serveGateway({ authorize });
  const socket = new Socket().destroy();
  await once(socket, "close");
  const headers = { upgrade: "websocket", "sec-websocket-version": "13", "sec-websocket-key": `${"A".repeat(22)}==` };
  const request = Object.assign(new IncomingMessage(socket), { method: "GET", url: PATHS.consumer, headers });
  gateway.handleUpgrade(request, socket, Buffer.alloc(0));
  await gateway.close();
  expect(authorize).not.toHaveBeenCalled();
});

it("sends pending replies before closing sessions", async () => {
  const served = await serveGateway();
  const webSocket = await served.connect(PATHS.producer);
  let store = (): void => {};
  const stored = new Promise<void>((resolve) => {
    store = resolve;
  });
  const { onSend } = served.fake;
  served.fake.onSend = () => stored.then(onSend);
  webSocket.send(publish);
  await vi.waitUntil(() => served.fake.sent.length === 1, WAIT_OPTIONS);
  const seen: unknown[] = [];
  webSocket.on("message", () => seen.push("reply"));
  const end = ended(webSocket);
  const closing = served.gateway.close({ timeoutMs: 30_000 });
  await expect(served.connect(PATHS.producer)).rejects.toMatchObject({ status: 503 });
  store();
  seen.push((await end).code);
  await closing;
  expect(seen).toEqual(["reply", 1001]);
  expect(served.fake.open).toBe(0);
});

it("closes even if authorize never settles", async () => {
  const authorize = vi.fn(() => new Promise<undefined>(() => {}));
  const served = await serveGateway({ authorize });
  const refused = expect(served.connect(PATHS.consumer)).rejects.toMatchObject({ status: 503 });
  await vi.waitUntil(() => authorize.mock.calls.length === 1, WAIT_OPTIONS);
  await served.gateway.close({ timeoutMs: 100 });
  await refused;
});

it("closes without waiting for the client factory, and closes the late client", async () => {
  const late = new FakeClient();
  const close = vi.spyOn(late.client, "close");
  let resolveClient = (): void => {};
  const client = vi.fn(
    () =>
      new Promise<FakeClient["client"]>((resolve) => {
        resolveClient = () => resolve(late.client);
      }),
  );
  const served = await serveGateway({ client });
  const refused = expect(served.connect(PATHS.consumer)).rejects.toMatchObject({ status: 503 });
  await vi.waitUntil(() => client.mock.calls.length === 1, WAIT_OPTIONS);
  await served.gateway.close({ timeoutMs: 100 });
  await refused;
  resolveClient();
  await vi.waitUntil(() => close.mock.calls.length === 1, WAIT_OPTIONS);
  expect(late.open).toBe(0);
});

it("answers plain requests with 405 on an endpoint and 404 elsewhere", async () => {
  const { port } = await serveGateway();
  expect((await fetch(`http://127.0.0.1:${port}${PATHS.producer}`)).status).toBe(405);
  expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(404);
});

it.each(["topics=topic://a/b/c", "topics=t&maxRedeliverCount=1&deadLetterTopic=topic://a/b/c"])(
  "rejects a scalable topic in %s",
  async (query) => {
    const { connect } = await serveGateway();
    await expect(connect(`/ws/v3/consumer/s?${query}`)).rejects.toMatchObject({ status: 400 });
  },
);
