// @module-tag long-on-pulsar
import { randomBytes } from "node:crypto";
import { expect } from "vitest";
import { onEachBroker, onOwnBroker } from "../../../src/suite/on-each-broker.ts";
import { rest } from "../../../src/suite/rest.ts";

const newNamespace = (): string => `public/rest-${randomBytes(6).toString("hex")}`;

onEachBroker("admin REST: namespaces", (behaviour, { adminUrl }) => {
  const ask = (method: string, namespace: string, tail = "", body?: unknown) =>
    rest(adminUrl, method, `/admin/v2/namespaces/${namespace}${tail}`, body);
  const status = async (method: string, namespace: string, tail = "", body?: unknown) =>
    (await ask(method, namespace, tail, body)).status;

  behaviour("creates a namespace and rejects a duplicate", async () => {
    const namespace = newNamespace();
    expect([await status("PUT", namespace), await status("PUT", namespace)]).toEqual([204, 409]);
  });

  behaviour("returns 404 for a missing tenant", async () => {
    expect(await status("PUT", "missing/namespace")).toBe(404);
  });

  behaviour("lists a tenant's namespaces", async () => {
    const namespace = newNamespace();
    await status("PUT", namespace);
    const { body } = await ask("GET", "public");
    expect(body).toEqual(expect.arrayContaining(["public/default", namespace]));
  });

  behaviour("deletes a namespace, then returns 404", async () => {
    const namespace = newNamespace();
    await status("PUT", namespace);
    expect([await status("DELETE", namespace), await status("DELETE", namespace)]).toEqual([204, 404]);
  });

  behaviour("refuses to delete a namespace that has topics", async ({ admin }) => {
    const namespace = newNamespace();
    await status("PUT", namespace);
    await admin.topics.createNonPartitionedTopic(`persistent://${namespace}/t`);
    expect(await status("DELETE", namespace)).toBe(409);
  });

  behaviour("returns 404 for the policies of a missing namespace", async () => {
    expect(await status("GET", newNamespace())).toBe(404);
  });

  behaviour("includes bundles in the policies", async ({ since }) => {
    const namespace = newNamespace();
    await status("PUT", namespace);
    expect((await ask("GET", namespace)).body).toMatchObject({
      bundles: { boundaries: expect.arrayContaining(["0x00000000", "0xffffffff"]), numBundles: since("5.0") ? 32 : 4 },
      replication_clusters: ["standalone"],
    });
  });

  for (const [policy, value, method] of [
    ["messageTTL", 30, "POST"],
    ["retention", { retentionTimeInMinutes: 10, retentionSizeInMB: 20 }, "POST"],
    ["deduplication", true, "POST"],
    ["maxProducersPerTopic", 3, "POST"],
    ["maxConsumersPerTopic", 3, "POST"],
    ["schemaCompatibilityStrategy", "BACKWARD", "PUT"],
  ] as const) {
    behaviour(`stores the ${policy} policy`, async () => {
      const namespace = newNamespace();
      await status("PUT", namespace);
      expect(await status(method, namespace, `/${policy}`, value)).toBe(204);
      const { body } = await ask("GET", namespace, `/${policy}`);
      if (typeof value === "object") expect(body).toMatchObject(value);
      else expect(body).toBe(value);
    });
  }

  behaviour("sets and removes a backlog quota", async () => {
    const namespace = newNamespace();
    await status("PUT", namespace);
    const quota = { limitSize: 1000, limitTime: -1, policy: "producer_exception" };
    expect(await status("POST", namespace, "/backlogQuota", quota)).toBe(204);
    const { body } = await ask("GET", namespace, "/backlogQuotaMap");
    expect(body).toMatchObject({ destination_storage: { limitSize: 1000, policy: "producer_exception" } });
    expect(await status("DELETE", namespace, "/backlogQuota?backlogQuotaType=destination_storage")).toBe(204);
    expect((await ask("GET", namespace, "/backlogQuotaMap")).body).not.toHaveProperty("destination_storage");
  });

  behaviour("unloads a namespace", async () => {
    const namespace = newNamespace();
    await status("PUT", namespace);
    expect(await status("PUT", namespace, "/unload")).toBe(204);
  });
});

onEachBroker("admin REST: broker", (behaviour, { adminUrl }) => {
  const get = (path: string) => rest(adminUrl, "GET", path);

  behaviour("reports health and readiness", async () => {
    expect(await get("/admin/v2/brokers/health")).toEqual({ status: 200, body: "ok" });
    expect(await get("/admin/v2/brokers/ready")).toEqual({ status: 200, body: "ok" });
  });

  behaviour("lists clusters", async () => {
    expect((await get("/admin/v2/clusters")).body).toEqual(["standalone"]);
    expect((await get("/admin/v2/clusters/missing")).status).toBe(404);
  });

  behaviour("lists and describes tenants", async () => {
    expect((await get("/admin/v2/tenants")).body).toEqual(expect.arrayContaining(["public", "pulsar"]));
    expect((await get("/admin/v2/tenants/public")).body).toMatchObject({ allowedClusters: ["standalone"] });
    expect((await get("/admin/v2/tenants/missing")).status).toBe(404);
  });

  behaviour("creates and deletes tenants", async () => {
    const path = `/admin/v2/tenants/t-${randomBytes(6).toString("hex")}`;
    const tenant = { adminRoles: ["a"], allowedClusters: ["standalone"] };
    const statuses: number[] = [];
    for (const [method, body] of [["PUT", tenant], ["PUT", tenant], ["DELETE"], ["DELETE"]] as const) {
      statuses.push((await rest(adminUrl, method, path, body)).status);
    }
    expect(statuses).toEqual([204, 409, 204, 404]);
  });

  behaviour("looks up a topic", async ({ topic }) => {
    const { status, body } = await get(`/lookup/v2/topic/${topic.replace("://", "/")}`);
    expect(status).toBe(200);
    expect(body).toMatchObject({
      brokerUrl: expect.stringMatching(/^pulsar:\/\/.+:\d+$/u),
      nativeUrl: expect.stringMatching(/^pulsar:\/\/.+:\d+$/u),
      httpUrl: expect.stringMatching(/^http:\/\/.+:\d+$/u),
    });
  });

  behaviour("returns a topic's bundle", async ({ topic }) => {
    const { body } = await get(`/lookup/v2/topic/${topic.replace("://", "/")}/bundle`);
    expect(body).toMatch(/^0x[0-9a-f]{8}_0x[0-9a-f]{8}$/u);
  });

  behaviour("returns 404 for an unknown path", async () => {
    expect((await get("/admin/v2/nothing-of-the-kind")).status).toBe(404);
  });
});

// The shared broker has thousands of topics. Apache Pulsar sends an empty answer if their metrics take over 30 seconds.
onOwnBroker("admin REST: metrics", {}, (behaviour) => {
  behaviour("serves metrics in the Prometheus text format", async ({ broker }) => {
    expect((await rest(broker.adminUrl, "GET", "/metrics/")).body).toMatch(/^pulsar_/mu);
  });
});
