import { expect, it } from "vitest";
import { readProperty } from "../../src/requests/wire/read-property.ts";
import { FakeConsumerBroker, takeAll } from "../consumer/consumer-fixture.ts";
import { batch, single } from "../consumer/entries.ts";

it.each([
  [{}, undefined],
  [{ "pw-kind": "req" }, "req"],
  [{ "pw-kind": "" }, ""],
  [{ trace: "é", "pw-pw-kin": "d", "pw-kind": "rep" }, "rep"],
  [{ trace: "1", "pw-kin": "d" }, undefined],
  [{ "pw-kinds": "req", other: "pw-kind" }, undefined],
])("reads pw-kind from %j as %j, in a batch and alone", async (given, expected) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  const properties = Object.entries(given).map(([key, value]) => ({ key, value }));
  broker.connection.deliver(
    batch(0, ["pw-kind", "", "pw-kind"], { singles: [{ properties }, {}, { properties, partitionKey: "k" }] }),
    single(1, "pw-kind", { metadata: { properties } }),
  );
  const messages = await takeAll(consumer);
  const kinds = [expected, undefined, expected, expected];
  expect(messages.map((message) => readProperty(message, "pw-kind"))).toEqual(kinds);
  expect(messages.map((message) => message.properties["pw-kind"])).toEqual(kinds);
});

it("reads the properties that an interceptor has defined", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  broker.connection.deliver(batch(0, ["a"]));
  const message = Object.defineProperty(await consumer.receive(), "properties", { value: { "pw-kind": "req" } });
  expect(readProperty(message, "pw-kind")).toBe("req");
});
