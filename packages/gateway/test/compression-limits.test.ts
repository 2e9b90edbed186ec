import { EventEmitter } from "node:events";
import { maxDecodedBytes } from "@pulsewire/protocol/internal";
import { expect, it, onTestFinished, vi } from "vitest";
import type { WebSocket } from "ws";

it("stops compressing above a rate, and for sessions beyond half the memory limit", async () => {
  // The limits are state of the module, which other test files share.
  vi.resetModules();
  const { shouldCompress } = await import("../src/peer/compression-limits.ts");
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers().resetModules());
  const open = (): WebSocket => Object.assign(new EventEmitter(), { extensions: "permessage-deflate" }) as WebSocket;
  const [first, text] = [open(), "x".repeat(300_000)];
  expect([1023, 1024].map((length) => shouldCompress(first, text.slice(0, length)))).toEqual([false, true]);
  expect([1, 2, 3].map(() => shouldCompress(first, text))).toEqual([true, true, false]);
  let sessions = 0;
  do vi.advanceTimersByTime(100);
  while (++sessions < 10_000 && shouldCompress(open(), text));
  expect(sessions).toBe(Math.ceil(maxDecodedBytes() / 2 / (288 * 1024)));
  first.emit("close");
  expect(shouldCompress(open(), text)).toBe(true);
});

it("does not compress while the event loop is busy", async () => {
  vi.resetModules();
  const { shouldCompress } = await import("../src/peer/compression-limits.ts");
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers().resetModules());
  const session = Object.assign(new EventEmitter(), { extensions: "permessage-deflate" }) as WebSocket;
  const compressesAfterTurnsOf = async (turnMs: number): Promise<boolean> => {
    for (let turn = 0; turn < 6; turn++) {
      shouldCompress(session, "x".repeat(2000));
      vi.advanceTimersByTime(turnMs);
      await new Promise(setImmediate);
    }
    return shouldCompress(session, "x".repeat(2000));
  };
  expect(await compressesAfterTurnsOf(100)).toBe(false);
  expect(await compressesAfterTurnsOf(1)).toBe(true);
});
