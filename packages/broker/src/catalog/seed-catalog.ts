import { NamespaceName, TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Catalog } from "./catalog.ts";
import { metadataPaths } from "./metadata-paths.ts";

/** Each partition of this topic represents a transaction coordinator. */
export const TRANSACTION_COORDINATOR_TOPIC: TopicName = TopicName.parse(
  "persistent://pulsar/system/transaction_coordinator_assign",
);

const NAMESPACES = ["public/default", "pulsar/system"];

/** Creates the tenants and namespaces of a standalone Pulsar if they are missing. */
export function seedCatalog({ config, storage }: Pick<BrokerCore, "config" | "storage">, catalog: Catalog): void {
  for (const text of NAMESPACES) {
    const namespace = NamespaceName.parse(text);
    if (catalog.tenant(namespace.tenant) === undefined) {
      catalog.putTenant(namespace.tenant, { adminRoles: [], allowedClusters: [config.clusterName] });
    }
    if (!catalog.hasNamespace(namespace)) catalog.createNamespace(namespace);
  }
  if (config.transactionCoordinatorEnabled) {
    // Nothing is published to this topic, so only its partition count is stored.
    storage.metadata.put(metadataPaths.partitionedTopic(TRANSACTION_COORDINATOR_TOPIC), { partitions: 1 });
  }
}
