import { partsOf } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { applyProducerDefinition } from "../../src/producer/definition-options.ts";
import { schemaOfDefinition } from "../../src/schema/definition-schema.ts";
import { TOPIC } from "../test-kit.ts";
import { FakeBroker, send } from "./producer-fixture.ts";

const validator = z.object({ id: z.number().default(Math.random) });

async function create(key: ((value: { id: number }) => unknown) | undefined, options: object = {}) {
  const broker = new FakeBroker();
  const topic = defineTopic({ name: TOPIC, validator, avroDefinition: false, key: key as never });
  const producer = await broker.create(applyProducerDefinition({ topic, ...options }));
  /** Returns the entry that the broker receives. */
  const publish = async (message: object) => {
    void send(producer, message as never);
    await broker.clock.advance(10);
    return broker.connection.sends().at(-1);
  };
  return { publish, schema: schemaOfDefinition(partsOf(topic)) };
}

it.each([
  [0, "0"],
  [0n, "0"],
  ["", ""],
  [null, undefined],
  [undefined, undefined],
])("publishes a definition's key of %o as %o", async (key, partitionKey) => {
  const { publish } = await create(() => key);
  const entry = await publish({ value: { id: 1 } });
  expect([entry?.sequenceId, entry?.metadata.partitionKey]).toEqual([0, partitionKey]);
});

it("publishes the value from which it took the key, if a default generates that key", async () => {
  const { publish } = await create(({ id }) => id);
  const entry = await publish({ value: {} });
  expect(entry?.messages[0]?.text).toBe(`{"id":${entry?.metadata.partitionKey}}`);
});

it("accepts the definition's own key and schema, as in a received message that is passed on", async () => {
  const { publish, schema } = await create(({ id }) => id);
  const entry = await publish({ value: { id: 1 }, key: "1", schema });
  expect(entry?.metadata.partitionKey).toBe("1");
});

it("leaves the key and the batching to the application if the definition has no key", async () => {
  const { publish } = await create(undefined, { batchingType: "MixedKeys" });
  const entry = await publish({ value: { id: 1 }, key: "mine" });
  expect(entry?.metadata.partitionKey).toBe("mine");
});
