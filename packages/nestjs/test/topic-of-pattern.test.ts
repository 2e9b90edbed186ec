import { expect, it } from "vitest";
import { patternOfTopic } from "../src/wire/topic-of-pattern.ts";

it("leaves the partition and only the server's namespace out of a pattern", () => {
  const topics = ["persistent://a/b/c-partition-1", "persistent://a/x/c", "non-persistent://a/b/c"];
  expect(topics.map((topic) => patternOfTopic(topic, "a/b"))).toEqual(["c", ...topics.slice(1)]);
});
