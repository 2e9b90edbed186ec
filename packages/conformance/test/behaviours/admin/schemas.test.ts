// @module-tag long-on-pulsar
import { expect } from "vitest";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { rest } from "../../../src/suite/rest.ts";

const definition = (...fields: readonly object[]): string =>
  JSON.stringify({ type: "record", name: "Point", fields: [{ name: "x", type: "int" }, ...fields] });

const first = { type: "AVRO", schema: definition(), properties: { k: "v" } };
const compatible = {
  ...first,
  schema: definition({ name: "y", type: ["null", "int"], default: null }),
};
const incompatible = { ...first, schema: definition({ name: "y", type: "int" }) };

onEachBroker("admin REST: schemas", (behaviour, { adminUrl }) => {
  const ask = (method: string, topic: string, tail = "", body?: unknown) =>
    rest(adminUrl, method, `/admin/v2/schemas/${topic.replace("persistent://", "")}${tail}`, body);

  behaviour("stores a schema and returns it with its version and timestamp", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    expect(await ask("POST", topic, "/schema", first)).toMatchObject({
      status: 200,
      body: { version: expect.anything() },
    });
    expect(await ask("GET", topic, "/schema")).toMatchObject({
      status: 200,
      body: { version: 0, type: "AVRO", timestamp: expect.any(Number), data: first.schema, properties: { k: "v" } },
    });
  });

  behaviour("keeps every schema version", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    await ask("POST", topic, "/schema", first);
    await ask("POST", topic, "/schema", compatible);
    expect((await ask("GET", topic, "/schema")).body).toMatchObject({ version: 1 });
    expect((await ask("GET", topic, "/schema/0")).body).toMatchObject({ version: 0, data: first.schema });
  });

  behaviour("rejects an incompatible schema", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    await ask("POST", topic, "/schema", first);
    expect((await ask("POST", topic, "/schema", incompatible)).status).toBe(409);
  });

  behaviour("checks compatibility", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    await ask("POST", topic, "/schema", first);
    const answer = await ask("POST", topic, "/compatibility", compatible);
    expect(answer).toMatchObject({ status: 202, body: { compatibility: true, schemaCompatibilityStrategy: "FULL" } });
  });

  behaviour("returns 404 for a missing schema", async ({ topic }) => {
    expect((await ask("GET", topic, "/schema")).status).toBe(404);
  });

  behaviour("deletes a schema", async ({ topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    await ask("POST", topic, "/schema", first);
    expect((await ask("DELETE", topic, "/schema")).status).toBe(200);
    expect((await ask("GET", topic, "/schema")).status).toBe(404);
  });
});
