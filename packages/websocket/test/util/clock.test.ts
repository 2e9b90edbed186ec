import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { afterEach, expect, it, vi } from "vitest";
import { systemClock } from "../../src/util/clock.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function blockEventLoop(): void {
  const until = performance.now() + 20;
  while (performance.now() < until);
}

it.each([Number.POSITIVE_INFINITY, 3_000_000_000])("does not overflow on a delay of %d ms", async (ms) => {
  vi.useFakeTimers();
  vi.resetModules();
  const { systemClock: faked } = await import("../../src/util/clock.ts");
  const onTimeout = vi.fn();
  faked.setTimeout(onTimeout, ms);
  vi.advanceTimersByTime(1_000_000);
  expect(onTimeout).not.toHaveBeenCalled();
});

it("is unaffected by fake timers", async () => {
  vi.useFakeTimers();
  const startedAtMs = systemClock.monotonicNow();
  await new Promise<void>((resolve) => void systemClock.setTimeout(resolve, 5, true));
  expect(systemClock.monotonicNow()).toBeGreaterThan(startedAtMs);
});

it("processes pending I/O before firing a timer after a blocked event loop", async () => {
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

it.each(["Node", "a browser"])("clears a timer in %s that has expired but not yet run", async (host) => {
  if (host === "a browser") vi.stubGlobal("setImmediate", undefined);
  vi.resetModules();
  const { systemClock: clock } = await import("../../src/util/clock.ts");
  const called: string[] = [];
  const timer = clock.setTimeout(() => called.push("forgotten"), 1);
  await new Promise<void>((resolve) => {
    setTimeout(resolve, 1);
    // Makes both timers due, so they fire back to back.
    blockEventLoop();
  });
  clock.clearTimeout(timer);
  await new Promise<void>((resolve) => void clock.setTimeout(resolve, 5, true));
  expect(called).toEqual([]);
});
