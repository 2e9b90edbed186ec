import { MessageId, Schema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { namespacePath, type PulsarAdmin, topicPath } from "../src/index.ts";
import { adminOf, nothingFound, reply, serve } from "./fake-service.ts";

const TOPICS = "/admin/v2/persistent/public/default";
const policy = "consumer_backlog_eviction";

describe("paths", () => {
  it.each([
    ["orders", `${TOPICS}/orders`],
    ["a b+c%2F?#ü", `${TOPICS}/a%20b%2Bc%252F%3F%23%C3%BC`],
    ["a\\..", `${TOPICS}/a%5C..`],
    ["non-persistent://t/ns/x", "/admin/v2/non-persistent/t/ns/x"],
  ])("escapes the topic %j", (topic, path) => {
    expect(topicPath(topic)).toBe(path);
  });

  it("escapes namespaces", () => {
    expect(namespacePath("a:b/c")).toBe("/admin/v2/namespaces/a%3Ab/c");
  });

  it.each([
    ["a/b", "a%252Fb"],
    ["100%", "100%2525"],
    [".", "%252E"],
    ["..", "%252E%252E"],
  ])("escapes the subscription %j twice", async (name, segment) => {
    const { url, requests } = await serve(nothingFound);
    await adminOf(url).topics.deleteSubscription("t", name);
    expect(requests.at(-1)?.line).toBe(`DELETE ${TOPICS}/t/subscription/${segment}`);
  });

  it("escapes tenants, roles and query parameters", async () => {
    const { url, requests } = await serve();
    const admin = adminOf(url);
    await admin.tenants.deleteTenant("a/../b?force=true");
    await admin.topics.revokePermissions("t", "CN=a/b");
    await admin.request("GET", "/x?a=1", { query: { b: "c&d", unset: undefined } });
    expect(requests.map(({ line }) => line)).toEqual([
      "DELETE /admin/v2/tenants/a%2F..%2Fb%3Fforce%3Dtrue",
      "GET /admin/v2/scalable/public/default/t",
      `DELETE ${TOPICS}/t/permissions/CN%3Da%2Fb`,
      "GET /x?a=1&b=c%26d",
    ]);
  });
});

it.each<[RegExp, (admin: PulsarAdmin) => Promise<unknown>]>([
  [/topic must be .* got "\.\."/, ({ topics }) => topics.delete("..")],
  [/topic must be a non-empty string/, ({ topics }) => topics.delete("\ud800")],
  [/topic must be a string/, ({ topics }) => topics.delete(undefined as never)],
  [/invalid topic name/, ({ topics }) => topics.delete("a/b")],
  [/names with a cluster/, ({ topics }) => topics.delete("persistent://t/ns/x/subscription/s")],
  [/subscription must be/, ({ topics }) => topics.deleteSubscription("t", "")],
  [/role must be/, ({ topics }) => topics.revokePermissions("t", "..")],
  [/namespace must be .* got "\."/, ({ namespaces }) => namespaces.deleteNamespace("t/.")],
  [/invalid namespace name/, ({ namespaces }) => namespaces.deleteNamespace("t")],
  [/tenant must be/, ({ tenants }) => tenants.deleteTenant("")],
  [/count must be/, ({ topics }) => topics.skipMessages("t", "s", -1)],
  [/time must be/, ({ topics }) => topics.resetCursor("t", "s", new Date("never"))],
  [/position must be/, ({ topics }) => topics.resetCursor("t", "s", "Latest" as never)],
  [/position must be/, ({ topics }) => topics.createSubscription("t", "s", undefined as never)],
  [/not seconds/, ({ topics }) => topics.resetCursor("t", "s", 1_790_000_000)],
  [/not microseconds/, ({ topics }) => topics.resetCursor("t", "s", 1_790_000_000_000_000)],
  [/not seconds/, ({ scalableTopics }) => scalableTopics.seekSubscription("t", "s", 1_790_000_000)],
  [/not of partition 1/, ({ topics }) => topics.resetCursor("t-partition-0", "s", MessageId.parse("3:0:1"))],
  [/not of partition 1/, ({ topics }) => topics.createSubscription("t-partition-0", "s", MessageId.parse("3:0:1"))],
  [/not of partition 1/, ({ topics }) => topics.getMessageById("t-partition-0", MessageId.parse("3:0:1"))],
  [/messageId must be/, ({ topics }) => topics.getMessageById("t", MessageId.earliest)],
  [/messageId must be/, ({ topics }) => topics.getMessagesById("t", 3 as never)],
  [/actions must be/, ({ topics }) => topics.grantPermission("t", "r", [""] as never)],
  [/actions must be/, ({ topics }) => topics.grantPermission("t", "r", ["Consume" as never])],
  [/actions must be/, ({ topics }) => topics.grantPermission("t", "r", undefined as never)],
  [/adminRols/, ({ tenants }) => tenants.updateTenant("t", { allowedClusters: ["c"], adminRols: ["r"] } as never)],
  [/adminRole\b/, ({ tenants }) => tenants.updateTenant("t", { allowedClusters: ["c"], adminRole: ["r"] } as never)],
  [/allowedClusters must be/, ({ tenants }) => tenants.updateTenant("t", { adminRoles: ["r"] } as never)],
  [/adminRoles must be/, ({ tenants }) => tenants.createTenant("t", { allowedClusters: [], adminRoles: "r" as never })],
  [/policy must be/, ({ scalableTopics }) => scalableTopics.setAutoScalePolicy("t", undefined as never)],
  [/seconds must be/, ({ namespaces }) => namespaces.setNamespaceMessageTTL("t/ns", Number.NaN)],
  [/seconds must be/, ({ namespaces }) => namespaces.setNamespaceMessageTTL("t/ns", 2 ** 31)],
  [/limitSize must be/, ({ namespaces }) => namespaces.setBacklogQuota("t/ns", { policy, limitSize: Number.NaN })],
  [/limitSize must be/, ({ namespaces }) => namespaces.setBacklogQuota("t/ns", { policy, limitSize: 0.5 })],
  [/limitSize must be/, ({ namespaces }) => namespaces.setBacklogQuota("t/ns", { policy, limitSize: 2n ** 63n })],
  [/limitSize must be/, ({ namespaces }) => namespaces.setBacklogQuota("t/ns", { policy, limitSize: "" as never })],
  [
    /limitTime must be/,
    ({ namespaces }) => namespaces.setBacklogQuota("t/ns", { policy, limitTime: 2 ** 31 }, { type: "message_age" }),
  ],
  [/InMinutes must be/, ({ namespaces }) => namespaces.setRetention("t/ns", {} as never)],
  [
    /InMB must be/,
    ({ namespaces }) => namespaces.setRetention("t/ns", { retentionTimeInMinutes: 1, retentionSizeInMB: 1 / 0 }),
  ],
  [
    /InMinutes must be/,
    ({ namespaces }) => namespaces.createNamespace("t/ns", { policies: { retention_policies: {} as never } }),
  ],
  [
    /max_consumers_per_topic must be/,
    ({ namespaces }) => namespaces.createNamespace("t/ns", { policies: { max_consumers_per_topic: 0.5 } }),
  ],
  [/maxSegments must be/, ({ scalableTopics }) => scalableTopics.setAutoScalePolicy("t", { maxSegments: Number.NaN })],
  [/body must be a finite/, (admin) => admin.request("POST", "/", { body: Number.NaN })],
  [/size must be a finite/, (admin) => admin.request("POST", "/", { query: { size: 1 / 0 } })],
  [/enabled must be/, ({ namespaces }) => namespaces.setDeduplicationStatus("t/ns", undefined as never)],
  [/schema must be/, ({ schemas }) => schemas.createSchema("t", Schema.bytes)],
  [/schema.type must be/, ({ schemas }) => schemas.createSchema("t", Schema.autoConsume)],
  [
    /must be UTF-8/,
    ({ schemas }) => schemas.createSchema("t", { type: "AVRO", schemaData: Buffer.of(0xe9), properties: {} }),
  ],
  [
    /schema.properties must be/,
    ({ schemas }) =>
      schemas.createSchema("t", { type: "STRING", schemaData: Buffer.of(), properties: new Map() as never }),
  ],
  [
    /no property "value.schema.type"/,
    ({ schemas }) =>
      schemas.createSchema("t", {
        ...Schema.keyValue(Schema.string, Schema.avro('"int"')).info,
        properties: {},
      } as never),
  ],
  [
    /nested pair/,
    ({ schemas }) =>
      schemas.createSchema("t", Schema.keyValue(Schema.string, Schema.keyValue(Schema.int8, Schema.int8))),
  ],
  [/is a scalable topic; use admin.scalableTopics/, ({ topics }) => topics.getStats("topic://t/ns/x")],
  [/must be persistent/, ({ scalableTopics }) => scalableTopics.migrateToScalable("non-persistent://t/ns/x")],
  [/named with ASCII letters/, ({ scalableTopics }) => scalableTopics.createScalableTopic("a b", 1)],
  [/named with ASCII letters/, ({ scalableTopics }) => scalableTopics.deleteScalableTopic("topic://t/ns/..")],
  [/segmentId must be/, ({ scalableTopics }) => scalableTopics.splitSegment("t", Number.NaN)],
  [/subscription must be/, ({ scalableTopics }) => scalableTopics.clearBacklog("t", "a%2Fb")],
  [/named with ASCII letters/, ({ scalableTopics }) => scalableTopics.getMetadata("%2e%2E")],
  [/named like a partition/, ({ scalableTopics }) => scalableTopics.migrateToScalable("t-partition-0")],
  [/type must be/, ({ scalableTopics }) => scalableTopics.createSubscription("t", "s", "Shared" as never)],
  [/path must be/, (admin) => admin.request("GET", "admin/v2/tenants")],
])("rejects an invalid argument without sending a request: %s", async (message, call) => {
  const { url, requests } = await serve();
  await expect(call(adminOf(url))).rejects.toMatchObject({
    code: expect.stringMatching(/^INVALID_(CONFIGURATION|TOPIC_NAME)$/),
    message: expect.stringMatching(message),
  });
  expect(requests).toEqual([]);
});

const bodiesOf = (requests: readonly { readonly body: string }[]): unknown[] =>
  requests.flatMap(({ body }) => (body === "" ? [] : [JSON.parse(body)]));

it("sends fractions where the broker stores them, and no limit for a missing one", async () => {
  const { url, requests } = await serve();
  const admin = adminOf(url);
  await admin.scalableTopics.setAutoScalePolicy("t", { mergeMsgRateInThreshold: 0.5 });
  await admin.request("POST", "/", { body: { cpu: 0.5 } });
  await admin.namespaces.createNamespace("t/ns", {
    policies: { backlog_quota_map: { message_age: { policy, limitTime: 9 } } },
  });
  expect(bodiesOf(requests)).toEqual([
    { mergeMsgRateInThreshold: 0.5 },
    { cpu: 0.5 },
    { backlog_quota_map: { message_age: { policy, limitSize: -1, limitTime: 9 } } },
  ]);
});

it("sends -1, a bigint, a large size with a fraction, and a property named like a policy field", async () => {
  const { url, requests } = await serve(nothingFound);
  const admin = adminOf(url);
  await admin.namespaces.setRetention("t/ns", { retentionTimeInMinutes: -1, retentionSizeInMB: 5n });
  await admin.namespaces.setBacklogQuota("t/ns", { policy, limitSize: 0.1 * 1024 ** 3 });
  await admin.scalableTopics.createScalableTopic("t", 1, { properties: { limitTime: "5m" } });
  expect(bodiesOf(requests)).toEqual([
    { retentionTimeInMinutes: -1, retentionSizeInMB: 5 },
    { policy, limitSize: 107374182, limitTime: -1 },
    { limitTime: "5m" },
  ]);
});

describe("64-bit numbers", () => {
  const ledgerId = 2n ** 53n + 1n;

  it("are read without rounding", async () => {
    const { url } = await serve(reply(200, `{"ledgerId":${ledgerId},"entryId":7,"rate":1.0E16}`));
    const admin = adminOf(url);
    expect(String(await admin.topics.terminateTopic("t"))).toBe(`${ledgerId}:7:-1`);
    expect(await admin.request("GET", "/")).toEqual({ ledgerId, entryId: 7, rate: 1e16 });
  });

  it("are written without rounding", async () => {
    const { url, requests } = await serve(nothingFound);
    const admin = adminOf(url);
    await admin.topics.resetCursor("t", "s", MessageId.of({ ledgerId, entryId: 7, batchIndex: 2 }));
    await admin.request("DELETE", "/", { body: [ledgerId] });
    expect(requests.map(({ body }) => body).filter(Boolean)).toEqual([
      `{"ledgerId":${ledgerId},"entryId":7,"batchIndex":2}`,
      `[${ledgerId}]`,
    ]);
  });
});

it("positions a subscription at the first chunk of a chunked message", async () => {
  const { url, requests } = await serve(nothingFound);
  const id = MessageId.of({ ledgerId: 3, entryId: 9, firstChunkMessageId: { ledgerId: 3, entryId: 5 } });
  await adminOf(url).topics.resetCursor("t", "s", id);
  expect(JSON.parse(requests.at(-1)?.body ?? "")).toMatchObject({ ledgerId: 3, entryId: 5 });
});

it("accepts a tenant's settings in an object that also has unrelated fields", async () => {
  const { url, requests } = await serve();
  const tenant = { name: "shop", allowedClusters: ["c"], adminRoles: [""] };
  await adminOf(url).tenants.createTenant(tenant.name, tenant);
  expect(JSON.parse(requests[0]?.body ?? "")).toEqual({ allowedClusters: ["c"], adminRoles: [""] });
});
