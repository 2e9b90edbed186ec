import { checkPolicy, POLICIES, type Policy } from "@pulsewire/admin/internal";
import { expect, it } from "vitest";
import { keepsLess } from "../src/policies/risk.ts";
import { parseTarget } from "../src/policies/target.ts";
import { formatValue, parseValue } from "../src/policies/value-text.ts";

const named = (name: string) => POLICIES.find((policy) => policy.name === name) as Policy;
const parse = (name: string, text: string, current?: unknown): unknown =>
  checkPolicy(named(name), parseValue(named(name), text.split(" "), current));

it.each([
  ["public/default", "namespace"],
  ["orders", "topic"],
  ["public/default/orders", "topic"],
  ["topic://public/default/orders", "topic"],
])("takes %s for a %s", (text, level) => {
  expect(parseTarget(text)).toMatchObject({ level, namespace: "public/default" });
});

it.each([
  ["message-ttl", "1.5h", 5400, "90m"],
  ["message-ttl", "unlimited", 0, "unlimited"],
  ["max-message-size", "1mib", 2 ** 20, "1MB"],
  ["compaction-threshold", "9007199254740993B", 2n ** 53n + 1n, "9007199254740993B"],
  ["schema-compatibility", "full-transitive", "FULL_TRANSITIVE", "FULL_TRANSITIVE"],
  ["replication", "a,b c", ["a", "b", "c"], "a,b,c"],
  ["auto-topic-creation", "false", { allowAutoTopicCreation: false }, "enabled=false"],
  [
    "retention",
    "size=unlimited time=7d",
    { retentionTimeInMinutes: 10_080, retentionSizeInMB: -1 },
    "time=7d size=unlimited",
  ],
  [
    "backlog-age-quota",
    "limit=2h action=producer_exception",
    { limitSize: -1, limitTime: 7200, policy: "producer_exception" },
    "limit=2h action=producer_exception",
  ],
  ["retention", "time=0 size=0", { retentionTimeInMinutes: 0, retentionSizeInMB: 0 }, "time=0 size=0"],
])("reads and prints %s %s", (name, text, value, printed) => {
  expect(parse(name, text)).toEqual(value);
  expect(formatValue(named(name), value)).toBe(printed);
  expect(parse(name, printed)).toEqual(value);
});

it.each([
  ["message-ttl", "60", /must be a duration/],
  ["message-ttl", "1M", /must be a duration/],
  ["message-ttl", "0s", /no limit; write "unlimited"/],
  ["message-ttl", "30000d", /too large/],
  ["subscription-expiry", "90s", /whole minutes/],
  ["dispatch-rate", "messages=0", /no limit/],
  ["retention", "time=1h size=500KB", /whole megabytes/],
  ["retention", "time=1h", /also needs size=SIZE/],
  ["retention", "7d", /takes time=DURATION size=SIZE/],
  ["retention", "time=1h time=2h", /given twice/],
  ["inactive-topics", "true", /also needs after=DURATION mode=/],
  ["deduplication", "yes", /one of true, false/],
  ["replication", "a,", /clusters must be/],
])("rejects %s %s", (name, text, message) => {
  expect(() => parse(name, text)).toThrow(message);
});

it("keeps the fields that are left out, and drops an optional one on request", () => {
  const current = parse("auto-topic-creation", "true type=partitioned partitions=3");
  expect(parse("auto-topic-creation", "false", current)).toMatchObject({ defaultNumPartitions: 3 });
  expect(parse("auto-topic-creation", "type=non-partitioned partitions=none", current)).toEqual({
    allowAutoTopicCreation: true,
    topicType: "non-partitioned",
  });
});

it("does not keep the 0 that a broker reports for a policy that is off", () => {
  const off = { deleteWhileInactive: false, maxInactiveDurationSeconds: 0 };
  expect(() => parse("inactive-topics", "true mode=delete_when_no_subscriptions", off)).toThrow("also needs after=");
});

it("changes a policy that another client stored with unused fields", () => {
  expect(parse("dispatch-rate", "messages=9", { ratePeriodInSecond: 0 })).toMatchObject({ ratePeriodInSecond: 1 });
  const quota = { limitSize: 1000, limitTime: 60, policy: "producer_exception" };
  expect(parse("backlog-age-quota", "limit=unlimited", quota)).toEqual({ ...quota, limitSize: -1, limitTime: -1 });
});

const EVICT = "action=consumer_backlog_eviction";
const INACTIVE = "true after=1h mode=delete_when";

it.each([
  ["retention", "time=2h size=1GB", "time=1h size=2GB", true],
  ["retention", "time=1h size=1GB", "time=unlimited size=1GB", false],
  ["retention", "time=1h size=1GB", undefined, true],
  ["retention", "time=0 size=0", undefined, false],
  ["message-ttl", "unlimited", "7d", true],
  ["message-ttl", "1d", "7d", false],
  ["message-ttl", undefined, "7d", true],
  ["message-ttl", undefined, "unlimited", false],
  ["subscription-expiry", "2h", "1h", true],
  ["backlog-size-quota", undefined, "limit=1KB action=producer_exception", false],
  ["backlog-size-quota", "limit=1KB action=producer_exception", `limit=1GB ${EVICT}`, true],
  ["backlog-age-quota", `limit=2h ${EVICT}`, `limit=1h ${EVICT}`, true],
  ["inactive-topics", `${INACTIVE}_no_subscriptions`, `${INACTIVE}_subscriptions_caught_up`, true],
  ["inactive-topics", undefined, "false", false],
  ["replication", "a,b", "a,c", true],
  ["replication", "a", "a,b", false],
  ["max-producers", "9", "1", false],
])("judges whether %s from %s to %s can discard messages: %s", (name, before, after, expected) => {
  expect(keepsLess(named(name), before && parse(name, before), after && parse(name, after))).toBe(expected);
});
