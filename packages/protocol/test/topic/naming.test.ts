import { expect, it } from "vitest";
import { TopicName } from "../../src/index.ts";
import {
  deadLetterTopicOf,
  domainOf,
  isDeadLetterOrRetryTopic,
  namespaceTopicsOf,
  originTopicOf,
  parentTopicOf,
  partitionOf,
  retryTopicOf,
  sharedDeadLetterTopicOf,
  withDomain,
} from "../../src/internal/index.ts";

it.each([
  ["t", "t", -1],
  ["t-partition-0", "t", 0],
  ["t-partition-2147483647", "t", 2_147_483_647],
  ["t-partition-1-partition-2", "t-partition-1", 2],
  ["t-partition-01", "t-partition-01", -1],
  ["t-partition--1", "t-partition--1", -1],
  ["t-partition-2147483648", "t-partition-2147483648", -1],
  ["t-partition-1-s-DLQ", "t-partition-1-s-DLQ", -1],
  ["-partition-1", "-partition-1", -1],
])("splits the short and full forms of %s like TopicName", (name, parent, index) => {
  const parsed = TopicName.parse(name);
  const full = parsed.toString();
  expect([parentTopicOf(name), partitionOf(name)]).toEqual([parent, index]);
  expect([parentTopicOf(full), partitionOf(full)]).toEqual([parsed.partitionedTopic.toString(), parsed.partitionIndex]);
});

it("splits a segment into its scalable topic and id", () => {
  const segment = "segment://a/b/t/8000-ffff-12";
  expect([parentTopicOf(segment), partitionOf(segment)]).toEqual(["topic://a/b/t", 12]);
});

it("reads and replaces the domain", () => {
  const names = ["a/b/t", "non-persistent://a/b/t", "topic://a/b/t"];
  expect(names.map(domainOf)).toEqual([undefined, "non-persistent", "topic"]);
  expect(new Set(names.map((name) => withDomain("persistent", name)))).toEqual(new Set(["persistent://a/b/t"]));
});

it("keeps the names of scalable and namespace-wide retry and dead letter topics", () => {
  const derived = [deadLetterTopicOf, sharedDeadLetterTopicOf, retryTopicOf].map((of) => of("topic://a/b/t", "s"));
  expect(derived).toEqual(["topic://a/b/t-s-DLQ", "topic://a/b/t-s-DLQ", "topic://a/b/t-s-RETRY"]);
  expect(namespaceTopicsOf("persistent", "a/b", "s")).toEqual({
    deadLetterTopic: "persistent://a/b/s-DLQ",
    retryTopic: "persistent://a/b/s-RETRY",
  });
});

it("recognizes the retry and dead letter topics of a subscription", () => {
  const own = ["t-s-DLQ", "t-s-RETRY-partition-1", "t-s-DLQ-other-DLQ"];
  const others = ["t", "t-other-DLQ", "t-s-DLQ-archive"];
  expect([...own, ...others].filter((name) => isDeadLetterOrRetryTopic(name, "s"))).toEqual(own);
});

it.each([
  ["t", "t"],
  ["t-partition-1", "t"],
  ["t-s-RETRY-partition-1", "t"],
  ["t-partition-1-s-RETRY", "t"],
  ["t-other-RETRY", "t-other-RETRY"],
  ["t-s-DLQ", "t-s-DLQ"],
  ["jobs=acme=-s-RETRY", "jobs=acme="],
  ["jobs=x-s-RETRY=", "jobs=x-s-RETRY="],
  ["segment://a/b/t-s-RETRY/8000-ffff-12", "topic://a/b/t"],
])("counts %s for the topic %s", (name, origin) => {
  expect(originTopicOf(name, "s")).toBe(origin);
});
