import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { MessageId } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import { allClosed, ended, nextJson, PATHS, serveGateway, WAIT_OPTIONS } from "./served-gateway.ts";

const MIB = 1024 * 1024;
const PLAIN = { perMessageDeflate: false };
const PUBLISH = '{"payload":"eA=="}';

/** Returns an `onSend` that stays pending until the test ends. */
function withoutReceipts(): () => Promise<MessageId> {
  const receipt = new Deferred<MessageId>();
  onTestFinished(() => receipt.resolve(new MessageId(1, 0)));
  return () => receipt.promise;
}

it("counts each small publish at its size in memory, even within one socket read", async () => {
  const { connect, fake } = await serveGateway({ maxBufferedBytes: 20_000 });
  const receipt = new Deferred<MessageId>();
  fake.onSend = () => receipt.promise;
  const webSocket = await connect(PATHS.producer, PLAIN);
  for (let index = 0; index < 200; index++) webSocket.send(PUBLISH);
  await vi.waitUntil(() => fake.sent.length > 0, WAIT_OPTIONS);
  expect(fake.sent.length).toBeLessThan(25);
  receipt.resolve(new MessageId(1, 0));
  await vi.waitUntil(() => fake.sent.length === 200, WAIT_OPTIONS);
});

it("serves another session during a flood, and publishes all of the flood after its client has closed", async () => {
  const { connect, fake, gateway } = await serveGateway();
  const [flood, other] = [await connect(PATHS.producer, PLAIN), await connect(PATHS.producer, PLAIN)];
  for (let index = 0; index < 1000; index++) flood.send(PUBLISH);
  flood.close();
  other.send('{"payload":"","key":"other"}');
  await vi.waitUntil(() => gateway.sessions === 1, WAIT_OPTIONS);
  expect(fake.sent).toHaveLength(1001);
  expect(fake.sent.findIndex(({ key }) => key === "other")).toBeLessThan(500);
});

it.each([false, true])(
  "sends no reply between the fragments of a message (compression: %s)",
  async (perMessageDeflate) => {
    const { connect, fake } = await serveGateway({ maxBufferedBytes: 1000 });
    const webSocket = await connect(PATHS.consumer, { perMessageDeflate });
    const received: unknown[] = [];
    webSocket.on("message", (data: Buffer) => received.push(JSON.parse(data.toString())));
    const data = randomBytes(MIB);
    fake.queue.push(data, { key: '"payload":"' });
    webSocket.send('{"type":"isEndOfTopic"}');
    await vi.waitUntil(() => received.length === 2, WAIT_OPTIONS);
    expect(received).toMatchObject([{ payload: data.toString("base64"), key: '"payload":"' }, { endOfTopic: false }]);
  },
);

it.each([
  ["pending publishes", 200_000, true],
  ["unfinished messages", 400_000, false],
])("closes a session with 1013 when %s exceed maxTotalBufferedBytes", async (_, length, fin) => {
  const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
  const { connect, fake } = await serveGateway({ maxTotalBufferedBytes: MIB, logger });
  fake.onSend = withoutReceipts();
  const idle = await connect(PATHS.reader, PLAIN);
  const ends = [];
  for (let index = 0; index < 3; index++) {
    const webSocket = await connect(PATHS.producer, PLAIN);
    ends.push(ended(webSocket));
    webSocket.send(PUBLISH.padEnd(length), { fin });
  }
  expect(await Promise.race(ends)).toMatchObject({ code: 1013 });
  expect(logger.warn.mock.calls.filter(([text]) => text.startsWith("closing slow"))).toHaveLength(1);
  idle.ping();
  await once(idle, "pong");
});

it("returns the memory of sessions that end", async () => {
  const served = await serveGateway({ maxTotalBufferedBytes: 100_000 });
  for (let index = 0; index < 4; index++) (await served.connect(PATHS.producer)).terminate();
  await allClosed(served);
  served.fake.onSend = withoutReceipts();
  const webSocket = await served.connect(PATHS.producer, PLAIN);
  // These fit only into the share of a single session.
  for (let index = 0; index < 20; index++) webSocket.send(PUBLISH);
  webSocket.send("invalid");
  expect(await nextJson(webSocket)).toMatchObject({ result: "send-error:3" });
});
