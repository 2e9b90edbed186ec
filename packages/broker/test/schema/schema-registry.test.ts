import { type SchemaInfo, type SchemaType, ServerError } from "@pulsewire/protocol";
import { ManualClock, packKeyValueSchema } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { SchemaRegistry } from "../../src/schema/schema-registry.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { Storage } from "../../src/storage/storage.ts";

const TOPIC = "persistent://public/default/t";

function registry(storage: Storage = new MemoryStorage()): SchemaRegistry {
  return new SchemaRegistry({ storage, clock: new ManualClock(1_000_000) });
}

function info(type: SchemaType, definition: unknown = "", properties: Record<string, string> = {}): SchemaInfo {
  const text = typeof definition === "string" ? definition : JSON.stringify(definition);
  return { name: "any", type, schemaData: Buffer.from(text), properties };
}

const record = (...fields: object[]): object => ({ type: "record", name: "R", fields });
const A = { name: "a", type: "int" };
const B = { name: "b", type: "string" };
const B_WITH_DEFAULT = { name: "b", type: "string", default: "" };
const refusal = (message?: string, httpStatus = 409): unknown =>
  expect.objectContaining({
    serverError: ServerError.IncompatibleSchema,
    httpStatus,
    ...(message === undefined ? {} : { message }),
  });

it("numbers versions from 0 and reuses the version of an identical schema", () => {
  const schemas = registry();
  expect(schemas.latest(TOPIC)).toBeUndefined();
  expect(schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true, "me")).toBe(0);
  expect(schemas.getOrAdd(TOPIC, info("AVRO", record(A, B_WITH_DEFAULT)), "FULL", true)).toBe(1);
  expect(schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true)).toBe(0);
  expect(schemas.latest(TOPIC)?.version).toBe(1);
  expect(schemas.byVersion(TOPIC, 0)).toEqual({
    version: 0,
    schema: { name: "public/default/t", type: "AVRO", schemaData: info("AVRO", record(A)).schemaData, properties: {} },
    timestampMs: 1_000_000,
    isDeleted: false,
    user: "me",
  });
  expect(schemas.byVersion(TOPIC, 2)).toBeUndefined();
  expect(schemas.all(TOPIC).map(({ version }) => version)).toEqual([0, 1]);
  expect(schemas.versionOf(TOPIC, info("AVRO", record(A, B_WITH_DEFAULT)))).toBe(1);
  expect(schemas.versionOf(TOPIC, info("JSON", record(A)))).toBeUndefined();
});

it("keeps one list for a topic, its partitions and its short names", () => {
  const schemas = registry();
  schemas.getOrAdd(`${TOPIC}-partition-3`, info("STRING"), "FULL", true);
  expect(schemas.latest(TOPIC)?.version).toBe(0);
  expect(schemas.latest("public/default/t")?.version).toBe(0);
  expect(schemas.latest("t")?.schema.name).toBe("public/default/t");
  expect(schemas.latest("t2")).toBeUndefined();
});

it("ignores whitespace, key order and docs when comparing definitions", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("JSON", record(A)), "FULL", true);
  const same = `{ "fields": [ {"type": "int", "name": "a", "doc": "x"} ], "name": "R", "type": "record" }`;
  expect(schemas.getOrAdd(TOPIC, info("JSON", same, { p: "q" }), "ALWAYS_INCOMPATIBLE", true)).toBe(0);
});

it("rejects a different type with Pulsar's message", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("STRING"), "FULL", true);
  const message = "Incompatible schema: exists schema type STRING, new schema type INT32";
  expect(() => schemas.getOrAdd(TOPIC, info("INT32"), "FULL", true)).toThrow(refusal(message));
  expect(() => schemas.getOrAdd(TOPIC, info("INT32"), "BACKWARD_TRANSITIVE", true)).toThrow(refusal(message));
  expect(() => schemas.checkConsumer(TOPIC, info("INT32"), "FULL")).toThrow(refusal(message));
  expect(schemas.getOrAdd(TOPIC, info("INT32"), "ALWAYS_COMPATIBLE", true)).toBe(1);
});

it("adds no version when auto-update is disabled", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true);
  expect(schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", false)).toBe(0);
  expect(() => schemas.getOrAdd(TOPIC, info("AVRO", record(A, B_WITH_DEFAULT)), "FULL", false)).toThrow(
    refusal("Schema not found and schema auto updating is disabled."),
  );
});

it.each([
  ["BACKWARD", record(A, B), record(A), record(A, B_WITH_DEFAULT, { name: "c", type: "int" })],
  ["FORWARD", record(A), record(A, B), record(B)],
  ["FULL", record(A), record(A, B_WITH_DEFAULT), record(A, B)],
] as const)("checks %s against the latest", (strategy, first, good, bad) => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("AVRO", first), strategy, true);
  expect(schemas.conflictOf(TOPIC, info("AVRO", good), strategy)).toBeUndefined();
  expect(schemas.conflictOf(TOPIC, info("AVRO", bad), strategy)).toMatch(/Unable to read schema/);
  expect(() => schemas.getOrAdd(TOPIC, info("AVRO", bad), strategy, true)).toThrow(refusal());
  expect(schemas.getOrAdd(TOPIC, info("AVRO", good), strategy, true)).toBe(1);
});

it("checks transitive strategies against every version since the last deletion", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "BACKWARD", true);
  schemas.getOrAdd(TOPIC, info("AVRO", record(A, B_WITH_DEFAULT)), "BACKWARD", true);
  const third = info("AVRO", record(A, B));
  expect(schemas.conflictOf(TOPIC, third, "BACKWARD")).toBeUndefined();
  expect(schemas.conflictOf(TOPIC, third, "BACKWARD_TRANSITIVE")).toMatch(/Unable to read schema/);
  expect(() => schemas.getOrAdd(TOPIC, third, "BACKWARD_TRANSITIVE", true)).toThrow(
    /^Error during schema compatibility check with strategy BACKWARD_TRANSITIVE: org\.apache\.avro\.SchemaValidationException/,
  );
  schemas.delete(TOPIC, false);
  expect(schemas.getOrAdd(TOPIC, third, "BACKWARD_TRANSITIVE", true)).toBe(3);
});

it("hides versions before a tombstone and continues the numbering", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true);
  expect(schemas.delete(TOPIC, false)).toBe(1);
  expect(schemas.latest(TOPIC)).toBeUndefined();
  expect(schemas.all(TOPIC)).toEqual([]);
  expect(schemas.byVersion(TOPIC, 0)).toBeUndefined();
  expect(schemas.byVersion(TOPIC, 1)).toBeUndefined();
  expect(schemas.getOrAdd(TOPIC, info("STRING"), "FULL", true)).toBe(2);
  expect(schemas.all(TOPIC).map(({ version }) => version)).toEqual([2]);
});

it("deletes the whole history with force", () => {
  const storage = new MemoryStorage();
  const schemas = registry(storage);
  schemas.getOrAdd(TOPIC, info("STRING"), "FULL", true);
  schemas.delete(TOPIC, true);
  expect(storage.metadata.list("/schemas")).toEqual([]);
  expect(schemas.getOrAdd(TOPIC, info("INT8"), "FULL", true)).toBe(0);
});

it("restores all versions after a restart", () => {
  const storage = new MemoryStorage();
  const before = registry(storage);
  before.getOrAdd(TOPIC, info("STRING"), "FULL", true);
  before.delete(TOPIC, false);
  for (let i = 0; i < 12; i++) {
    before.getOrAdd(TOPIC, info("AVRO", record(A, { ...B_WITH_DEFAULT, name: `f${i}` }), { n: `${i}` }), "FULL", true);
  }
  const after = registry(storage);
  expect(after.all(TOPIC)).toEqual(before.all(TOPIC));
  expect(after.latest(TOPIC)?.version).toBe(13);
  expect(after.latest(TOPIC)?.schema.properties).toEqual({ n: "11" });
});

it("keeps its own copy of a definition", () => {
  const schemas = registry();
  const schema = info("AVRO", record(A));
  schemas.getOrAdd(TOPIC, schema, "FULL", true);
  schema.schemaData.fill(0);
  expect(schemas.versionOf(TOPIC, info("AVRO", record(A)))).toBe(0);
});

it.each([
  [
    info("AVRO", "no"),
    "Invalid schema definition data for AVRO schema: invalid JSON at line 1, column 1: expected a value",
  ],
  [
    info("JSON", "no"),
    "Invalid schema definition data for JSON schema: invalid JSON at line 1, column 1: expected a value",
  ],
  [info("PROTOBUF", '"Nope"'), 'Invalid schema definition data for PROTOBUF schema: Undefined name: "Nope"'],
  [info("AVRO", ["null", "int"]), "Avro schema typed [UNION] is not supported"],
  [info("STRING", "x"), "Invalid schema definition data for string schema : 'x'"],
  [
    info("INT32", "xy"),
    "Invalid schema definition data for primitive schemas :length of schema data should be zero, but 2 bytes is found",
  ],
  [info("AUTO_CONSUME"), "Schema AUTO_CONSUME is a client-side schema type"],
  [info("PROTOBUF_NATIVE", "{}"), "deserialize ProtobufNative Schema failed"],
  [packKeyValueSchema({ key: info("STRING"), value: info("AVRO", "no"), encodingType: "INLINE" }), undefined],
])("rejects an invalid definition: %#", (schema, message) => {
  const schemas = registry();
  expect(() => schemas.getOrAdd(TOPIC, schema, "ALWAYS_COMPATIBLE", true)).toThrow(refusal(message, 422));
  expect(() => schemas.conflictOf(TOPIC, schema, "ALWAYS_COMPATIBLE")).toThrow(refusal(message, 422));
  expect(schemas.all(TOPIC)).toEqual([]);
});

it("accepts Python's string schema and the bytes schema", () => {
  const schemas = registry();
  expect(schemas.getOrAdd(TOPIC, info("STRING", "null"), "FULL", true)).toBe(0);
  expect(schemas.getOrAdd(TOPIC, info("STRING"), "FULL", true)).toBe(1);
  expect(schemas.getOrAdd("bytes", info("NONE"), "FULL", true)).toBe(0);
});

it("rejects a changed primitive under ALWAYS_INCOMPATIBLE", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("STRING"), "FULL", true);
  expect(() => schemas.getOrAdd(TOPIC, info("STRING", "null"), "ALWAYS_INCOMPATIBLE", true)).toThrow(
    refusal("Schema compatibility strategy is ALWAYS_INCOMPATIBLE"),
  );
});

it("checks both parts of a key/value schema", () => {
  const schemas = registry();
  const pair = (key: SchemaInfo, value: SchemaInfo): SchemaInfo =>
    packKeyValueSchema({ key, value, encodingType: "SEPARATED" });
  schemas.getOrAdd(TOPIC, pair(info("STRING"), info("AVRO", record(A))), "FULL", true);
  expect(
    schemas.conflictOf(TOPIC, pair(info("STRING"), info("AVRO", record(A, B_WITH_DEFAULT))), "FULL"),
  ).toBeUndefined();
  expect(schemas.conflictOf(TOPIC, pair(info("STRING"), info("AVRO", record(A, B))), "FULL")).toMatch(
    /Unable to read schema/,
  );
  expect(() => schemas.getOrAdd(TOPIC, pair(info("INT32"), info("AVRO", record(B))), "FULL", true)).toThrow(
    refusal(
      "Key schemas or Value schemas are different schema type, from key schema type is STRING and to key schema is INT32, from value schema is AVRO and to value schema is AVRO",
    ),
  );
});

it("accepts a consumer that can read the latest schema", () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("AVRO", record(A, B)), "FULL", true);
  schemas.checkConsumer(TOPIC, info("AVRO", record(A)), "FULL");
  schemas.checkConsumer(TOPIC, info("AVRO", record(A)), "FORWARD");
  expect(() => schemas.checkConsumer(TOPIC, info("AVRO", record(A)), "FULL_TRANSITIVE")).toThrow(refusal());
  expect(() => schemas.checkConsumer(TOPIC, info("AVRO", record({ name: "c", type: "int" })), "FORWARD")).toThrow(
    refusal(),
  );
  expect(schemas.all(TOPIC)).toHaveLength(1);
});

it("rejects a consumer with a schema on an active topic without one", () => {
  const schemas = registry();
  expect(() => schemas.checkConsumer(TOPIC, info("INT8"), "FULL")).toThrow(
    refusal("Failed to add schema to an active topic with empty(BYTES) schema: new schema type INT8"),
  );
  schemas.checkConsumer(TOPIC, info("INT8"), "ALWAYS_COMPATIBLE");
});

it("fails as Pulsar does on an invalid default value", () => {
  const schemas = registry();
  const invalid = info("AVRO", record(A, { ...B_WITH_DEFAULT, default: 5 }));
  expect(schemas.getOrAdd("first", invalid, "FULL", true)).toBe(0);
  schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true);
  expect(() => schemas.getOrAdd(TOPIC, invalid, "FULL", true)).toThrow(
    expect.objectContaining({ serverError: ServerError.UnknownError }),
  );
});

it("rejects deeply nested definitions without a stack overflow", { timeout: 30_000 }, () => {
  const schemas = registry();
  schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true);
  const nested = `${'{"type":"array","items":'.repeat(5000)}"int"${"}".repeat(5000)}`;
  expect(() => schemas.getOrAdd(TOPIC, info("AVRO", nested), "FULL", true)).toThrow(refusal(undefined, 422));
  const chain = (type: string): object =>
    record(
      ...Array.from({ length: 2500 }, (_, i) => ({
        name: `f${i}`,
        type: { type: "record", name: `C${i}`, fields: [{ name: "x", type: i === 0 ? type : `C${i - 1}` }] },
      })),
      { name: "last", type: ["null", "C2499"] },
    );
  schemas.getOrAdd("deep", info("AVRO", chain("int")), "FULL", true);
  expect(schemas.conflictOf("deep", info("AVRO", chain("string")), "FULL")).toMatch(/Unable to read schema/);
});

it("validates nested record defaults without exponential work", () => {
  const schemas = registry();
  const types = Array.from({ length: 64 }, (_, i) => {
    const inner = i === 0 ? "int" : `C${i - 1}`;
    const value = i === 0 ? 1 : {};
    const fields = ["left", "right"].map((name) => ({ name, type: inner, default: value }));
    return { name: `f${i}`, type: { type: "record", name: `C${i}`, fields } };
  });
  schemas.getOrAdd(TOPIC, info("AVRO", record(A)), "FULL", true);
  const next = record(A, ...types.map((field) => ({ ...field, default: {} })));
  expect(schemas.getOrAdd(TOPIC, info("AVRO", next), "FULL", true)).toBe(1);
});
