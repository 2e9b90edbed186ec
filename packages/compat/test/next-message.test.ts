import type { Message, Reader } from "@pulsewire/client";
import { expect, it } from "vitest";
import { NextMessage } from "../src/next-message.ts";

/** A fake reader with `count` queued messages and a scripted `hasMessageAvailable`. */
function readerOf(count: number, answer: (signal: AbortSignal | undefined) => Promise<boolean>): Reader<Uint8Array> {
  let queuedMessages = count;
  const reader: Partial<Reader<Uint8Array>> = {
    get queuedMessages() {
      return queuedMessages;
    },
    readNext: async () => {
      queuedMessages -= 1;
      return {} as Message<Uint8Array>;
    },
    hasMessageAvailable: (call) => answer(call?.signal),
  };
  return reader as Reader<Uint8Array>;
}

it("queries the broker only when the receiver queue is empty", async () => {
  let checks = 0;
  const next = new NextMessage(readerOf(3, async () => ++checks === 1));
  expect(next.hasNext).toBe(true);
  await next.read({});
  await next.read({});
  expect(checks).toBe(0);
  await next.read({});
  expect([checks, next.hasNext]).toEqual([1, true]);
});

it("queries again after a negative response, one request at a time", async () => {
  let checks = 0;
  const next = new NextMessage(readerOf(0, async () => ++checks > 1));
  await next.checkAtStart();
  expect([next.hasNext, next.hasNext, checks]).toEqual([false, false, 2]);
  await expect.poll(() => next.hasNext).toBe(true);
  expect(checks).toBe(2);
});

it("returns a message even if the availability check times out", async () => {
  const silent = (signal: AbortSignal | undefined): Promise<boolean> =>
    new Promise((_resolve, reject) => signal?.addEventListener("abort", () => reject(signal.reason as Error)));
  const next = new NextMessage(readerOf(1, silent));
  // AbortSignal.timeout() does not keep the process alive.
  const keep = setInterval(() => {}, 1000);
  await next.read({});
  clearInterval(keep);
  expect(next.hasNext).toBe(false);
});

it("waits for the initial check and does not treat its failure as the end of the topic", async () => {
  const slow = new NextMessage(
    readerOf(0, async (signal) => {
      if (signal !== undefined) throw signal.reason;
      return true;
    }),
  );
  await slow.checkAtStart();
  expect(slow.hasNext).toBe(true);

  const failure = new Error("no answer");
  let checks = 0;
  const next = new NextMessage(
    readerOf(0, async () => {
      if (++checks === 1) throw failure;
      return true;
    }),
  );
  await next.checkAtStart();
  expect(() => next.hasNext).toThrow(failure);
  await next.checkAtStart();
  expect(next.hasNext).toBe(true);
});
