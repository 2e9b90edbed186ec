import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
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
