import { once } from "node:events";
import { MessageId } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import type { SessionHandler } from "../src/handlers/session-handler.ts";
import { limitAge } from "../src/peer/max-age.ts";
import type { Peer } from "../src/peer/peer.ts";
import { allClosed, ended, nextJson, PATHS, serveGateway, WAIT_OPTIONS } from "./served-gateway.ts";

it("spreads the ends of sessions, and closes a consumer that never acknowledges within the age", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const start = Date.now();
  const ages: number[] = [];
  const peer = { end: () => void ages.push(Date.now() - start) } as Partial<Peer> as Peer;
  const handler = { kind: "consumer", stop: () => new Promise(() => {}) } as SessionHandler;
  for (const maxAgeMs of [1000, ...Array<number>(100).fill(600_000)]) limitAge(peer, handler, maxAgeMs);
  vi.advanceTimersByTime(600_000);
  expect([ages.length, ages[0]]).toEqual([101, 1000]);
  expect(ages[1]).toBeGreaterThanOrEqual(480_000);
  expect(new Set(ages).size).toBeGreaterThan(50);
});

it("publishes nothing after the age, and sends a pending reply before it closes", async () => {
  const { connect, fake } = await serveGateway({ maxSessionAgeMs: 1000 });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const [sending, receipt] = [new Deferred<void>(), new Deferred<MessageId>()];
  fake.onSend = () => {
    sending.resolve();
    return receipt.promise;
  };
  const webSocket = await connect(PATHS.producer);
  webSocket.send(JSON.stringify({ payload: "YQ==", context: "before" }));
  await sending.promise;
  vi.advanceTimersByTime(1000);
  webSocket.send(JSON.stringify({ payload: "Yg==", context: "after" }));
  webSocket.ping();
  await once(webSocket, "pong");
  const [reply, end] = [nextJson(webSocket), ended(webSocket)];
  receipt.resolve(new MessageId(1, 0));
  expect([await reply, await end]).toMatchObject([{ result: "ok", context: "before" }, { code: 4000 }]);
  expect(fake.sent).toHaveLength(1);
});

it("cuts off a client that ignores the close", async () => {
  const served = await serveGateway({ maxSessionAgeMs: 50 });
  (await served.connect(PATHS.consumer)).pause();
  await vi.waitUntil(() => served.gateway.sessions === 1, WAIT_OPTIONS);
  await allClosed(served);
  expect(served.fake.open).toBe(0);
});

it.each([401, 403])("reports status %i as a close code on request, without opening anything", async (status) => {
  const { fake, port } = await serveGateway({ authorize: () => ({ status, reason: `x${"é".repeat(100)}` }) });
  const webSocket = new WebSocket(`ws://127.0.0.1:${port}${PATHS.reader}?rejectWithCloseCode=true`);
  expect(await ended(webSocket)).toEqual({ code: 4000 + status, reason: `x${"é".repeat(59)}` });
  expect(fake.open).toBe(0);
});

it("delivers the rest of a batch after the age, but no further batch", async () => {
  const { connect, fake } = await serveGateway({ maxSessionAgeMs: 1000 });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const webSocket = await connect(`${PATHS.consumer}?receiverQueueSize=1`);
  for (const entryId of [0n, 1n]) {
    for (const batchIndex of [0, 1, 2]) {
      fake.queue.push(Buffer.of(), { messageId: MessageId.of({ ledgerId: 1n, entryId, batchIndex, batchSize: 3 }) });
    }
  }
  webSocket.once("message", () => vi.advanceTimersByTime(900));
  webSocket.on("message", (data: Buffer) => webSocket.send(data.toString()));
  expect(await ended(webSocket)).toMatchObject({ code: 4000 });
  expect(fake.acknowledged).toHaveLength(3);
});
