import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, it } from "vitest";
import { z } from "zod";
import { UNBATCHED } from "../../src/hidden-options/sending.ts";
import { groupOrderingKey } from "../../src/key-groups.ts";
import { withDefinedKey } from "../../src/producer/defined-message.ts";
import { applyProducerDefinition } from "../../src/producer/definition-options.ts";
import { resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { withProducerDefaults } from "../../src/requests/producer-defaults.ts";
import { TOPIC } from "../test-kit.ts";
import { FakeBroker } from "./producer-fixture.ts";

/** A value's first letter is its key. With two groups, a and g are in one, and c and d in the other. */
const define = (keyGroups: number | undefined, name = TOPIC) =>
  defineTopic({ name, validator: z.string(), avroDefinition: false, key: (value) => value[0], keyGroups });

/** Returns the values of each entry that the broker receives. */
async function entriesOf(options: object, messages: readonly (string | object)[]): Promise<string[]> {
  const broker = new FakeBroker();
  const producer = await broker.create(options as never);
  for (const each of messages)
    producer.send((typeof each === "string" ? { value: each } : each) as never).catch(() => {});
  await broker.clock.advance(10);
  return broker.connection.sends().map((entry) => entry.messages.map(({ text }) => JSON.parse(text)).join(" "));
}

const optionsOf = (more = {}) => applyProducerDefinition({ topic: define(2), ...more });

function orderingKeyOf(topic: ReturnType<typeof define>, message: object): string | undefined {
  const { orderingKey } = withDefinedKey(message as never, resolveProducerOptions(applyProducerDefinition({ topic })));
  return orderingKey && Buffer.from(orderingKey).toString();
}

it.each([
  ["tea-shop", 16, "pw-group-8/16"],
  ["zoë", 64, "pw-group-23/64"],
])("gives %s the ordering key that the reference lists for %i groups", (key, count, expected) => {
  expect(String(groupOrderingKey(key, count))).toBe(expected);
});

it("batches by group, and keeps the order within each", async () => {
  expect(await entriesOf(optionsOf(), ["a1", "c1", "g1", "", "d1", "a2"])).toEqual(["", "c1 d1", "a1 g1 a2"]);
});

it("stores messages in the order of the application's sequence ids", async () => {
  const messages = ["a1", "c1", "g1"].map((value, sequenceId) => ({ value, sequenceId }));
  expect(await entriesOf(optionsOf(), messages)).toEqual(["a1", "c1", "g1"]);
  expect(await entriesOf(optionsOf({ initialSequenceId: 5 }), ["a1", "a2", "c1", "g1"])).toEqual(["a1 a2", "c1", "g1"]);
});

it("keeps that order with KeyBased batching, which would batch by group", async () => {
  const messages = ["a1", "c1", "g1"].map((value, sequenceId) => ({ value, sequenceId }));
  const given = { batchingType: "KeyBased" } as const;
  expect(await entriesOf(optionsOf(given), messages)).toEqual(["a1", "c1", "g1"]);
  const ofProxy = { ...withProducerDefaults(TOPIC, given, define(2)), topic: TOPIC };
  expect(await entriesOf(ofProxy, messages)).toEqual(["a1", "c1", "g1"]);
});

it("keeps a key in order around a message that shares no batch", async () => {
  const options = { ...withProducerDefaults(TOPIC, {}, define(2)), topic: TOPIC };
  const messages = ["a1", "g1", { value: "a2", [UNBATCHED]: true }, "a3", "g2"];
  expect(await entriesOf(options, messages)).toEqual(["a1 g1", "a2", "a3 g2"]);
});

it.each([{ batchingMaxMessages: 3 }, { batchingMaxBytes: 13 }])("gives each group the limit %j", async (limit) => {
  const values = ["a1", "c1", "g1", "d1", "a2", "a3"];
  expect(await entriesOf(optionsOf(limit), values)).toEqual(["c1 d1", "a1 g1 a2", "a3"]);
});

it("does not wait for the publish delay while its open batches use up the memory limit", async () => {
  const broker = new FakeBroker(20_000);
  const limits = { batchingMaxBytes: 3000, batchingMaxPublishDelayMs: 1000, blockIfQueueFull: true };
  const producer = await broker.create(applyProducerDefinition({ topic: define(64), ...limits }) as never);
  for (const key of "abcdefghijklmnopqrstuvwxyz") producer.send({ value: key.repeat(1000) }).catch(() => {});
  await broker.clock.advance(10);
  expect(broker.connection.sends()).not.toHaveLength(0);
});

it("gives a tombstone the group of its key", () => {
  expect(orderingKeyOf(define(16), { key: "a", value: null })).toBe(orderingKeyOf(define(16), { value: "a1" }));
  expect(orderingKeyOf(define(16), { key: "a", value: null })).toMatch(/^pw-group-/);
});

it("sends no group without the option, without a key, or to a scalable or non-persistent topic", () => {
  expect(orderingKeyOf(define(undefined), { value: "a1" })).toBeUndefined();
  expect(orderingKeyOf(define(16), { value: "" })).toBeUndefined();
  for (const domain of ["topic", "non-persistent"])
    expect(orderingKeyOf(define(16, `${domain}://public/default/t`), { value: "a1" })).toBeUndefined();
});

it("replaces the group that a received message had on another topic", () => {
  const received = { value: "a1", orderingKey: Buffer.from("pw-group-63/64") };
  expect(orderingKeyOf(define(1), received)).toBe("pw-group-0/1");
  expect(orderingKeyOf(define(undefined), received)).toBeUndefined();
});

it("rejects the application's own ordering key", () => {
  const message = { value: "a1", orderingKey: Buffer.from("mine") };
  expect(() => orderingKeyOf(define(16), message)).toThrow("orderingKey must be omitted");
  expect(orderingKeyOf(define(undefined), message)).toBe("mine");
});

it.each([0, 1025, 1.5, "16", null])("rejects keyGroups: %o", (keyGroups) => {
  expect(() => define(keyGroups as number)).toThrow("an integer from 1 to 1024");
});

it("rejects keyGroups without a key", () => {
  expect(() => defineTopic({ name: TOPIC, validator: z.string(), keyGroups: 16 })).toThrow("omitted unless key is set");
});
