import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { MEMBER } from "../../src/hidden-options/sending.ts";
import { withDefinedKey } from "../../src/producer/defined-message.ts";
import { memberOf } from "../../src/producer/tenants/member-of.ts";

const topicPer = { of: (id: string) => id, subscription: "convert" };
const jobs = defineTopic({ name: "jobs", validator: z.string(), topicPer });
const parts = partsOf(jobs);

it("keeps the topics of two families with one definition apart", () => {
  const tenancies = ["jobs", "mails"].map((name) => ({ parts, family: jobs.named(name) }));
  const members = [...tenancies, ...tenancies].map((tenancy) => memberOf(tenancy, tenancy.family.name, "a"));
  expect(members).toEqual(["jobs=a=", "mails=a=", "jobs=a=", "mails=a="]);
});

it("refuses another tenant's value every time", () => {
  const tenancy = { parts, family: undefined };
  for (let round = 0; round < 2; round++) {
    expect(memberOf(tenancy, "jobs=a=", "a")).toBe("jobs=a=");
    expect(() => memberOf(tenancy, "jobs=a=", "b")).toThrow("must belong to the topic's tenant");
  }
});

it("remembers only the id that it has checked", () => {
  const ids = ["b", "a"];
  const tenancy = { parts: { ...parts, topicPer: { ...topicPer, of: () => ids.shift() ?? "b" } }, family: undefined };
  expect(() => memberOf(tenancy, "jobs=a=", "")).toThrow("must belong to the topic's tenant");
});

it("tells ids apart by their text, and refuses the invalid ones after their valid forms", () => {
  const tenancy = { parts, family: jobs };
  const member = (id: unknown) => memberOf(tenancy, "jobs", id);
  expect([1, "1", 1n, 0, -0, "-0"].map(member)).toEqual(["1", "1", "1", "0", "0", "-0"].map((id) => `jobs=${id}=`));
  for (const id of [[1], 1.5, undefined]) expect(() => member(id)).toThrow("the tenant's id");
});

it.each([
  ["without a key", undefined],
  ["with a key", (id: string) => id],
])("sends the value that chose the tenant, if a getter returns another each time, %s", (_name, key) => {
  const family = defineTopic({ name: "jobs", validator: z.string(), topicPer, key });
  const definition = partsOf(family);
  const options = { topic: "jobs", definition, schema: definition.schema, tenancy: { parts: definition, family } };
  let reads = 0;
  const given = {
    get value() {
      return `t${reads++}`;
    },
  };
  const message = withDefinedKey(given, options as never);
  expect(message[MEMBER]).toBe(`jobs=${message.value}=`);
});
