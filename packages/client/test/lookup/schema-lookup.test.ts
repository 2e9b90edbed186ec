import { ServerError, schemaVersionToBytes } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { topicSchemaOfJson } from "../../src/lookup/schema-json.ts";
import { LookupFixture } from "./lookup-fixture.ts";

const TOPIC = "persistent://public/default/t";
const INT32 = { name: "public/default/t", type: 8, schemaData: new Uint8Array() };
const FIRST = schemaVersionToBytes(0n);

it("caches a version across partitions, but never caches the latest", async () => {
  const fixture = new LookupFixture();
  const asked: (string | undefined)[] = [];
  fixture.onSchema = ({ schemaVersion }) => {
    asked.push(schemaVersion === undefined ? undefined : Buffer.from(schemaVersion).toString("hex"));
    return { schema: INT32, schemaVersion: schemaVersion ?? schemaVersionToBytes(3n) };
  };
  const [one, two] = await Promise.all([
    fixture.lookup.schema(`${TOPIC}-partition-0`, FIRST),
    fixture.lookup.schema(`${TOPIC}-partition-1`, FIRST),
  ]);
  expect(one).toEqual({ info: expect.objectContaining({ type: "INT32" }), version: FIRST });
  expect(two?.info).toBe(one?.info);
  expect((await fixture.lookup.schema(TOPIC))?.version?.at(-1)).toBe(3);
  await fixture.lookup.schema(TOPIC);
  expect(asked).toEqual(["0000000000000000", undefined, undefined]);
});

it("returns undefined for a missing schema and does not cache that", async () => {
  const fixture = new LookupFixture();
  let asked = 0;
  fixture.onSchema = () => {
    asked += 1;
    return { errorCode: ServerError.TopicNotFound, errorMessage: "no-schema" };
  };
  expect(await fixture.lookup.schema(TOPIC, FIRST)).toBeUndefined();
  expect(await fixture.lookup.schema(TOPIC, FIRST)).toBeUndefined();
  expect(asked).toBe(2);
  fixture.onSchema = () => ({ errorCode: ServerError.AuthorizationError, errorMessage: "not yours" });
  await expect(fixture.lookup.schema(TOPIC)).rejects.toMatchObject({ code: "AUTHORIZATION" });
});

it("parses admin REST API responses", () => {
  const avro = { type: "AVRO", data: "{}", properties: { a: "b" }, version: 2 };
  expect(topicSchemaOfJson(avro, TOPIC)).toEqual({
    info: { name: TOPIC, type: "AVRO", schemaData: Buffer.from("{}"), properties: { a: "b" } },
    version: schemaVersionToBytes(2n),
  });
  const pair = { type: "KEY_VALUE", data: '{"key":{"type":"int","x":0.0},"value":""}', version: 0 };
  expect(Buffer.from(topicSchemaOfJson(pair, TOPIC).info.schemaData).toString("latin1")).toBe(
    '\0\0\0\x16{"type":"int","x":0.0}\0\0\0\0',
  );
  expect(() => topicSchemaOfJson({ type: "NEW", data: "" }, TOPIC)).toThrowError(
    expect.objectContaining({ code: "LOOKUP" }),
  );
});
