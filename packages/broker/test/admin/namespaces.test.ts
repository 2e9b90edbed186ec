import { describe, expect, it } from "vitest";
import { startAdmin } from "./admin-fixture.ts";

const TENANTS = "/admin/v2/tenants";
const NAMESPACES = "/admin/v2/namespaces";

describe("tenants and namespaces over HTTP", () => {
  it("creates, updates, returns and deletes tenants with Pulsar's status codes", async () => {
    const { call } = await startAdmin();
    const info = { adminRoles: ["a"], allowedClusters: ["standalone"] };
    expect((await call("GET", TENANTS)).json).toEqual(["public", "pulsar"]);
    expect((await call("PUT", `${TENANTS}/t1`, info)).status).toBe(204);
    expect(await call("PUT", `${TENANTS}/t1`, info)).toMatchObject({
      status: 409,
      json: { reason: "Tenant already exist" },
    });
    expect((await call("POST", `${TENANTS}/t1`, { ...info, adminRoles: ["b"] })).status).toBe(204);
    expect((await call("GET", `${TENANTS}/t1`)).json).toEqual({ ...info, adminRoles: ["b"] });
    expect((await call("DELETE", `${TENANTS}/t1`)).status).toBe(204);
    expect(await call("GET", `${TENANTS}/t1`)).toMatchObject({
      status: 404,
      json: { reason: "Tenant does not exist" },
    });
  });

  it.each([
    [undefined, "TenantInfo is null"],
    [{ adminRoles: [], allowedClusters: [] }, "Clusters cannot be empty or blank"],
    [{ adminRoles: [], allowedClusters: ["elsewhere"] }, "Clusters do not exist"],
  ])("rejects the tenant %j", async (body, reason) => {
    const { call } = await startAdmin();
    expect(await call("PUT", `${TENANTS}/t`, body)).toMatchObject({ status: 412, json: { reason } });
  });

  it("creates, returns and deletes namespaces with Pulsar's status codes", async () => {
    const { call } = await startAdmin();
    const path = `${NAMESPACES}/public/n`;
    expect((await call("PUT", path)).status).toBe(204);
    expect((await call("PUT", path)).json).toEqual({ reason: "Namespace already exists" });
    expect((await call("PUT", `${NAMESPACES}/nobody/n`)).json).toEqual({ reason: "Tenant does not exist" });
    expect((await call("PUT", `${NAMESPACES}/public/n%20n`)).status).toBe(412);
    expect((await call("GET", `${NAMESPACES}/public`)).json).toEqual(["public/default", "public/n"]);
    expect((await call("GET", path)).json).toMatchObject({
      replication_clusters: ["standalone"],
      bundles: { numBundles: 4 },
      schema_compatibility_strategy: "UNDEFINED",
      deleted: false,
    });
    await call("PUT", "/admin/v2/persistent/public/n/t");
    expect(await call("DELETE", path)).toMatchObject({
      status: 409,
      json: { reason: "Cannot delete non empty namespace" },
    });
    await call("DELETE", "/admin/v2/persistent/public/n/t");
    expect((await call("DELETE", path)).status).toBe(204);
    expect(await call("DELETE", path)).toMatchObject({
      status: 404,
      json: { reason: "Namespace public/n does not exist." },
    });
  });

  it("accepts policies when a namespace is created", async () => {
    const { call } = await startAdmin();
    const retention_policies = { retentionTimeInMinutes: 10, retentionSizeInMB: 100 };
    await call("PUT", `${NAMESPACES}/public/n`, { retention_policies, unknown: 1 });
    expect((await call("GET", `${NAMESPACES}/public/n/retention`)).json).toEqual(retention_policies);
    expect((await call("GET", `${NAMESPACES}/public/n`)).json).toMatchObject({ retention_policies });
  });

  it("lists topics by mode, system topics on demand", async () => {
    const { call } = await startAdmin();
    await call("PUT", "/admin/v2/persistent/public/default/a");
    await call("PUT", "/admin/v2/persistent/public/default/__change_events");
    await call("PUT", "/admin/v2/non-persistent/public/default/c");
    const list = async (query: string): Promise<unknown> =>
      (await call("GET", `${NAMESPACES}/public/default/topics${query}`)).json;
    const [a, b, c] = ["persistent", "persistent", "non-persistent"].map(
      (domain, index) => `${domain}://public/default/${["a", "__change_events", "c"][index]}`,
    );
    expect(await list("")).toEqual([a]);
    expect(await list("?includeSystemTopic=true")).toEqual([b, a]);
    expect(await list("?mode=NON_PERSISTENT")).toEqual([c]);
    expect(await list("?mode=ALL")).toEqual([c, a]);
    expect((await call("GET", `${NAMESPACES}/public/none/topics`)).status).toBe(404);
  });

  it("sets, returns and removes each policy", async () => {
    const { call } = await startAdmin();
    const policies: readonly (readonly [string, "POST" | "PUT", unknown])[] = [
      ["retention", "POST", { retentionTimeInMinutes: 10, retentionSizeInMB: -1 }],
      ["messageTTL", "POST", 60],
      ["deduplication", "POST", true],
      [
        "autoTopicCreation",
        "POST",
        { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 3 },
      ],
      ["autoSubscriptionCreation", "POST", { allowAutoSubscriptionCreation: false }],
      ["maxProducersPerTopic", "POST", 3],
      ["maxUnackedMessagesPerConsumer", "POST", 0],
      ["subscriptionExpirationTime", "POST", 5],
      ["compactionThreshold", "PUT", 100],
      ["publishRate", "POST", { publishThrottlingRateInMsg: 10, publishThrottlingRateInByte: -1 }],
    ];
    for (const [path, method, value] of policies) {
      const url = `${NAMESPACES}/public/default/${path}`;
      expect(await call("GET", url), path).toMatchObject({ status: 200, text: "" });
      expect((await call(method, url, value)).status, path).toBe(204);
      expect((await call("GET", url)).json, path).toEqual(value);
      expect((await call("DELETE", url)).status, path).toBe(204);
      expect((await call("GET", url)).text, path).toBe("");
    }
    expect((await call("GET", `${NAMESPACES}/public/none/retention`)).status).toBe(404);
  });

  it("returns policy defaults and treats an unknown strategy as UNDEFINED", async () => {
    const { call } = await startAdmin();
    const url = `${NAMESPACES}/public/default`;
    const strategy = `${url}/schemaCompatibilityStrategy`;
    expect((await call("GET", strategy)).json).toBe("UNDEFINED");
    expect((await call("GET", `${url}/isAllowAutoUpdateSchema`)).json).toBe(true);
    expect((await call("GET", `${url}/encryptionRequired`)).json).toBe(false);
    await call("PUT", strategy, '"BACKWARD"');
    expect((await call("GET", strategy)).json).toBe("BACKWARD");
    expect((await call("PUT", strategy, '"NONSENSE"')).status).toBe(204);
    expect((await call("GET", strategy)).json).toBe("UNDEFINED");
  });

  it.each([
    ["messageTTL", -1, 412],
    ["maxProducersPerTopic", -3, 412],
    ["maxProducersPerTopic", '"1.5"', 400],
    ["deduplication", '"yes"', 400],
    ["retention", { retentionTimeInMinutes: 0, retentionSizeInMB: 100 }, 400],
    ["retention", "garbage", 400],
    ["autoTopicCreation", { allowAutoTopicCreation: true, topicType: "partitioned" }, 412],
    ["autoTopicCreation", { allowAutoTopicCreation: true, topicType: "odd" }, 412],
    ["backlogQuota", { limit: 10, policy: "odd" }, 400],
  ])("rejects %s = %j with status %i", async (path, value, status) => {
    const { call } = await startAdmin();
    const answer = await call("POST", `${NAMESPACES}/public/default/${path}`, value);
    expect(answer.status).toBe(status);
    expect(answer.json).toEqual({ reason: expect.any(String) });
  });

  it("keeps a backlog quota per type", async () => {
    const { call, core } = await startAdmin();
    const url = `${NAMESPACES}/public/default`;
    await call("POST", `${url}/backlogQuota`, { limit: 10, policy: "producer_exception" });
    const age = { limitTime: 10, policy: "consumer_backlog_eviction" };
    await call("POST", `${url}/backlogQuota?backlogQuotaType=message_age`, age);
    const size = { limit: 10, limitSize: 10, limitTime: 0, policy: "producer_exception" };
    expect((await call("GET", `${url}/backlogQuotaMap`)).json).toEqual({
      destination_storage: size,
      message_age: { limit: 0, limitSize: 0, ...age },
    });
    await call("DELETE", `${url}/backlogQuota?backlogQuotaType=message_age`);
    expect((await call("GET", `${url}/backlogQuotaMap`)).json).toEqual({ destination_storage: size });
    await call("DELETE", `${url}/backlogQuota`);
    expect(core.catalog.tenants()).toContain("public");
    expect((await call("GET", `${url}/backlogQuotaMap`)).json).toEqual({});
  });

  it("grants and revokes permissions", async () => {
    const { call } = await startAdmin();
    const url = `${NAMESPACES}/public/default/permissions`;
    await call("POST", `${url}/r1`, ["produce", "consume"]);
    expect((await call("GET", url)).json).toEqual({ r1: ["produce", "consume"] });
    expect((await call("DELETE", `${url}/r1`)).status).toBe(204);
    expect((await call("GET", url)).json).toEqual({});
  });

  it("unloads the topics of a namespace, or of one bundle of it", async () => {
    const { call, core } = await startAdmin();
    // "b" hashes to the second bundle and "orders" to the third.
    for (const topic of ["b", "orders"]) await call("PUT", `/admin/v2/persistent/public/default/${topic}`);
    expect((await call("PUT", `${NAMESPACES}/public/default/0x40000000_0x80000000/unload`)).status).toBe(204);
    expect([...core.topics.loaded].map(({ name }) => name.localName)).toEqual(["orders"]);
    expect((await call("PUT", `${NAMESPACES}/public/default/0x40000000_0x50000000/unload`)).status).toBe(412);
    expect((await call("PUT", `${NAMESPACES}/public/default/unload`)).status).toBe(204);
    expect([...core.topics.loaded]).toEqual([]);
  });
});
