import { describe, expect, it } from "vitest";
import { defineRequest, defineTopic, type StandardValidator, type TenantId } from "../src/definitions/index.ts";
import { TopicName } from "../src/index.ts";
import {
  checkTenant,
  isDeadLetterOrRetryTopic,
  isFamily,
  memberSubscriptionOf,
  parseMemberName,
  partitionOf,
  partsOf,
} from "../src/internal/index.ts";

const validator = {
  "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) },
} as const satisfies StandardValidator;
const topicPer = { of: (value: unknown) => value as TenantId, subscription: "convert" };
const jobs = defineTopic({ name: "jobs", validator, topicPer });

describe("the name of a tenant's topic", () => {
  // Users have messages stored under these names.
  it.each<[TenantId, string]>([
    ["acme", "jobs=acme="],
    ["Acme", "jobs=Acme="],
    ["A-z_0.9", "jobs=A-z_0.9="],
    ["a/b", "jobs=a:2Fb="],
    ["a:2Fb", "jobs=a:3A2Fb="],
    ["a%2Fb", "jobs=a:252Fb="],
    ["a=b", "jobs=a:3Db="],
    [" a+b", "jobs=:20a:2Bb="],
    ["!~*'()", "jobs=:21:7E:2A:27:28:29="],
    ["\0\n", "jobs=:00:0A="],
    ["..", "jobs=..="],
    ["x-DLQ", "jobs=x-DLQ="],
    ["x-convert-RETRY", "jobs=x-convert-RETRY="],
    ["x-partition-0", "jobs=x:2Dpartition-0="],
    ["-partition-partition-", "jobs=:2Dpartition:2Dpartition-="],
    ["x-partition", "jobs=x-partition="],
    ["\u00e9", "jobs=:C3:A9="],
    ["e\u0301", "jobs=e:CC:81="],
    ["😀", "jobs=:F0:9F:98:80="],
    [0, "jobs=0="],
    [-7, "jobs=-7="],
    ["7", "jobs=7="],
    [2n ** 64n, "jobs=18446744073709551616="],
  ])("escapes %o as %s", (id, name) => {
    expect(jobs.for(id).name).toBe(name);
  });

  it("follows the family's name", () => {
    expect(jobs.named("persistent://a/b/work").for("x").name).toBe("persistent://a/b/work=x=");
  });

  it("allows 128 characters once escaped", () => {
    expect(jobs.for("a".repeat(128)).name).toHaveLength(134);
    expect(jobs.for(`${"/".repeat(42)}aa`).name).toHaveLength(134);
  });

  it.each<unknown>([
    "",
    "a".repeat(129),
    "/".repeat(43),
    "\ud83d",
    "a\ude00",
    undefined,
    null,
    true,
    1.5,
    Number.NaN,
    2 ** 53,
    {},
    [["a"]],
  ])("refuses the id %o", (id) => {
    const refusal = { name: "TypeError", code: "INVALID_TENANT_ID", message: expect.stringContaining("tenant's id") };
    expect(() => jobs.for(id as TenantId)).toThrow(expect.objectContaining(refusal));
  });

  it("gives each of 5,000 seeded ids an ordinary topic, from which the id can be read", () => {
    const pieces = [
      ...Array.from("aA0-_.:=/%2F é😀\n*"),
      "partition",
      "-partition-",
      "-DLQ",
      "-convert-RETRY",
      ":2D",
      "://",
    ];
    let seed = 145;
    const below = (limit: number): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % limit;
    };
    for (let round = 0; round < 5000; round++) {
      const id = Array.from({ length: 1 + below(8) }, () => pieces[below(pieces.length)]).join("");
      const name = TopicName.parse(jobs.for(id).name).toString();
      const suffix = ["", "-partition-3", "-convert-DLQ"][round % 3];
      const { escapedId = "", ...rest } = parseMemberName(name + suffix) ?? {};
      // An inverse shows that no two ids share a name.
      const read = decodeURIComponent(escapedId.replaceAll(":", "%"));
      expect([read, rest, partitionOf(name), isDeadLetterOrRetryTopic(name, "convert")]).toEqual([
        id,
        { family: "persistent://public/default/jobs", suffix },
        -1,
        false,
      ]);
    }
  });
});

describe("topicPer", () => {
  it.each<[string, object]>([
    ["topicPer", { topicPer: topicPer.of }],
    ["topicPer", { topicPer: null }],
    ["topicPer", { topicPer: { of: topicPer.of } }],
    ["topicPer", { topicPer: { ...topicPer, of: "tenant" } }],
    ["topicPer", { topicPer: { ...topicPer, subscription: "" } }],
    ["topicPer", { topicPer: { ...topicPer, weight: 2 } }],
    ["name", { name: "a=b" }],
    ["name", { name: "jobs-partition-0" }],
    ["name", { name: "jobs-DLQ" }],
    ["name", { name: "jobs-RETRY" }],
    ["name", { name: "non-persistent://a/b/jobs" }],
    ["name", { name: "topic://a/b/jobs" }],
  ])("refuses an invalid %s: %o", (option, given) => {
    expect(() => defineTopic({ name: "jobs", validator, topicPer, ...given })).toThrow(`${option} must be`);
  });

  it("is refused for a request, and under a non-persistent name", () => {
    const options = { name: "price", validator, reply: validator, topicPer };
    expect(() => defineRequest(options as never)).toThrow('unknown option "topicPer"');
    expect(() => jobs.named("non-persistent://a/b/jobs")).toThrow("persistent://");
  });

  it("makes a family of the definition and its other names, but not of a member or a dead letter topic", () => {
    const member = jobs.for("a");
    const topics = [
      jobs,
      jobs.named("a=b/c/work"),
      member,
      member.named("x/y/jobs=a="),
      jobs.named("jobs-convert-DLQ"),
    ];
    expect(topics.map(isFamily)).toEqual([true, true, false, false, false]);
    expect(defineTopic({ name: "jobs", validator })).not.toHaveProperty("for");
  });
});

describe("the tenant of a topic", () => {
  const parts = partsOf(jobs);

  it.each(["jobs=7=", "persistent://a/b/jobs=7=", "jobs=7=-partition-12"])("is the only one that %s takes", (name) => {
    for (const id of ["7", 7, 7n]) checkTenant(parts, name, id);
    for (const id of ["8", "07", "", undefined, [7], "\ud83d"]) {
      expect(() => checkTenant(parts, name, id)).toThrow("the topic's tenant");
    }
    expect(memberSubscriptionOf(parts, name)).toBe("convert");
  });

  it.each([
    ["jobs", parts],
    ["jobs=7=-convert-DLQ", parts],
    ["jobs=7=-partition-1-convert-RETRY", parts],
    ["jobs=7=", partsOf(defineTopic({ name: "jobs=7=", validator }))],
  ])("is not checked for %s, which is not a member", (name, given) => {
    expect(() => checkTenant(given, name, "8")).not.toThrow();
    expect(memberSubscriptionOf(given, name)).toBeUndefined();
  });
});
