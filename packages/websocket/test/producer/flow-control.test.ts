import { flushPromises, silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import type { ProducerOptions } from "../../src/producer/producer-options.ts";
import { Schema } from "../../src/schema/schema.ts";
import { FakeService, type FakeSession } from "../util/fake-service.ts";

type Frame = Record<string, unknown>;

async function start(options: Partial<ProducerOptions<string>> = {}, isBrowser = false) {
  const service = new FakeService(isBrowser);
  // The age of the process must not count as the time to connect.
  await service.clock.advance(60_000);
  const logger = { ...silentLogger, debug: vi.fn(), warn: vi.fn() };
  const producer = await service.accepted(
    service
      .client({ logger })
      .createProducer({ topic: "orders", schema: Schema.string, maxTextFrameSizeBytes: 2_000_000, ...options }),
  );
  /** The default size fills a connection that has not been measured yet. */
  const send = (key: string, bytes = 800_000, signal?: AbortSignal): Promise<string> =>
    producer.send({ key, value: "x".repeat(bytes) }, { signal });
  return { service, session: await service.next(), producer, logger, send };
}

const reply = ({ payload, context }: Frame = {}): Frame =>
  payload === undefined
    ? { result: "send-error:7", errorMsg: "Empty payload", context }
    : { result: "ok", messageId: "CAoQAjAA", context };

const keys = (session: FakeSession): unknown[] => session.received.flatMap(({ key }) => key ?? []);

/** Replies to every frame, including those that the replies release. */
async function replyToAll(session: FakeSession, from = 0): Promise<void> {
  for (let index = from; index < session.received.length; index++)
    await session.deliver(reply(session.received[index]));
}

/** Makes the service reply as if through a link, and returns the longest that a frame has waited in it. */
function narrow(service: FakeService, session: FakeSession, kbits: number, roundTripMs: number) {
  const { clock } = service;
  const link = { longestQueueMs: 0 };
  let freeAt = 0;
  session.send = (text) => {
    const now = clock.monotonicNow();
    link.longestQueueMs = Math.max(link.longestQueueMs, freeAt - now);
    freeAt = Math.max(freeAt, now) + (8 * text.length) / kbits;
    clock.setTimeout(() => void session.deliver(reply(JSON.parse(text))), freeAt - now + roundTripMs);
  };
  return link;
}

it.each([
  { count: 50, bytes: 200_000, kbits: 1000, isBrowser: false, options: {} },
  { count: 50, bytes: 200_000, kbits: 1000, isBrowser: true, options: {} },
  { count: 300, bytes: 10_000, kbits: 256, isBrowser: false, options: { name: "p", initialSequenceId: -1 } },
])("confirms $count messages of $bytes bytes at $kbits kbit/s (browser: $isBrowser)", async (row) => {
  const { service, session, send } = await start(row.options, row.isBrowser);
  const { clock } = service;
  const link = narrow(service, session, row.kbits, 40);
  let confirmed = 0;
  const sendUntilConfirmed = (): void =>
    void send("k", row.bytes).then(() => {
      confirmed += 1;
    }, sendUntilConfirmed);
  for (let count = 0; count < row.count; count++) sendUntilConfirmed();
  await clock.advance(35_000);
  link.longestQueueMs = 0;
  // Base64 adds a third.
  const linkMs = (((row.count * row.bytes * 4) / 3) * 8) / row.kbits;
  for (let ms = 35_000; ms < 2 * linkMs; ms += 1000) if (confirmed < row.count) await clock.advance(1000);
  expect(confirmed).toBe(row.count);
  expect(link.longestQueueMs).toBeLessThan(12_000);
  const small = send("small", 10);
  await clock.advance(100);
  await small;
  expect(service.sessions).toHaveLength(1);
});

it("keeps up with a steady load after an abort, although a round trip takes a third of the send timeout", async () => {
  const service = new FakeService(false);
  const creating = service.client().createProducer({ topic: "orders", schema: Schema.string, sendTimeoutMs: 900 });
  const session = await service.next();
  await service.clock.advance(900);
  await session.accept();
  const producer = await creating;
  narrow(service, session, 1_000_000, 300);
  const abort = new AbortController();
  void producer.send({ value: "a" }, { signal: abort.signal });
  abort.abort();
  await service.clock.advance(300);
  const sendFor = async (seconds: number): Promise<number> => {
    const before = producer.statistics().totalSendFailed;
    for (let step = 0; step < 10 * seconds; step++) {
      void producer.send({ value: "x".repeat(100_000) });
      await service.clock.advance(100);
    }
    return producer.statistics().totalSendFailed - before;
  };
  await sendFor(2);
  expect(await sendFor(5)).toBe(0);
});

it.each([30_000, 0])(
  "writes more after a fast round trip, without waiting for a receipt (timeout: %i)",
  async (sendTimeoutMs) => {
    const { service, session, producer, send } = await start({ sendTimeoutMs, maxPendingBytes: 64_000_000 });
    for (let count = 0; count < 12; count++) void send(`${count}`);
    expect(producer.statistics()).toMatchObject({ pendingQueueSize: 12, waitingMessages: 0 });
    for (const written of [1, 10, 12]) {
      expect(keys(session)).toEqual(Array.from({ length: written }, (_, index) => `${index}`));
      await service.clock.advance(40);
      await session.deliver(reply(session.received.at(-1)));
    }
  },
);

it("keeps its limit after a slow reply that is not late, as when the event loop was blocked", async () => {
  const { service, session, send } = await start();
  void send("a", 10);
  await service.clock.advance(20_000);
  await replyToAll(session);
  for (const key of "bcd") void send(key, 200_000);
  expect(keys(session)).toEqual(["a", "b", "c", "d"]);
});

it("keeps a lowered limit after a reconnect", async () => {
  const { service, session, send } = await start();
  void send("a", 10);
  await service.clock.advance(30_000);
  await replyToAll(session);
  const next = await service.reconnect();
  for (const key of "bc") void send(key, 20_000);
  expect(keys(next)).toEqual(["b"]);
});

it("does not count a message as unread again if its receipt follows a later frame's reply", async () => {
  const { service, session, send } = await start();
  for (const key of "abc") void send(key, 400_000);
  await service.clock.advance(20_000);
  await session.deliver(reply(session.received[2]));
  await session.deliver(reply(session.received[0]));
  void send("d", 10);
  expect(keys(session)).toEqual(["a", "b", "c", "d"]);
});

it("never writes a held message that timed out or was aborted", async () => {
  const { service, session, producer, send } = await start();
  const abort = new AbortController();
  const failed = Promise.allSettled([send("a"), send("b"), send("c", 10, abort.signal)]);
  abort.abort();
  await service.clock.advance(30_000);
  await failed;
  const sending = send("d", 10);
  expect(keys(session)).toEqual(["a"]);
  await replyToAll(session);
  await sending;
  expect(keys(session)).toEqual(["a", "d"]);
  expect(producer.statistics()).toMatchObject({ totalMsgsSent: 1, totalSendFailed: 2, pendingQueueBytes: 0 });
});

it("writes a held message although the one before it was aborted and gets no receipt", async () => {
  const { session, send } = await start({ sendTimeoutMs: 0 });
  const abort = new AbortController();
  void send("a", 800_000, abort.signal);
  abort.abort();
  const sending = send("b");
  await replyToAll(session, 1);
  await sending;
});

it("flushes and closes only after the held messages", async () => {
  const { session, producer, send } = await start();
  for (const key of "abc") void send(key);
  const onEnd = vi.fn();
  const ends = [producer.flush().then(onEnd), producer.close().then(onEnd)];
  await flushPromises();
  expect(onEnd).not.toHaveBeenCalled();
  await replyToAll(session);
  await Promise.all(ends);
  expect([keys(session), producer.statistics().totalMsgsSent]).toEqual([["a", "b", "c"], 3]);
});

it("keeps encrypted messages in order while it holds them", async () => {
  const encrypt = async (payload: Uint8Array) => ({ payload, param: new Uint8Array(12) });
  const { session, send } = await start({ encryption: { encryptionKeys: async () => "e30=", encrypt } });
  const sends = [send("a"), send("b"), send("c", 10)];
  await flushPromises();
  expect(keys(session)).toEqual(["a"]);
  await replyToAll(session);
  await Promise.all(sends);
  expect(keys(session)).toEqual(["a", "b", "c"]);
});

it("gives a held message no sequence id, and does not count it as resent", async () => {
  const { service, producer, send } = await start({ name: "p", initialSequenceId: -1 });
  const abort = new AbortController();
  const sends = Promise.allSettled([send("a"), send("b", 10, abort.signal), send("c")]);
  abort.abort();
  const next = await service.reconnect();
  expect([next.parameters["initialSequenceId"], keys(next)]).toEqual(["-1", ["a"]]);
  await replyToAll(next);
  await sends;
  expect([keys(next), producer.statistics().totalMsgsResent]).toEqual([["a", "c"], 1]);
  expect((await service.reconnect()).parameters).toMatchObject({ initialSequenceId: "1" });
});

it("renumbers a resent message even while it is held", async () => {
  const { service, session, send } = await start({ name: "p", initialSequenceId: -1 });
  for (const key of "abc") void send(key);
  // Slow replies keep the limit low.
  await service.clock.advance(15_000);
  await session.deliver(reply(session.received[1]));
  await service.clock.advance(12_000);
  await session.deliver({ result: "send-error:8", errorMsg: "no", context: session.received[2]?.["context"] });
  // The gap makes this session resend "a" with id 3, while "c" is held.
  const second = await service.reconnect();
  expect([second.parameters["initialSequenceId"], keys(second)]).toEqual(["2", ["a"]]);
  // "a" and "c" now have the ids 3 and 4, so they can keep them.
  await second.finish();
  await service.clock.advance(1000);
  expect(service.sessions.map(({ parameters }) => parameters["initialSequenceId"])).toEqual(["-1", "2", "2"]);
});

it("blames close code 1009 on a written message, not on a larger held one", async () => {
  const { service, session, send } = await start();
  const tooBig = expect(send("a")).rejects.toMatchObject({ code: "MESSAGE_TOO_BIG" });
  void send("b", 900_000);
  await session.finish({ kind: "closed", code: 1009, reason: "" });
  await tooBig;
  await service.clock.advance(100);
  const next = await service.next();
  await next.accept();
  expect(keys(next)).toEqual(["b"]);
});

it("logs a late receipt at debug level, and warns of one without a context", async () => {
  const { service, session, logger, send } = await start({ sendTimeoutMs: 1000 });
  void send("a", 10);
  await service.clock.advance(1000);
  await replyToAll(session);
  expect(logger.debug).toHaveBeenCalledWith("receipt for an unknown message", expect.anything());
  expect(logger.warn).not.toHaveBeenCalled();
  await session.deliver({ result: "send-error:3", errorMsg: "cannot parse" });
  expect(logger.warn).toHaveBeenCalledOnce();
});
