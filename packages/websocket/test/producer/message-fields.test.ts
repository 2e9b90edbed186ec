import { parsePublish } from "@pulsewire/protocol/websocket";
import { describe, expect, it } from "vitest";
import type { ProducerMessage } from "../../src/producer/producer-message.ts";
import { encodeValue, toPublishFields } from "../../src/producer/publish-fields.ts";
import { Schema } from "../../src/schema/schema.ts";

it("encodes every field in the service's format", () => {
  const fields = toPublishFields({
    value: "a",
    key: "",
    properties: { a: "1" },
    eventTime: new Date("2021-10-29T16:01:38.967Z"),
    deliverAfterMs: 1.5,
    replicationClusters: ["c1"],
  });
  expect(parsePublish(JSON.stringify({ payload: "YQ==", context: "1", ...fields }))).toMatchObject({
    kind: "publish",
    key: "",
    properties: { a: "1" },
    eventTimeMs: Date.parse("2021-10-29T16:01:38.967Z"),
    deliverAfterMs: 2,
    replicationClusters: ["c1"],
  });
});

it("sends a negative delay as 0", () => {
  expect(toPublishFields({ value: "a", deliverAfterMs: -5 }).deliverAfterMs).toBe(0);
});

describe("validation before sending", () => {
  const wrong: readonly (readonly [string, Record<string, unknown>])[] = [
    ["key", { key: new Uint8Array() }],
    ["properties", { properties: null }],
    ["properties", { properties: ["a"] }],
    ["properties.a", { properties: { a: null } }],
    ["properties.b", { properties: { a: "1", b: 5 } }],
    ["replicationClusters", { replicationClusters: "c1" }],
    ["replicationClusters", { replicationClusters: [null] }],
    ["eventTime", { eventTime: new Date(Number.NaN) }],
    ["eventTime", { eventTime: -1 }],
    ["deliverAt", { deliverAt: Number.POSITIVE_INFINITY }],
    ["deliverAfterMs", { deliverAfterMs: Number.NaN }],
    ["deliverAfterMs", { deliverAfterMs: Number.NEGATIVE_INFINITY }],
    ["deliverAfterMs", { deliverAfterMs: "-1" }],
    ["deliverAfterMs", { deliverAfterMs: 5, deliverAt: 5 }],
  ];

  it.each(wrong)("rejects %s in %o", (field, message) => {
    const refused = expect.objectContaining({
      code: "INVALID_MESSAGE",
      message: expect.stringMatching(new RegExp(`^${field.replace(".", "\\.")} must be `)) as string,
    }) as Error;
    expect(() => toPublishFields({ value: "a", ...message } as ProducerMessage<string>)).toThrow(refused);
  });

  it("rejects a null value", () => {
    expect(() => encodeValue({ value: null as never }, { schema: Schema.string })).toThrow(
      "value must be set, got null",
    );
  });

  it("rejects a value that the schema cannot encode", () => {
    const refused = expect.objectContaining({ code: "SCHEMA_SERIALIZATION" }) as Error;
    expect(() => encodeValue({ value: 5 as never }, { schema: Schema.string })).toThrow(refused);
    const wrongSchema = { info: undefined, encode: () => "text" as never, decode: () => "" };
    expect(() => encodeValue({ value: "a" }, { schema: wrongSchema })).toThrow(refused);
  });
});

it("does not forward another message's id", () => {
  expect(toPublishFields({ value: "", properties: { a: "1", PULSEWIRE_ID: "id" } }).properties).toEqual({ a: "1" });
});
