// @module-tag quick
import { AsyncManualClock, flushPromises } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { MessageQueue } from "../../src/consumer/message-queue.ts";
import { AlreadyClosedError } from "../../src/errors.ts";
import { nodeSockets } from "../../src/socket/node-socket.ts";

/** Returns an empty queue whose receiver has used up its time slice. */
async function busyQueue() {
  const clock = new AsyncManualClock();
  const queue = new MessageQueue<string>({ clock, platform: nodeSockets }, () => {});
  queue.push("a");
  await queue.take();
  const blocked = vi.spyOn(clock, "monotonicNow").mockReturnValue(clock.monotonicNow() + 30);
  return { clock, queue, blocked };
}

it("keeps the timeout and the signal of a receive that waits for the event loop", async () => {
  const { clock, queue, blocked } = await busyQueue();
  const abort = new AbortController();
  const [timed, aborted] = [queue.take({ timeoutMs: 100 }), queue.take({ signal: abort.signal })];
  blocked.mockRestore();
  await clock.advance(110);
  abort.abort("stop");
  await expect(timed).rejects.toMatchObject({ code: "TIMEOUT" });
  await expect(aborted).rejects.toBe("stop");
});

it("rejects such a receive at a close, without a timer or an unhandled rejection", async () => {
  const { clock, queue } = await busyQueue();
  const received = queue.take();
  queue.close(new AlreadyClosedError("closed"));
  expect(clock.pendingTimers).toBe(0);
  for (let turn = 0; turn < 3; turn++) await flushPromises();
  await expect(received).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
});
