import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { applyProducerDefinition } from "../../src/producer/definition-options.ts";
import { TOPIC } from "../test-kit.ts";
import { FakeBroker, send } from "./producer-fixture.ts";

const validator = z.object({ id: z.unknown() });

async function create(key: ((value: { id?: unknown }) => unknown) | undefined, options: object = {}) {
  const broker = new FakeBroker();
  const topic = defineTopic({ name: TOPIC, validator, avroDefinition: false, key: key as never });
  const producer = await broker.create(applyProducerDefinition({ topic, ...options }));
  /** Returns the metadata of the message's entry. */
  const publish = async (message: object) => {
    void send(producer, message as never);
    await broker.clock.advance(10);
    return broker.connection.sends().at(-1)?.metadata;
  };
  return { producer, publish };
}

it.each([
  [0, "0"],
  [0n, "0"],
  ["", ""],
  [null, undefined],
  [undefined, undefined],
])("publishes a definition's key of %o as %o", async (key, partitionKey) => {
  const { publish } = await create(() => key);
  const metadata = await publish({ value: { id: 1 } });
  expect([metadata?.sequenceId, metadata?.partitionKey]).toEqual([0, partitionKey]);
});
