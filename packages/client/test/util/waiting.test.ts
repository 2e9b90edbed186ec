import { Deferred, waitFor } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import { sleep } from "../../src/util/sleep.ts";
import { ManualClock } from "./manual-clock.ts";

const onTimeout = (): Error => new Error("too late");

describe("waitFor", () => {
  it("settles with the promise", async () => {
    const clock = new ManualClock();
    const { signal } = new AbortController();
    expect(await waitFor(Promise.resolve(1), { clock, signal, timeoutMs: 10, onTimeout })).toBe(1);
    await expect(waitFor(Promise.reject(new Error("no")), { clock, timeoutMs: 10, onTimeout })).rejects.toThrow("no");
    expect(clock.pendingTimers).toBe(0);
  });

  it("rejects on timeout and swallows a later rejection", async () => {
    const clock = new ManualClock();
    const late = new Deferred<void>();
    const wait = waitFor(late.promise, { clock, timeoutMs: 10, onTimeout });
    wait.catch(() => {});
    await clock.advance(10);
    await expect(wait).rejects.toThrow("too late");
    late.reject(new Error("later"));
  });

  it("rejects with the signal's reason when aborted before or during the wait", async () => {
    const clock = new ManualClock();
    const abort = new AbortController();
    const wait = waitFor(new Deferred<void>().promise, { clock, signal: abort.signal, timeoutMs: 10, onTimeout });
    abort.abort(new Error("enough"));
    await expect(wait).rejects.toThrow("enough");
    const again = waitFor(Promise.resolve(), { clock, signal: abort.signal, onTimeout });
    await expect(again).rejects.toThrow("enough");
    expect(clock.pendingTimers).toBe(0);
  });
});

describe("sleep", () => {
  it("resolves after the delay", async () => {
    const clock = new ManualClock();
    let isOver = false;
    void sleep(10, clock).then(() => {
      isOver = true;
    });
    await clock.advance(9);
    expect(isOver).toBe(false);
    await clock.advance(1);
    expect(isOver).toBe(true);
  });

  it("rejects with the signal's reason", async () => {
    const clock = new ManualClock();
    const abort = new AbortController();
    const sleeping = sleep(10, clock, abort.signal);
    abort.abort(new Error("enough"));
    await expect(sleeping).rejects.toThrow("enough");
    await expect(sleep(10, clock, abort.signal)).rejects.toThrow("enough");
    expect(clock.pendingTimers).toBe(0);
  });
});
