// Omitted and empty arguments have a meaning in these calls, so input checks must accept them.
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { afterAll, expect, it } from "vitest";

const broker = await EmbeddedBroker.start();
const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
const { tenants, namespaces, topics } = admin;
const allowedClusters = ["standalone"];
const NAMESPACE = "public/default";

afterAll(async () => {
  await admin.close();
  await broker.close();
});

it("removes a tenant's admin roles if an update omits them", async () => {
  await tenants.createTenant("shop", { allowedClusters, adminRoles: ["ops"] });
  await tenants.updateTenant("shop", { allowedClusters });
  expect(await tenants.getTenantInfo("shop")).toEqual({ allowedClusters, adminRoles: [] });
});

it("ignores the caller's own fields in a tenant's settings", async () => {
  const tenant = { name: "bank", adminEmail: "ops@bank.example", clusterRegion: "eu", roleArn: "a", allowedClusters };
  await tenants.createTenant(tenant.name, tenant);
  expect(await tenants.getTenantInfo("bank")).toEqual({ allowedClusters, adminRoles: [] });
});

it("replaces a role's permissions with an empty list", async () => {
  await topics.createNonPartitionedTopic("orders");
  for (const actions of [["consume"], []] as const) {
    await namespaces.grantPermissionOnNamespace(NAMESPACE, "audit", actions);
    await topics.grantPermission("orders", "billing", actions);
    const { audit = [], billing = [] } = await topics.getPermissions("orders");
    expect([audit, billing]).toEqual([actions, actions]);
  }
});

it.each(["destination_storage", "message_age"] as const)("sets a %s quota without a limit", async (type) => {
  for (const limits of [{}, { limitSize: -1 }, { limitTime: -1 }]) {
    await namespaces.setBacklogQuota(NAMESPACE, { policy: "producer_exception", ...limits }, { type });
    expect((await namespaces.getBacklogQuotaMap(NAMESPACE))[type]).toMatchObject({ limitSize: -1, limitTime: -1 });
  }
});
