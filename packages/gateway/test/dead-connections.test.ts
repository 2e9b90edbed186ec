import { EventEmitter, on, once } from "node:events";
import { AuthenticationError } from "@pulsewire/client";
import { expect, it, onTestFinished, vi } from "vitest";
import type { WebSocket } from "ws";
import { watchPings } from "../src/peer/ping-watch.ts";
import { allClosed, ended, PATHS, serveGateway } from "./served-gateway.ts";

const LIVE = `${PATHS.consumer}?pulsewireSession=a`;

function fakeIntervals(): void {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
}

function isServed(webSocket: WebSocket): Promise<boolean> {
  webSocket.send('{"type":"isEndOfTopic"}');
  return new Promise((resolve) => {
    webSocket.on("message", (data: Buffer) => data.includes("endOfTopic") && resolve(true));
    webSocket.on("close", () => resolve(false));
  });
}

it.each([
  [LIVE, 44_999, true],
  [LIVE, 45_000, false],
  [`${LIVE}&pulsewireKeepAliveMs=1`, 44_999, true],
  [`${LIVE}&pulsewireKeepAliveMs=120000`, 179_999, true],
  [PATHS.consumer, 240_000, true],
])("%s, silent for %i ms, is still served: %s", async (path, silentMs, expected) => {
  fakeIntervals();
  const webSocket = await (await serveGateway()).connect(path, { autoPong: false });
  vi.advanceTimersByTime(silentMs);
  expect(await isServed(webSocket)).toBe(expected);
});

it("keeps a client that sends commands but answers no ping", async () => {
  fakeIntervals();
  const webSocket = await (await serveGateway({ pingIntervalMs: 20_000 })).connect(LIVE, { autoPong: false });
  for (let count = 0; count < 4; count++) {
    vi.advanceTimersByTime(20_000);
    expect(await isServed(webSocket)).toBe(true);
  }
});

it("counts pongs if the socket does not count its bytes, as on Bun", () => {
  fakeIntervals();
  const webSocket: EventEmitter = Object.assign(new EventEmitter(), { ping: () => {} });
  const onDead = vi.fn();
  watchPings({ webSocket, socket: { bytesRead: 0 }, incoming: { resumes: 0 }, onDead } as never, 1000, 1);
  for (let count = 0; count < 3; count++) {
    vi.advanceTimersByTime(1000);
    webSocket.emit("pong");
  }
  expect(onDead).not.toHaveBeenCalled();
  vi.advanceTimersByTime(2000);
  expect(onDead).toHaveBeenCalledOnce();
});

it("closes the previous session with an id before it opens the next", async () => {
  const served = await serveGateway();
  const openBefore: number[] = [];
  served.fake.ready = async () => openBefore.push(served.fake.open);
  const path = `${PATHS.producer}?pulsewireSession=`;
  const other = await served.connect(`${path}b`);
  await served.connect(`${path}a`);
  await served.connect(`${path}a`);
  const last = await served.connect(`${path}a`);
  expect(openBefore).toEqual([0, 1, 1, 1]);
  for (const webSocket of [other, last]) webSocket.close();
  await allClosed(served);
});

it("sends a page a heartbeat that it can see", async () => {
  fakeIntervals();
  const webSocket = await (await serveGateway()).connect(LIVE);
  vi.advanceTimersByTime(15_000);
  expect(String(await once(webSocket, "message").then(([data]) => data))).toBe("+");
});

it.each([
  [0, ""],
  [0, "a"],
  [500_000, ""],
])("sends a long message in parts: %i bytes, %j", async (size, shift) => {
  const { fake, connect } = await serveGateway();
  const webSocket = await connect(LIVE, { perMessageDeflate: false });
  const payload = Buffer.alloc(size, "++++", "base64");
  const key = shift + "😀".repeat(70_000);
  fake.queue.push(payload, { key });
  const parts: string[] = [];
  for await (const [data] of on(webSocket, "message")) {
    parts.push(String(data));
    if (!String(data).startsWith("+")) break;
  }
  expect(parts.map((part) => part[0]).join("")).toMatch(/^\+{2,}=$/);
  expect(JSON.parse(parts.map((part) => part.slice(1)).join(""))).toMatchObject({
    key,
    payload: payload.toString("base64"),
  });
});

it("gives the reason of any 4xx status only to a client that expects it", async () => {
  const { connect } = await serveGateway({ authorize: () => ({ status: 409, reason: "in use" }) });
  expect(await ended(await connect(`${LIVE}&rejectWithCloseCode=true`))).toEqual({ code: 4409, reason: "in use" });
  await expect(connect(`${PATHS.consumer}?rejectWithCloseCode=true`)).rejects.toMatchObject({ status: 409 });
});

it("does not blame the caller when the broker rejects a shared client's credentials", async () => {
  const { fake, connect } = await serveGateway();
  fake.ready = () => Promise.reject(new AuthenticationError("expired"));
  await expect(connect(`${LIVE}&rejectWithCloseCode=true`)).rejects.toMatchObject({ status: 503 });
});
