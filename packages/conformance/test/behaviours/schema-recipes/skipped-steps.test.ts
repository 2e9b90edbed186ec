// @module-tag long-on-pulsar
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { definitionOf } from "./guide.ts";

const RENAME = "Renaming a field";

function refusal(message: RegExp): object {
  return { code: "INCOMPATIBLE_SCHEMA", message: expect.stringMatching(message) };
}

onEachBroker("a schema change that skips a step", (behaviour) => {
  // The advice in each error is the recipe that recipes.test.ts follows.
  for (const [heading, last, message] of [
    ["Removing a field", "step2", /field "fax".*first deploy .* with a default/],
    [RENAME, "step2", /field "cents".*write both names.*whenMissing/],
    ["Replacing a type", "step2", /field "shop".*write both names.*whenMissing/],
    ["Widening a type", "after", /field "quantity".*consumers first.*BACKWARD/],
    ["Adding a kind of event", "after", /kind.*cents.*consumers first.*BACKWARD/],
  ] as const) {
    behaviour(`refuses an early producer when ${heading.toLowerCase()}`, async (context) => {
      const client = context.connect();
      const start = (version: string) => client.createProducer({ topic: definitionOf(context, heading, version) });
      await start("before");
      await expect(start(last)).rejects.toMatchObject(refusal(message));
    });
  }

  for (const [heading, message] of [
    ["Removing a field", /field "fax"/],
    [RENAME, /field "cents"/],
  ] as const) {
    behaviour(`refuses a consumer that goes back two steps after ${heading.toLowerCase()}`, async (context) => {
      const client = context.connect();
      for (const version of ["before", "step1", "step2", "step1", "before"]) {
        await client.createProducer({ topic: definitionOf(context, heading, version) });
      }
      const topic = definitionOf(context, heading, "before");
      await expect(client.subscribe({ topic, subscription: "billing" })).rejects.toMatchObject(refusal(message));
    });
  }

  for (const [title, heading, field, message, advised] of [
    ["a new required field", "Adding a field", { note: z.string() }, /field "note".*give it a default/, "after"],
    ["another type", "Replacing a type", { shop: z.string() }, /field "shop".*Add a field.*whenMissing/, "step1"],
  ] as const) {
    behaviour(`refuses ${title}, and accepts what the error advises`, async (context) => {
      const client = context.connect();
      await client.createProducer({ topic: definitionOf(context, heading, "before") });
      const topic = defineTopic({ name: context.topic, validator: z.object({ id: z.int(), ...field }) });
      await expect(client.createProducer({ topic })).rejects.toMatchObject(refusal(message));
      await expect(client.subscribe({ topic, subscription: "billing" })).rejects.toMatchObject(refusal(message));
      await client.createProducer({ topic: definitionOf(context, heading, advised) });
    });
  }

  behaviour("keeps a stored value when a rename follows the error's advice", async (context) => {
    const client = context.connect();
    const options = { subscription: "billing", subscriptionInitialPosition: "Earliest" } as const;
    const producer = await client.createProducer({ topic: definitionOf(context, RENAME, "before") });
    await producer.send({ value: { id: 7, cents: 5 } });

    const renamed = definitionOf(context, RENAME, "final");
    const advice = refusal(/field "amount".*write both names.*whenMissing.*a default would hide the stored value/);
    await expect(client.createProducer({ topic: renamed })).rejects.toMatchObject(advice);
    await expect(client.subscribe({ topic: renamed, ...options })).rejects.toMatchObject(advice);
    const validator = z.object({ id: z.int(), amount: z.int().default(0) });
    const withDefault = client.createProducer({ topic: defineTopic({ name: context.topic, validator }) });
    await expect(withDefault).rejects.toMatchObject(refusal(/field "cents".*write both names.*whenMissing/));

    for (const version of ["step1", "step2"]) {
      const topic = definitionOf(context, RENAME, version);
      await client.createProducer({ topic });
      const consumer = await client.subscribe({ topic, ...options });
      expect((await consumer.receive()).value).toMatchObject({ id: 7, amount: 5 });
      await consumer.close();
    }
  });
});
