import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { describe, expect, it, vi } from "vitest";
import { systemClock } from "../../src/internal/index.ts";

function blockEventLoop(): void {
  const until = performance.now() + 20;
  while (performance.now() < until);
}

describe("the system clock", () => {
  it.each([
    [undefined, false],
    [false, false],
    [true, true],
  ])("keeps the process alive only on request: %s", (keepsProcess, expected) => {
    const timer = systemClock.setTimeout(() => {}, 60_000, keepsProcess) as { readonly timeout: NodeJS.Timeout };
    expect(timer.timeout.hasRef()).toBe(expected);
    systemClock.clearTimeout(timer);
  });

  it("processes pending I/O before a timer after the event loop was blocked", async () => {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const client = connect((server.address() as AddressInfo).port, "127.0.0.1");
    const [peer] = (await once(server, "connection")) as [Socket];
    if (client.connecting) await once(client, "connect");
    const events: string[] = [];
    const isRead = once(
      client.on("data", () => events.push("data")),
      "data",
    );
    const isTime = new Promise<void>((resolve) => {
      systemClock.setTimeout(() => {
        events.push("timer");
        resolve();
      }, 1);
      peer.write("x");
      blockEventLoop();
    });
    await Promise.all([isRead, isTime]);
    client.destroy();
    server.close();
    expect(events).toEqual(["data", "timer"]);
  });

  it("cancels a timer that is due but has not called back yet", async () => {
    const called: string[] = [];
    const timer = systemClock.setTimeout(() => called.push("forgotten"), 1);
    await new Promise<void>((resolve) => {
      setTimeout(resolve, 1);
      // Makes both timers due, so they fire back to back.
      blockEventLoop();
    });
    systemClock.clearTimeout(timer);
    await new Promise<void>((resolve) => void systemClock.setTimeout(resolve, 5, true));
    expect(called).toEqual([]);
  });

  it("is unaffected by fake timers", async () => {
    vi.useFakeTimers();
    try {
      const [startedAt, startedAtMs] = [systemClock.now(), systemClock.monotonicNow()];
      await new Promise<void>((resolve) => void systemClock.setTimeout(resolve, 5, true));
      expect(systemClock.monotonicNow()).toBeGreaterThan(startedAtMs);
      expect(systemClock.now()).toBeGreaterThanOrEqual(startedAt);
    } finally {
      vi.useRealTimers();
    }
  });

  it.each([3e9, Number.MAX_SAFE_INTEGER, Number.POSITIVE_INFINITY])("clamps a delay of %d ms", async (ms) => {
    vi.useFakeTimers();
    vi.resetModules();
    try {
      const { systemClock } = await import("../../src/internal/clock.ts");
      let isOver = false;
      systemClock.setTimeout(() => {
        isOver = true;
      }, ms);
      vi.advanceTimersByTime(24 * 60 * 60 * 1000);
      expect(isOver).toBe(false);
      vi.advanceTimersByTime(24 * 24 * 60 * 60 * 1000);
      expect(isOver).toBe(true);
    } finally {
      vi.useRealTimers();
    }
  });
});
