import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Part } from "../src/status/collect.ts";
import { screenOf } from "../src/status/screen.ts";
import { summarize } from "../src/status/summary.ts";
import { widthOf } from "../src/terminal/text.ts";

const NOW = 1_800_000_000_000;
const MINUTE = 60_000;
const full = (name: string): string => `persistent://public/default/${name}`;

function consumer(fields: object = {}) {
  return { consumerName: "c", address: "/10.0.0.1:4711", unackedMessages: 0, lastAckedTimestamp: NOW, ...fields };
}

function subscription(msgBacklog: number, ageMs = 0, fields: object = {}) {
  const times = { earliestMsgPublishTimeInBacklog: NOW - ageMs, lastAckedTimestamp: NOW };
  return { msgBacklog, msgDelayed: 0, msgRateOut: 0, isDurable: true, consumers: [consumer()], ...times, ...fields };
}

/** Takes the subscriptions of each topic, or of each of its partitions. */
function statusOf(topics: Record<string, object | object[]>) {
  const part = (name: string, index: number, subscriptions: object) =>
    ({ name, index, stats: { msgRateIn: 0, storageSize: 1, subscriptions } }) as Part;
  const parts = Object.entries(topics).map(([name, each]): [string, Part[]] => [
    full(name),
    Array.isArray(each) ? each.map((one, at) => part(full(name), at, one)) : [part(full(name), -1, each)],
  ]);
  return summarize({ topics: new Map(parts), failures: new Map() }, NOW);
}

describe("status", () => {
  it("puts stuck subscriptions first, then dead letters, and leaves out those that are caught up", () => {
    const rows = statusOf({
      a: {
        idle: subscription(0),
        later: subscription(5, 99 * MINUTE, { msgDelayed: 5, lastAckedTimestamp: 0 }),
        fresh: subscription(1, 1000, { lastAckedTimestamp: 0 }),
        slow: subscription(900, 50 * MINUTE),
        failing: subscription(0),
        gone: subscription(3, 9 * MINUTE, { consumers: [] }),
        hung: subscription(2, 5 * MINUTE, { lastAckedTimestamp: NOW - 2 * MINUTE }),
        full: subscription(2, 0, { consumers: [consumer({ blockedConsumerOnUnackedMsgs: true })] }),
        __compaction: subscription(9, 0, { consumers: [] }),
      },
      "a-failing-DLQ": { failing: subscription(4, 0, { consumers: [] }) },
    });
    expect(rows.map((row) => [row.subscription, row.state, row.deadLetters])).toEqual([
      ["full", "blocked", 0],
      ["hung", "stalled", 0],
      ["gone", "no consumers", 0],
      ["failing", "caught up", 4],
      ["slow", "consuming", 0],
      ["fresh", "consuming", 0],
      ["later", "delayed", 0],
    ]);
  });

  it("finds one stalled partition among others that move", () => {
    const silent = { lastAckedTimestamp: NOW - 9 * MINUTE };
    const stuck = consumer({ consumerName: "d", address: "/[::1]:80", unackedMessages: 7, ...silent });
    const moving = { s: subscription(1) };
    const [row] = statusOf({
      a: [moving, { s: subscription(7, 9 * MINUTE, { ...silent, consumers: [stuck] }) }, {}, moving],
    });
    expect(row).toMatchObject({ state: "stalled", partitions: [1], backlog: 9, oldestAgeMs: 9 * MINUTE });
    expect(row?.consumers).toEqual([
      { name: "d", host: "[::1]", unacknowledged: 7, lastAckAgeMs: 9 * MINUTE },
      { name: "c", host: "10.0.0.1", unacknowledged: 0, lastAckAgeMs: 0 },
    ]);
  });

  it("does not report zero for dead letters that no subscription counts", () => {
    expect(statusOf({ a: { s: subscription(0) }, "a-s-DLQ": {} })).toMatchObject([{ deadLetters: null }]);
  });

  it("fits 100 columns and the screen's height, and accounts for every subscription", () => {
    const name = fc.string({
      unit: fc.constantFrom("a", "-", "注", "\x1b", "🙂"),
      minLength: 1,
      maxLength: 60,
      size: "max",
    });
    const number = fc.oneof(fc.nat(200_000), fc.maxSafeNat());
    const consumers = fc.array(fc.record({ consumerName: name, address: name, unackedMessages: number }).map(consumer));
    const stats = fc
      .tuple(number, fc.nat(), fc.record({ msgRateOut: number, consumers }))
      .map((args) => subscription(...args));
    const topics = fc.dictionary(name, fc.dictionary(name, stats, { maxKeys: 3 }), { maxKeys: 6 });
    fc.assert(
      fc.property(topics, fc.integer({ min: 14, max: 60 }), (all, height) => {
        const rows = statusOf(all);
        const lines = screenOf(rows, height);
        expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(100);
        expect(lines.length).toBeLessThanOrEqual(height);
        const shown = lines.filter((line) => / {2}(consuming|no consumers) /.test(line)).length;
        expect(shown + Number(/^and (\d+) more/.exec(lines.at(-1) ?? "")?.[1] ?? 0)).toBe(rows.length);
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});
