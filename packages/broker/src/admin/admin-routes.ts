import type { BrokerCore } from "../core/broker-core.ts";
import { brokerRoutes } from "./brokers.ts";
import { clusterRoutes } from "./clusters.ts";
import { lookupRoutes } from "./lookup.ts";
import { metricsRoutes } from "./metrics.ts";
import { namespaceOperationRoutes } from "./namespace-operations.ts";
import { namespacePolicyRoutes } from "./namespace-policies.ts";
import { namespaceRoutes } from "./namespaces.ts";
import type { Route } from "./router.ts";
import { schemaRoutes } from "./schemas.ts";
import { tenantRoutes } from "./tenants.ts";
import { topicCursorRoutes } from "./topic-cursors.ts";
import { topicMessageRoutes } from "./topic-messages.ts";
import { topicOperationRoutes } from "./topic-operations.ts";
import { topicPartitionRoutes } from "./topic-partitions.ts";
import { topicPermissionRoutes } from "./topic-permissions.ts";
import { topicPolicyRoutes } from "./topic-policies.ts";
import { topicResetRoutes } from "./topic-resets.ts";
import { topicStatsRoutes } from "./topic-stats.ts";
import { topicSubscriptionRoutes } from "./topic-subscriptions.ts";
import { topicRoutes } from "./topics.ts";
import { transactionRoutes } from "./transactions.ts";

export function adminRoutes(core: BrokerCore): Route[] {
  return [
    ...clusterRoutes(core),
    ...brokerRoutes(core),
    ...tenantRoutes(core),
    ...namespaceRoutes(core),
    ...namespacePolicyRoutes(core),
    ...namespaceOperationRoutes(core),
    ...topicRoutes(core),
    ...topicPartitionRoutes(core),
    ...topicStatsRoutes(core),
    ...topicSubscriptionRoutes(core),
    ...topicCursorRoutes(core),
    ...topicMessageRoutes(core),
    ...topicOperationRoutes(core),
    ...topicPermissionRoutes(core),
    ...topicPolicyRoutes(core),
    ...topicResetRoutes(core),
    ...schemaRoutes(core),
    ...lookupRoutes(core),
    ...transactionRoutes(core),
    ...metricsRoutes(core),
  ];
}
