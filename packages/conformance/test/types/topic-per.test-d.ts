import { type PulsarClient, Schema } from "@pulsewire/client";
import type { ExpressPulsar } from "@pulsewire/express";
import { defineTopic, type InputOf, type TopicFamily, type TopicPer, type ValueOf } from "@pulsewire/protocol/topics";
import { expectTypeOf, it } from "vitest";
import { z } from "zod";

const validator = z.object({ tenant: z.string(), pages: z.number().default(1) });
type Job = { tenant: string; pages: number };
const subscription = "convert";
const jobs = defineTopic({ name: "jobs", validator, topicPer: { of: (job) => job.tenant, subscription } });

declare const topicPer: TopicPer<Job>;
declare const client: PulsarClient;
declare const pulsar: ExpressPulsar;

it("gives `of` the validated value", () => {
  const name = "jobs";
  defineTopic({
    name,
    validator,
    key: (job) => job.pages,
    topicPer: { of: (job) => (expectTypeOf(job).toEqualTypeOf<Job>() ? 1 : 2n), subscription },
  });
  const notes = defineTopic({
    name,
    schema: Schema.string,
    topicPer: { of: (note) => (expectTypeOf(note).toEqualTypeOf<string>() ? note : ""), subscription },
  });
  expectTypeOf(notes.for("a").parse("")).toEqualTypeOf<string>();
  // @ts-expect-error: an unknown field.
  defineTopic({ name, validator, topicPer: { of: (job) => job.customer, subscription } });
  // @ts-expect-error: every value needs a tenant.
  defineTopic({ name, validator, topicPer: { of: (job) => job.tenant.at(0), subscription } });
  // @ts-expect-error: no subscription.
  defineTopic({ name, validator, topicPer: { of: () => "a" } });
});

it("has `for` only on a family, under any name", () => {
  expectTypeOf(jobs.named("other")).toExtend<TopicFamily<Job>>();
  expectTypeOf(jobs.for("a")).not.toHaveProperty("for");
  expectTypeOf(jobs.for("a").named("other")).not.toHaveProperty("for");
  expectTypeOf(defineTopic({ name: "jobs", validator })).not.toHaveProperty("for");
  expectTypeOf(defineTopic({ name: "jobs", validator, topicPer: undefined })).not.toHaveProperty("for");
  expectTypeOf(defineTopic({ name: "jobs", validator, topicPer })).toHaveProperty("for");
  expectTypeOf(defineTopic({ name: "notes", schema: Schema.string })).not.toHaveProperty("for");
  // @ts-expect-error: a missing id.
  jobs.for(undefined);
});

it("gives a member the family's types", async () => {
  const topic = jobs.for(7);
  expectTypeOf<ValueOf<typeof topic>>().toEqualTypeOf<Job>();
  expectTypeOf<InputOf<typeof topic>>().toEqualTypeOf<InputOf<typeof jobs>>();
  expectTypeOf(
    (await (await client.createReader({ topic, startMessageId: "earliest" })).readNext()).value,
  ).toEqualTypeOf<Job | null>();
});

it("types the routes of a caller's own tenant", () => {
  pulsar.publish({ topic: ({ hostname }) => jobs.for(hostname) });
  pulsar.publish({ topic: ({ hostname }) => jobs.for(hostname), body: ({ hostname }) => ({ tenant: hostname }) });
  // @ts-expect-error: the body does not fit.
  pulsar.publish({ topic: ({ hostname }) => jobs.for(hostname), body: () => ({ tenant: true }) });
  pulsar.sse({
    topic: ({ hostname }) => jobs.for(hostname),
    map: ({ value }) => expectTypeOf(value.pages).toEqualTypeOf<number>(),
  });
});
