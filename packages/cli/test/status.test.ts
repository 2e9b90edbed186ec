import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Part } from "../src/status/collect.ts";
import { diagnose } from "../src/status/diagnose.ts";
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

  it("joins a family's tenants in one row, and names those with a backlog or dead letters", () => {
    const many = Array.from({ length: 1000 }, (_, id) => [`jobs=${id}=`, { s: subscription(id % 2, 20_000) }]);
    const rows = statusOf({
      ...Object.fromEntries(many),
      jobs: { s: subscription(0) },
      "jobs=big=": { s: subscription(9000, 1000) },
      "jobs=failing=": { s: subscription(0) },
      "jobs=failing=-s-DLQ": { s: subscription(4, MINUTE, { consumers: [] }) },
      "jobs=failing=-s-RETRY": { s: subscription(2, 0, { msgDelayed: 2 }) },
      "jobs=new=": { s: subscription(1, 2000, { consumers: [] }) },
    });
    const totals = { topic: full("jobs={id}="), state: "retrying", backlog: 9503, deadLetters: 4 };
    expect(rows).toMatchObject([{ ...totals, consumers: [{ name: "c" }], tenants: { length: 503 } }]);
    expect(screenOf(rows, Infinity, 100).map((line) => line.replaceAll(/ +/g, " "))).toEqual([
      "TOPIC SUBSCRIPTION STATE BACKLOG OLDEST IN/S OUT/S DEAD LETTERS",
      "jobs={id}= s retrying 9,503 20s 0 0 4",
      " jobs=failing= retrying backlog 2, oldest 0s, 4 dead letters",
      ...[1, 3, 5].map((id) => ` jobs=${id}= consuming backlog 1, oldest 20s`),
      " jobs=big= consuming backlog 9,000, oldest 1s",
      " and 498 more tenants; add --all to see them",
      " c 10.0.0.1 acknowledged 0s ago",
    ]);
    expect(screenOf(rows, Infinity, 100, true)).toHaveLength(506);
  });

  it("reports a tenant that the family's workers have not found for long", () => {
    const lost = { s: subscription(1, MINUTE, { consumers: [] }) };
    expect(statusOf({ "jobs=a=": { s: subscription(0) }, "jobs=b=": lost })).toMatchObject([
      { state: "no consumers", partitions: [], tenants: [{ topic: full("jobs=b=") }] },
    ]);
  });

  it.each([
    ["a-s-RETRY", { msgDelayed: 5 }, "retrying"],
    ["a-s-RETRY-partition-1", { msgDelayed: 2 }, "retrying"],
    ["a-partition-1-s-RETRY", { msgDelayed: 5 }, "retrying"],
    ["a-s-RETRY", { msgDelayed: 0 }, "consuming"],
    ["a-s-RETRY", { msgDelayed: 5, consumers: [] }, "no consumers"],
    ["a-other-RETRY", { msgDelayed: 5 }, "delayed"],
  ])("reports %s with %j as %s", (topic, fields, state) => {
    expect(statusOf({ [topic]: { s: subscription(5, 0, fields) } })).toMatchObject([{ state }]);
  });

  describe("with delayed messages, and no acknowledgement for an hour", () => {
    const [PAST, FUTURE] = [NOW - 60 * MINUTE, NOW + 60 * MINUTE];
    const only = (fields: object) => {
      const times = { lastAckedTimestamp: PAST, connectedSince: new Date(PAST).toISOString() };
      return { consumers: [consumer({ availablePermits: 9, ...times, ...fields })] };
    };
    const holding = (fields: object = {}) => only({ unackedMessages: 30, lastConsumedTimestamp: NOW, ...fields });
    const hanging = holding({ lastConsumedTimestamp: PAST });
    const partOf = (fields: object, due: object = {}, ongoingTxnCount = 0) => {
      const s = subscription(52_000, 60 * MINUTE, {
        msgDelayed: 50_000,
        lastAckedTimestamp: PAST,
        ...only({}),
        ...fields,
      });
      const stats = { ongoingTxnCount, subscriptions: { s } };
      return { name: full("a"), index: -1, stats, dueTimes: new Map([["s", due]]) } as unknown as Part;
    };

    it.each([
      ["the broker stopped reading ahead", "delayed", partOf({})],
      ["a lower limit stopped it", "delayed", partOf({ msgDelayed: 9 }, { firstMs: FUTURE, lastMs: FUTURE })],
      ["the topic was just loaded", "delayed", partOf({ msgDelayed: 0 }, { firstMs: FUTURE, lastMs: FUTURE })],
      ["the last ones just became due", "consuming", partOf({ msgDelayed: 0, ...holding() }, { firstMs: NOW - 1000 })],
      ["some in the middle just became due", "consuming", partOf(holding(), { firstMs: FUTURE })],
      ["a due message is behind them", "stalled", partOf({}, { firstMs: FUTURE, lastMs: PAST })],
      ["the broker withholds other messages", "stalled", partOf({ msgDelayed: 9 })],
      ["messages wait for redelivery", "stalled", partOf({ msgInReplay: 1 })],
      ["a transaction is open", "stalled", partOf({}, {}, 1)],
      ["no consumer asks for more", "stalled", partOf(only({ availablePermits: 0 }))],
      ["they are overdue", "stalled", partOf({ msgDelayed: 52_000 }, { firstMs: PAST })],
      ["a consumer hangs", "stalled", partOf(hanging)],
      ["a consumer hangs, and still receives", "stalled", partOf(holding({ msgRateOut: 0.1 }))],
      ["a consumer hangs while more arrive", "stalled", partOf(holding(), { firstMs: FUTURE, lastPublishedMs: NOW })],
      ["a segment withholds them", "delayed", partOf({ type: "Shared", msgDelayed: undefined })],
      ["a segment's consumer hangs", "stalled", partOf({ type: "Shared", msgDelayed: undefined, ...hanging })],
      ["a consumer keeps failing", "stalled", partOf({ ...holding(), msgRateRedeliver: 1 })],
      ["a consumer keeps crashing", "stalled", partOf(holding({ connectedSince: new Date(NOW).toISOString() }))],
    ])("if %s, reports %s", (_, state, part) => {
      expect(diagnose([part], "s", NOW).state).toBe(state);
    });

    it.each([
      ["retrying", { firstMs: FUTURE, lastMs: PAST }],
      ["stalled", { firstMs: PAST }],
    ])("reports %s for the retries that an Exclusive consumer holds, with %j", (state, due) => {
      const part = { ...partOf({ type: "Exclusive", msgDelayed: 0 }, due), name: full("a-s-RETRY") };
      expect(diagnose([part], "s", NOW).state).toBe(state);
    });

    it("judges each partition of a retry topic by itself", () => {
      const retries = (...parts: Part[]) =>
        parts.map((part, index) => ({ ...part, index, name: full(`a-s-RETRY-partition-${index}`) }));
      expect(diagnose(retries(partOf({}), partOf({})), "s", NOW).state).toBe("retrying");
      expect(diagnose(retries(partOf({}), partOf(hanging)), "s", NOW)).toMatchObject({
        state: "stalled",
        partitions: [1],
      });
    });
  });

  it("judges a partition at the time when it was read", () => {
    const part = { name: full("a"), index: -1, stats: { subscriptions: { s: subscription(4) } }, readAtMs: NOW };
    expect(diagnose([part as unknown as Part], "s", NOW + 5 * MINUTE).state).toBe("consuming");
  });

  it("leaves out the crash counts of a worker that is down", () => {
    const down = { s: subscription(2, 0, { consumers: [] }) };
    expect(statusOf({ a: down, "pulsewire-crashes-s": down })).toMatchObject([{ topic: full("a") }]);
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
      { name: "d", host: "[::1]", standby: false, unacknowledged: 7, lastAckAgeMs: 9 * MINUTE },
      { name: "c", host: "10.0.0.1", standby: false, unacknowledged: 0, lastAckAgeMs: 0 },
    ]);
  });

  it("finds a consumer that holds messages while the others acknowledge", () => {
    const holding = (connectedMs: number, msgDelayed = 0) => {
      const times = { connectedSince: new Date(connectedMs).toISOString(), lastConsumedTimestamp: NOW };
      const silent = consumer({ unackedMessages: 5, lastAckedTimestamp: 0, ...times });
      return subscription(9, 2 * MINUTE, { msgDelayed, consumers: [consumer(), silent] });
    };
    const rows = statusOf({
      a: { hung: holding(NOW - 2 * MINUTE), joined: holding(NOW - 1000), retrying: holding(NOW - 2 * MINUTE, 4) },
    });
    expect(rows.map((row) => [row.subscription, row.state])).toEqual([
      ["hung", "stalled"],
      ["joined", "consuming"],
      ["retrying", "consuming"],
    ]);
  });

  it("lists the active consumer of a stalled Failover partition first, and standby consumers last", () => {
    const consumers = [0, 1, 2].map((at) => consumer({ consumerName: `c${at}`, lastAckedTimestamp: at }));
    const rows = statusOf({
      a: [
        { s: subscription(0, 0, { consumers, activeConsumerName: "c1" }) },
        { s: subscription(3, 9 * MINUTE, { consumers, activeConsumerName: "c2", lastAckedTimestamp: 2 }) },
      ],
    });
    expect(screenOf(rows, 20, 100).join("\n")).toMatch(/c2 .* ago\n +c1 .* ago\n +c0 .* standby$/);
  });

  it("says when an open transaction may be what stalls a subscription", () => {
    const subscriptions = { waiting: subscription(4, 9 * MINUTE, { lastAckedTimestamp: 0 }), moving: subscription(4) };
    const part = { name: full("a"), index: -1, stats: { msgRateIn: 0, ongoingTxnCount: 1, subscriptions } };
    const rows = summarize({ topics: new Map([[part.name, [part as unknown as Part]]]), failures: new Map() }, NOW);
    expect(rows.map(({ openTransactions }) => openTransactions)).toEqual([1, 0]);
    expect(screenOf(rows, 20, 100)).toContain("  may be waiting for 1 open transaction");
  });

  it("does not count the entry that a reader skips after a reconnect", () => {
    const reader = (backlog: number) => subscription(backlog, 9 * MINUTE, { isDurable: false, lastAckedTimestamp: 0 });
    expect(statusOf({ a: { done: reader(1), paused: reader(2) } })).toMatchObject([{ subscription: "paused" }]);
  });

  it("does not report zero for dead letters that no subscription counts", () => {
    expect(statusOf({ a: { s: subscription(0) }, "a-s-DLQ": {} })).toMatchObject([{ deadLetters: null }]);
  });

  it("fits the screen's width and height, and accounts for every subscription", () => {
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
      fc.property(topics, fc.integer({ min: 20, max: 60 }), fc.constantFrom(80, 100), (all, height, width) => {
        const rows = statusOf(all);
        const lines = screenOf(rows, height, width);
        expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(width);
        expect(lines.length).toBeLessThanOrEqual(height);
        const shown = lines.filter((line) => / {2}(consuming|no consumers) /.test(line)).length;
        expect(shown + Number(/^and (\d+) more/.exec(lines.at(-1) ?? "")?.[1] ?? 0)).toBe(rows.length);
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});
