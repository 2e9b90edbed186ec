import { describe, expect, it } from "vitest";
import { Permits } from "../../src/consumer/receiving/permits.ts";
import type { WorkerQueue } from "../../src/consumer/receiving/queue-size.ts";

/** A worker with an instant handler, and a broker that sends what it has permits for in each round trip. */
function connect(roundTripMs: number, worker: Partial<WorkerQueue> = {}, arrivesAtOnce = true) {
  let nowMs = 0;
  const limits = { receiverQueueSize: 1000, receiverQueueSizeBytes: 2 ** 26, autoScaledReceiverQueueSizeEnabled: true };
  const queue = { slots: 1, grows: true, roundTripMs: () => roundTripMs, ...worker };
  const permits = new Permits(limits, { monotonicNow: () => nowMs }, () => 0, queue);
  let atBroker = permits.restart();
  const roundTrip = (available: number): number => {
    // The broker needs time too.
    nowMs += roundTripMs + 10;
    const sent = Math.min(atBroker, available);
    atBroker -= sent;
    const size = arrivesAtOnce ? sent : 1;
    for (let taken = 0; taken < sent; taken += size) {
      permits.onEntry(100 * size, size, permits.inUse <= size);
      atBroker += permits.resize() + permits.release(size) + permits.onWaiting(1);
    }
    return sent;
  };
  return {
    /** Returns the messages of the last round trip. */
    run: (roundTrips: number, available = Number.POSITIVE_INFINITY) =>
      Array.from({ length: roundTrips }, () => roundTrip(available)).at(-1),
    burst(messages: number): void {
      for (let left = messages; left > 0;) left -= roundTrip(left);
    },
    idle(ms: number): void {
      nowMs += ms;
    },
    atBroker: () => atBroker,
  };
}

describe("a worker with a backlog", () => {
  const distances = [0, 4, 20, 40, 100, 200, 400].flatMap((ms) => [[ms, true] as const, [ms, false] as const]);

  it.each(distances)("fills its queue %i ms away (in one read: %s)", (ms, arrivesAtOnce) => {
    expect(connect(ms, {}, arrivesAtOnce).run(60)).toBeGreaterThan(4000);
    expect(connect(ms, { grows: false }, arrivesAtOnce).run(60)).toBeGreaterThan(500);
  });

  it.each([
    [40, 25],
    [100, 15],
  ])("gets 1000 messages at a time %i ms away, after %i round trips", (ms, roundTrips) => {
    expect(connect(ms, { grows: false }).run(roundTrips)).toBe(1000);
  });

  it.each([
    [1, 64],
    [100, 100],
  ])("and %i slots gets %i messages at a time, if its rate does not count as high", (slots, expected) => {
    expect(connect(100, { slots, roundTripMs: () => 0 }).run(100)).toBe(expected);
  });
});

describe("a worker leaves few permits with a near broker", () => {
  it("after bursts", () => {
    const worker = connect(1);
    for (let count = 0; count < 10; count++) {
      worker.burst(1500);
      expect(worker.atBroker()).toBeLessThanOrEqual(64);
      worker.idle(2000);
    }
  });

  it("at 1500 messages a second", () => {
    const worker = connect(0);
    worker.run(1000, 15);
    expect(worker.atBroker()).toBeLessThanOrEqual(64);
  });
});

it.each([
  [0, 4],
  [40, 20],
])("a worker %i ms away leaves few permits once its backlog gives way to 400 messages a second", (ms, available) => {
  const worker = connect(ms, { grows: false });
  expect(worker.run(60)).toBe(1000);
  worker.run(1500 / available, available);
  expect(worker.atBroker()).toBeLessThanOrEqual(64);
});

it("a worker's first permits do not enlarge its later prefetch", () => {
  const worker = connect(0, { slots: 16 });
  expect(worker.run(1)).toBe(16);
  expect(worker.atBroker()).toBe(2);
});
