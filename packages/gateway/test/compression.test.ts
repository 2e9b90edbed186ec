// @module-tag quick
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { constants, deflateRawSync } from "node:zlib";
import { MessageId } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { allClosed, ended, PATHS, serveGateway, socketOf, WAIT_OPTIONS } from "./served-gateway.ts";

const PUBLISH = '{"payload":"eA=="}';

/** Returns compressed frames of a publish of 50 kB, for one write. */
function publishes(count: number): Buffer {
  const data = deflateRawSync(PUBLISH.padEnd(50_000), { finishFlush: constants.Z_SYNC_FLUSH }).subarray(0, -4);
  const frame = Buffer.from([0xc1, 0x80 | data.length, 0, 0, 0, 0, ...data]);
  return Buffer.alloc(count * frame.length, frame);
}

/** Opens a producer session that has sent 5 MB and waits for the broker. */
async function pausedSession() {
  const served = await serveGateway({ maxTotalBufferedBytes: 500_000 });
  const receipt = new Deferred<MessageId>();
  served.fake.onSend = () => receipt.promise;
  const webSocket = await served.connect(PATHS.producer);
  socketOf(webSocket).write(publishes(100));
  await vi.waitUntil(() => served.fake.sent.length > 0, WAIT_OPTIONS);
  return { ...served, webSocket, confirm: () => receipt.resolve(new MessageId(1, 0)) };
}

it("publishes compressed, fragmented and plain messages unchanged and in order", async () => {
  const served = await serveGateway({ maxBufferedBytes: 10_000 });
  const webSocket = await served.connect(PATHS.producer);
  // Each message refers to the earlier ones.
  const source = randomBytes(20_000).toString("hex");
  const keys = Array.from({ length: 60 }, (_, index) => source.slice(-1 - (index % 20) ** 4));
  keys.forEach((key, index) => {
    const text = JSON.stringify({ payload: "", key });
    const [split, compress] = [index % 3 === 0 ? text.length >> 1 : 0, index % 7 !== 0];
    if (index % 5 === 0) webSocket.send(Buffer.from(text));
    if (split > 0) webSocket.send(text.slice(0, split), { fin: false, compress });
    webSocket.send(text.slice(split), { compress });
  });
  webSocket.close();
  await allClosed(served);
  expect(served.fake.sent.map(({ key }) => key)).toEqual(keys);
});

it("accepts messages that end with a final block", async () => {
  const { connect, fake } = await serveGateway();
  const data = [...deflateRawSync(PUBLISH), 0];
  const frame = [0xc1, 0x80 | data.length, 0, 0, 0, 0, ...data];
  socketOf(await connect(PATHS.producer)).write(Buffer.from([...frame, ...frame, ...publishes(1)]));
  await vi.waitFor(() => expect(fake.sent).toHaveLength(3), WAIT_OPTIONS);
});

it("slows a compressing producer instead of evicting it while the broker is slow", async () => {
  const { connect, fake, confirm, webSocket } = await pausedSession();
  // Gives the gateway time to inflate everything.
  const other = await connect(PATHS.reader);
  for (let index = 0; index < 50; index++) {
    other.send('{"type":"isEndOfTopic"}');
    await once(other, "message");
  }
  expect(webSocket.readyState).toBe(webSocket.OPEN);
  confirm();
  await vi.waitUntil(() => fake.sent.length === 100, WAIT_OPTIONS);
});

it("stops publishing a compressed flood after its connection is reset", async () => {
  const served = await serveGateway({ maxBufferedBytes: 1000 });
  const socket = socketOf(await served.connect(PATHS.producer));
  socket.once("data", () => socket.resetAndDestroy()).write(publishes(500));
  await allClosed(served);
  expect(served.fake.sent.length).toBeLessThan(100);
});

it("shuts down while compressed frames wait", async () => {
  const served = await pausedSession();
  const closing = served.gateway.close({ timeoutMs: 1 });
  await allClosed(served);
  served.confirm();
  await closing;
});

it("closes with 1007 after a damaged compressed frame, and publishes nothing behind it", async () => {
  const { connect, fake } = await serveGateway();
  const webSocket = await connect(PATHS.producer);
  socketOf(webSocket).write(Buffer.from([0xc1, 0x81, 0, 0, 0, 0, 0xff, ...publishes(1)]));
  expect(await ended(webSocket)).toMatchObject({ code: 1007 });
  expect(fake.sent).toEqual([]);
});

it.each([false, true])("counts each fragment of an unfinished message (compression: %s)", async (compress) => {
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const { connect } = await serveGateway({ maxTotalBufferedBytes: 100_000, logger });
  const webSocket = await connect(PATHS.producer);
  const frames = Buffer.alloc(7000, Buffer.from([0, 0x81, 0, 0, 0, 0, 0x20]));
  frames[0] = compress ? 0x41 : 0x01;
  socketOf(webSocket).write(frames);
  expect(await ended(webSocket)).toMatchObject({ code: 1013 });
});
