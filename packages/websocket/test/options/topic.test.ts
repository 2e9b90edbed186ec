import { expect, it } from "vitest";
import { parseTopic } from "../../src/options/topic.ts";
import { resolveProducerOptions } from "../../src/producer/producer-options.ts";

it.each([
  ["t", "persistent://public/default/t"],
  ["a/b/c", "persistent://a/b/c"],
  ["non-persistent://a/b/c d+%2F", "non-persistent://a/b/c d+%2F"],
  ["persistent://tenant/cluster/namespace/with/slash", "persistent://tenant/cluster/namespace/with/slash"],
])("parses %s as %s", (text, name) => {
  expect(parseTopic(text)?.name).toBe(name);
});

it.each(["", "a/b", "a/b/c/d", "durable://a/b/c", "persistent://a/b", "persistent://a b/c/d", "persistent://a/b/"])(
  "rejects %j",
  (text) => {
    expect(parseTopic(text)).toBeUndefined();
  },
);

it("detects partition names", () => {
  expect(parseTopic("t-partition-3")?.isPartition).toBe(true);
  expect(parseTopic("t-partition-x")?.isPartition).toBe(false);
});

it("says that a scalable topic needs the binary client", () => {
  expect(() => resolveProducerOptions({ topic: "topic://a/b/c" })).toThrow(/need Pulsar 5 and the binary client/);
});
