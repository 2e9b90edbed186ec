import { PulsarClient, Schema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import type { PulsarAdmin } from "../src/index.ts";
import { planCluster, readCluster } from "../src/internal/index.ts";
import { adminOf, type FakeService, type Respond, reply, serve } from "./fake-service.ts";

const TOPIC = "a/b/t";
const LIVE = `non-persistent://${TOPIC}`;
const CHECK = `GET /admin/v2/persistent/${TOPIC}/partitions`;
const LOOKUP = `GET /lookup/v2/topic/persistent/${TOPIC}`;

const missing = reply(404, '{"reason":"Namespace not found"}');
const drop: Respond = (response) => response.destroy();
const linesOf = ({ requests }: FakeService): string[] => requests.map(({ line }) => line);

function serveInTurn(...responses: Respond[]): Promise<FakeService> {
  return serve((response) => (responses.shift() ?? missing)(response));
}

describe("a namespace that does not exist", () => {
  it.each<[string, (admin: PulsarAdmin) => Promise<unknown>]>([
    ["a schema", ({ schemas }) => schemas.getSchemaInfo(TOPIC)],
    ["a non-persistent topic's partitions", ({ topics }) => topics.getPartitionedTopicMetadata(LIVE)],
    ["a non-persistent topic's internal stats", ({ topics }) => topics.getInternalStats(LIVE)],
    ["a grant on a non-persistent topic", ({ topics }) => topics.grantPermission(LIVE, "shop", ["produce"])],
    ["a last message id", ({ topics }) => topics.getLastMessageId(TOPIC)],
    ["a deletion", ({ topics }) => topics.delete(TOPIC, { force: true })],
  ])("gets no request for %s", async (_, call) => {
    const service = await serve(missing);
    await expect(call(adminOf(service.url))).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(new Set(linesOf(service))).toEqual(new Set([CHECK]));
  });

  it("has no schemas, and nothing to delete", async () => {
    const { schemas, topics } = adminOf((await serve(missing)).url);
    expect(await schemas.getAllSchemas(TOPIC)).toEqual([]);
    await schemas.deleteSchema(TOPIC);
    await topics.delete(LIVE);
  });

  it("is planned without a request for a schema or a non-persistent topic", async () => {
    const service = await serveInTurn(missing, reply(200, "[]"));
    const needs = await readCluster({
      shop: [{ topic: TOPIC, schema: Schema.string, subscriptions: ["s"], actions: ["produce"] }, { topic: LIVE }],
    });
    const { changes } = await planCluster(adminOf(service.url), needs, {});
    expect(changes.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["namespace", "topic", "schema"]));
    expect(linesOf(service).filter((line) => /schemas|non-persistent/u.test(line))).toEqual([]);
  });

  it("gets no unsafe request from a client with an HTTP service URL", async () => {
    const service = await serve(missing);
    await using client = new PulsarClient({ serviceUrl: service.url });
    await expect(client.createProducer({ topic: LIVE })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    expect(linesOf(service)).toEqual([CHECK]);
  });

  it("gets no unsafe request after a check that loses its connection", async () => {
    const service = await serveInTurn(drop, drop);
    expect(await adminOf(service.url).schemas.getAllSchemas(TOPIC)).toEqual([]);
    expect(linesOf(service)).toEqual([CHECK, CHECK, CHECK]);
  });

  it("gets no unsafe request from a client whose checks lose their connections on several hosts", async () => {
    const service = await serveInTurn(drop, drop, drop);
    await using client = new PulsarClient({ serviceUrl: `${service.url},localhost:${new URL(service.url).port}` });
    await expect(client.createProducer({ topic: LIVE })).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
    expect(new Set(linesOf(service))).toEqual(new Set([CHECK]));
  });

  it("gets no unsafe request from a role without a grant", async () => {
    const service = await serveInTurn(reply(403), missing);
    await expect(adminOf(service.url).schemas.getAllSchemas(TOPIC)).rejects.toMatchObject({ code: "AUTHORIZATION" });
    expect(linesOf(service)).toEqual([CHECK, LOOKUP]);
  });
});

describe("an unsafe request", () => {
  it.each([
    ["only the topic is missing", [reply(404, '{"reason":"Topic not found"}')]],
    ["the role may not make the check", [reply(403), reply(403)]],
    ["every check loses its connection", [drop, drop, drop]],
  ])("is sent if %s", async (_, checks) => {
    const service = await serveInTurn(...checks, reply(200, '{"partitions":2}'));
    expect(await adminOf(service.url).topics.getPartitionedTopicMetadata(LIVE)).toMatchObject({ partitions: 2 });
  });

  it("goes to the next host as soon as a check loses its connection", async () => {
    const responses = [drop, reply(200, "{}"), reply(200, '{"partitions":2}')];
    const respond: Respond = (response) => responses.shift()?.(response);
    const hosts = [await serve(respond), await serve(respond)];
    const url = `http://${hosts.map((host) => new URL(host.url).host).join()}`;
    expect(await adminOf(url).topics.getPartitionedTopicMetadata(LIVE)).toMatchObject({ partitions: 2 });
    expect(hosts.map(({ requests }) => requests.length).sort((a, b) => a - b)).toEqual([1, 2]);
  });

  it("makes its change after a check loses its connection, also with several hosts", async () => {
    const service = await serveInTurn(drop, reply(200, "{}"), reply(204));
    const { port } = new URL(service.url);
    await adminOf(`${service.url},localhost:${port}`).schemas.deleteSchema(TOPIC);
    expect(linesOf(service)).toEqual([CHECK, CHECK, expect.stringMatching(/^DELETE/u)]);
  });

  it("is not sent if the broker is too busy for the check", async () => {
    const service = await serveInTurn(reply(503));
    await expect(adminOf(service.url).schemas.getAllSchemas(TOPIC)).rejects.toMatchObject({ status: 503 });
    expect(linesOf(service)).toEqual([CHECK]);
  });
});
