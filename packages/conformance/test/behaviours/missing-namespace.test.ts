import { checkRole } from "@pulsewire/admin";
import { planCluster, readCluster } from "@pulsewire/admin/internal";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

onEachBroker("a namespace that does not exist yet", (behaviour, broker) => {
  behaviour("gets its real bundles after a plan, a declaration and a start check", async (context) => {
    const { admin, connect } = context;
    const namespace = `${context.namespace}-later`;
    const live = { topic: `non-persistent://${namespace}/live`, actions: ["consume"] } as const;
    const cluster = {
      shop: [live, { topic: `${namespace}/orders`, schema: Schema.string, actions: ["produce"] }],
    } as const;

    const { changes } = await planCluster(admin, await readCluster(cluster), {});
    expect(changes).toContainEqual({ kind: "namespace", target: namespace });
    await expect(admin.declareTopics([live])).rejects.toMatchObject({ code: "NOT_FOUND" });
    expect(await checkRole(connect(), cluster, "shop")).toContain(`the cluster lacks the topic ${live.topic}`);

    // The embedded broker does not cache bundles.
    if (broker.name === "embedded") return;
    await admin.namespaces.createNamespace(namespace);
    const bundle = await admin.request("GET", `/lookup/v2/topic/persistent/${namespace}/orders/bundle`);
    expect(bundle).not.toBe("0x00000000_0xffffffff");
  });
});
