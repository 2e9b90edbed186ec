import { expect, it, onTestFinished, vi } from "vitest";
import { waitForSendTurn } from "../../src/util/send-turns.ts";

const BYTES = 64 * 1024;

/** Stops the clock, and lets the allowance return to that of an idle event loop. */
async function stopClock(): Promise<void> {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  await waitForSendTurn(0);
  for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
}

it("resumes callers in order, and only a few in each turn of the event loop", async () => {
  await stopClock();
  const resumed: number[] = [];
  const turns = [0, 1, 2, 3, 4, 5].map((index) => waitForSendTurn(BYTES).then(() => resumed.push(index)));
  await new Promise(setImmediate);
  expect(resumed).toEqual([0, 1, 2]);
  await Promise.all(turns);
  expect(resumed).toEqual([0, 1, 2, 3, 4, 5]);
});

it("lets one caller send more in each turn of a busy event loop", async () => {
  await stopClock();
  let sent = 0;
  const sending = (async () => {
    for (; sent < 100; sent++) await waitForSendTurn(BYTES);
  })();
  let turns = 0;
  for (; sent < 100; turns++) {
    vi.advanceTimersByTime(100);
    await new Promise(setImmediate);
  }
  await sending;
  expect(turns).toBe(4);
});
