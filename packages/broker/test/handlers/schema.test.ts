import { ServerError, TopicName } from "@pulsewire/protocol";
import { schemaTypeToWire } from "@pulsewire/protocol/internal";
import { beforeEach, expect, it } from "vitest";
import type { FakeCore } from "../server/fake-core.ts";
import { startFixture } from "../server/listener-fixture.ts";
import type { RawClient } from "../server/raw-client.ts";

const NAME = "persistent://public/default/t";
const STRING = { name: "n", schemaData: Buffer.from("x"), type: schemaTypeToWire("STRING"), properties: [] };
const version = (number: number): Buffer => Buffer.from(number.toString(16).padStart(16, "0"), "hex");

let fake: FakeCore;
let client: RawClient;

beforeEach(async () => {
  const fixture = await startFixture();
  fake = fixture.fake;
  client = await fixture.client();
  fake.topic(TopicName.parse(NAME));
});

const get = (more: object = {}) =>
  client.request("GET_SCHEMA", { topic: NAME, requestId: 1, ...more }, "GET_SCHEMA_RESPONSE");
const getOrCreate = (more: object = {}) =>
  client.request(
    "GET_OR_CREATE_SCHEMA",
    { topic: NAME, requestId: 2, schema: STRING, ...more },
    "GET_OR_CREATE_SCHEMA_RESPONSE",
  );

it("returns the latest or the requested schema version, named after the topic", async () => {
  await getOrCreate();
  for (const schemaVersion of [undefined, version(0)]) {
    const answer = await get({ schemaVersion });
    expect(answer.schema).toMatchObject({ name: "public/default/t", type: STRING.type });
    expect(Buffer.from(answer.schema?.schemaData ?? []).toString()).toBe("x");
    expect(Buffer.from(answer.schemaVersion ?? [])).toEqual(version(0));
  }
  expect((await get({ topic: `${NAME}-partition-3` })).schema?.name).toBe("public/default/t");
});

it("returns TopicNotFound for a missing schema or version", async () => {
  const notFound = { errorCode: ServerError.TopicNotFound, errorMessage: `Topic not found or no-schema ${NAME}` };
  expect(await get()).toMatchObject(notFound);
  await getOrCreate();
  expect(await get({ schemaVersion: version(5) })).toMatchObject(notFound);
});

it("rejects malformed versions", async () => {
  for (const schemaVersion of [Buffer.alloc(0), Buffer.alloc(3)]) {
    expect(await get({ schemaVersion })).toMatchObject({ errorCode: ServerError.IncompatibleSchema });
  }
});

it("stores a copy of a schema, returns its version and rejects incompatible ones", async () => {
  expect(Buffer.from((await getOrCreate()).schemaVersion ?? [])).toEqual(version(0));
  expect(fake.schemas.get(NAME)?.[0]?.schema.schemaData.buffer.byteLength).toBeLessThanOrEqual(8192);
  const other = { ...STRING, type: schemaTypeToWire("INT32") };
  expect(await getOrCreate({ schema: other })).toMatchObject({ errorCode: ServerError.IncompatibleSchema });
  expect(await getOrCreate({ schema: { ...STRING, type: 99 } })).toMatchObject({
    errorCode: ServerError.IncompatibleSchema,
  });
});

it("does not create a schema for an unknown topic", async () => {
  const topic = `${NAME}-nope`;
  expect(await getOrCreate({ topic })).toMatchObject({
    errorCode: ServerError.TopicNotFound,
    errorMessage: `Topic not found ${topic}`,
  });
});

it("accepts the bytes schema without a version unless validation is enforced", async () => {
  const bytes = { schema: { ...STRING, type: schemaTypeToWire("NONE") } };
  expect((await getOrCreate(bytes)).schemaVersion).toHaveLength(0);
  await getOrCreate();
  expect((await getOrCreate(bytes)).schemaVersion).toHaveLength(0);
  Object.assign(fake.policies, { schemaValidationEnforced: true });
  expect(await getOrCreate(bytes)).toMatchObject({ errorCode: ServerError.IncompatibleSchema });
});
