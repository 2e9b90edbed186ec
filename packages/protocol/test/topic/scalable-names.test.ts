import { expect, it } from "vitest";
import { expectedStreamSubscription, scalableTopicNameProblem } from "../../src/topic/scalable-names.ts";

const around = (parts: Iterable<string>): string[] => Array.from(parts, (part) => `a${part}b`);

it("accepts only the topic names whose segments Pulsar 5.0.1 creates", () => {
  const valid = [...around("!$&'()*+,-.:=@_~"), "a%41"];
  const invalid = [...around(' "#%;<>?[\\]^`{|}ü'), ".", ".."];
  expect([...valid, ...invalid].filter((name) => scalableTopicNameProblem(name) === undefined)).toEqual(valid);
});

it("accepts only the subscription names whose backlog Pulsar 5.0.1 finds", () => {
  const valid = [...around(" !\"#$%&'()*+,-.:<=>?@[\\]^_`|~ü"), "..."];
  const invalid = [...around("/;{}"), "a%41", ".", ".."];
  expect([...valid, ...invalid].filter((name) => expectedStreamSubscription(name) === undefined)).toEqual(valid);
});
