import { once } from "node:events";
import { connect as connectSocket, type Socket } from "node:net";
import { MessageId } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { allClosed, ended, nextJson, PATHS, serveGateway, WAIT_OPTIONS } from "../served-gateway.ts";

const MIB = 1024 * 1024;

/** Sends an upgrade request on a raw socket that does not read until resumed. */
async function rawSession(port: number, path: string): Promise<Socket> {
  const socket = connectSocket(port, "127.0.0.1");
  await once(socket, "connect");
  socket.write(
    `GET ${path} HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n",
  );
  return socket;
}

it("closes with 1009 on an oversized message without publishing it", async () => {
  const served = await serveGateway();
  const webSocket = await served.connect(PATHS.producer);
  webSocket.send("x".repeat(10 * MIB));
  expect(await ended(webSocket)).toMatchObject({ code: 1009 });
  await allClosed(served);
  expect(served.fake.sent).toEqual([]);
});

it("applies the size limit after decompression", async () => {
  const served = await serveGateway();
  const webSocket = await served.connect(PATHS.producer, { perMessageDeflate: true });
  expect(webSocket.extensions).toBe("permessage-deflate");
  webSocket.send(Buffer.alloc(50 * MIB, "A").toString());
  expect(await ended(webSocket)).toMatchObject({ code: 1009 });
  await allClosed(served);
});

it.each(["nonsense", "[]", '{"messageId":{}}', '{"type":"permit"}', '{"messageId":"AAAA"}'])(
  "closes with 1007 and a reason when a consumer sends %s",
  async (text) => {
    const served = await serveGateway();
    const webSocket = await served.connect(PATHS.consumer);
    webSocket.send(text);
    expect(await ended(webSocket)).toMatchObject({ code: 1007, reason: expect.stringMatching(/./) });
    await allClosed(served);
  },
);

it("ignores acknowledgements that claim an implausible batch size", async () => {
  const { connect, fake } = await serveGateway();
  const webSocket = await connect(PATHS.consumer);
  const idOf = (batchSize: number): string =>
    MessageId.of({ ledgerId: 1n, entryId: 1n, batchIndex: 0, batchSize }).toBase64();
  for (const batchSize of [2 ** 24, 20_000, 1000]) webSocket.send(JSON.stringify({ messageId: idOf(batchSize) }));
  await vi.waitUntil(() => fake.acknowledged.includes(idOf(1000)), WAIT_OPTIONS);
  fake.queue.push(Buffer.from("x"), { messageId: MessageId.fromBase64(idOf(20_000)) });
  await nextJson(webSocket);
  webSocket.send(JSON.stringify({ messageId: idOf(20_000) }));
  await vi.waitUntil(() => fake.acknowledged.length > 1, WAIT_OPTIONS);
  expect(fake.acknowledged).toEqual([idOf(1000), idOf(20_000)]);
});

it("closes a session whose negative acknowledgements far exceed its deliveries", async () => {
  const served = await serveGateway();
  const webSocket = await served.connect(PATHS.consumer, { perMessageDeflate: false });
  const end = ended(webSocket);
  for (let entry = 0; entry <= 10_000; entry++) {
    const messageId = new MessageId(1, entry).toBase64();
    webSocket.send(JSON.stringify({ type: "negativeAcknowledge", messageId }));
  }
  expect(await end).toMatchObject({ code: 1011, reason: expect.stringContaining("negative") });
  await allClosed(served);
});

it("replies to invalid publishes and keeps the session open", async () => {
  const { connect } = await serveGateway();
  const webSocket = await connect(PATHS.producer);
  webSocket.send("{'payload':");
  expect(await nextJson(webSocket)).toMatchObject({ result: "send-error:3" });
  webSocket.send('{"payload":"*"}');
  expect(await nextJson(webSocket)).toMatchObject({ result: "send-error:7" });
  webSocket.send('{"payload":"aGk="}');
  expect(await nextJson(webSocket)).toMatchObject({ result: "ok" });
});

it("limits buffering for a consumer that does not read, and closes it on disconnect", async () => {
  const served = await serveGateway();
  const socket = await rawSession(served.port, PATHS.consumer);
  await vi.waitUntil(() => served.gateway.sessions === 1, WAIT_OPTIONS);
  const payload = Buffer.alloc(MIB);
  for (let index = 0; index < 200; index++) served.fake.queue.push(payload);
  // Wait for the OS socket buffers to fill.
  let before = -1;
  await vi.waitUntil(
    () => {
      const { received } = served.fake.queue;
      const isQuiet = received === before;
      before = received;
      return isQuiet && received > 0;
    },
    { timeout: 30_000, interval: 300 },
  );
  expect(served.fake.queue.received).toBeLessThan(50);
  socket.destroy();
  await allClosed(served);
});

it("stops reading from a producer that does not read its replies", async () => {
  const served = await serveGateway({ maxBufferedBytes: MIB });
  const webSocket = await served.connect(PATHS.producer, { perMessageDeflate: false });
  webSocket.pause();
  const text = JSON.stringify({ payload: "", context: "c".repeat(MIB / 2) });
  for (let index = 0; index < 100; index++) webSocket.send(text);
  let before = -1;
  await vi.waitUntil(
    () => {
      const isQuiet = served.fake.sent.length === before;
      before = served.fake.sent.length;
      return isQuiet && before > 0;
    },
    { timeout: 30_000, interval: 300 },
  );
  expect(served.fake.sent.length).toBeLessThan(100);
  webSocket.resume();
  await vi.waitUntil(() => served.fake.sent.length === 100, WAIT_OPTIONS);
});

it("stops reading from a producer with too many pending bytes", async () => {
  const served = await serveGateway({ maxBufferedBytes: 2 * MIB });
  const webSocket = await served.connect(PATHS.producer);
  let store = (): void => {};
  const stored = new Promise<void>((resolve) => {
    store = resolve;
  });
  const { onSend } = served.fake;
  served.fake.onSend = () => stored.then(onSend);
  const text = JSON.stringify({ payload: "A".repeat(MIB / 2) });
  for (let index = 0; index < 40; index++) webSocket.send(text);
  // Two messages exceed the limit.
  await vi.waitUntil(() => served.fake.sent.length >= 2, WAIT_OPTIONS);
  expect(served.fake.sent.length).toBe(2);
  store();
  await vi.waitUntil(() => served.fake.sent.length === 40, WAIT_OPTIONS);
});

it("closes an idle session with 1001 and drops a client that ignores the close frame", async () => {
  const served = await serveGateway({ sessionIdleTimeoutMs: 200 });
  const webSocket = await served.connect(PATHS.consumer);
  expect(await ended(webSocket)).toMatchObject({ code: 1001, reason: expect.stringContaining("Idle timeout expired") });
  const silent = await rawSession(served.port, PATHS.consumer);
  silent.resume();
  await once(silent, "close");
  await allClosed(served);
});

it("drops a client that does not answer pings", async () => {
  const served = await serveGateway({ pingIntervalMs: 100 });
  const alive = await served.connect(PATHS.consumer);
  const silent = await rawSession(served.port, PATHS.consumer);
  silent.resume();
  await once(silent, "close");
  expect(alive.readyState).toBe(alive.OPEN);
  await vi.waitUntil(() => served.fake.open === 1, WAIT_OPTIONS);
});

it("does not drop a client for missed pongs while reading is paused", async () => {
  const { fake, connect } = await serveGateway({ pingIntervalMs: 50, maxBufferedBytes: 10 });
  const webSocket = await connect(PATHS.producer);
  let store = (): void => {};
  const stored = new Promise<void>((resolve) => {
    store = resolve;
  });
  const { onSend } = fake;
  fake.onSend = () => stored.then(onSend);
  let pings = 0;
  webSocket.on("ping", () => {
    pings += 1;
  });
  webSocket.send('{"payload":"aGVsbG8="}');
  await vi.waitUntil(() => fake.sent.length === 1 && pings >= 5, WAIT_OPTIONS);
  const reply = nextJson(webSocket);
  store();
  expect(await reply).toMatchObject({ result: "ok" });
});

it("resumes reading from a consumer that catches up, even with a tiny buffer limit", async () => {
  const { fake, connect } = await serveGateway({ maxBufferedBytes: 1000 });
  const webSocket = await connect(PATHS.consumer);
  let received = 0;
  webSocket.on("message", () => {
    received += 1;
  });
  for (let index = 0; index < 20; index++) fake.queue.push(Buffer.alloc(1000));
  await vi.waitUntil(() => received === 20, WAIT_OPTIONS);
  webSocket.send('{"messageId":"CAEQADAA"}');
  await vi.waitUntil(() => fake.acknowledged.length === 1, WAIT_OPTIONS);
});

it("rejects an invalid handshake before opening a producer", async () => {
  const { port, fake } = await serveGateway();
  fake.ready = async () => expect.unreachable();
  for (const header of ["Sec-WebSocket-Version: 12", "Sec-WebSocket-Key: short"]) {
    const socket = connectSocket(port, "127.0.0.1");
    socket.write(
      `GET ${PATHS.producer} HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n${header}\r\n\r\n`,
    );
    const [answer] = (await once(socket, "data")) as [Buffer];
    expect(answer.toString()).toMatch(/^HTTP\/1\.1 400 /);
    socket.destroy();
  }
});
