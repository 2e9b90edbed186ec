import { bundleBoundaries, DEFAULT_BUNDLES } from "../catalog/bundles.ts";
import type { Policies } from "../catalog/policies.ts";
import type { JsonValue } from "../storage/storage.ts";
import { policyToJson } from "./policy-fields.ts";
import {
  type PolicyReader,
  quotaMapToJson,
  readAutoSubscriptionCreation,
  readAutoTopicCreation,
  readBoolean,
  readCount,
  readDelayedDelivery,
  readInactiveTopicPolicies,
  readQuota,
  readRetention,
  readSchemaStrategy,
} from "./policy-values.ts";
import { isObject, type JsonObject } from "./request-body.ts";

const notNegative = (key: keyof Policies): PolicyReader => readCount(key, `${key} must be 0 or more`);

/** Field names in the namespace policies document, which differ from the names used in paths. */
const FIELDS: readonly (readonly [name: string, key: keyof Policies, read: PolicyReader])[] = [
  ["message_ttl_in_seconds", "messageTtlInSeconds", notNegative("messageTtlInSeconds")],
  [
    "subscription_expiration_time_minutes",
    "subscriptionExpirationTimeMinutes",
    notNegative("subscriptionExpirationTimeMinutes"),
  ],
  ["retention_policies", "retentionPolicies", readRetention],
  ["deduplicationEnabled", "deduplicationEnabled", readBoolean("deduplicationEnabled")],
  ["encryption_required", "encryptionRequired", readBoolean("encryptionRequired")],
  ["delayed_delivery_policies", "delayedDelivery", readDelayedDelivery],
  ["inactive_topic_policies", "inactiveTopicPolicies", readInactiveTopicPolicies],
  ["max_producers_per_topic", "maxProducersPerTopic", notNegative("maxProducersPerTopic")],
  ["max_consumers_per_topic", "maxConsumersPerTopic", notNegative("maxConsumersPerTopic")],
  ["max_consumers_per_subscription", "maxConsumersPerSubscription", notNegative("maxConsumersPerSubscription")],
  ["max_unacked_messages_per_consumer", "maxUnackedMessagesPerConsumer", notNegative("maxUnackedMessagesPerConsumer")],
  [
    "max_unacked_messages_per_subscription",
    "maxUnackedMessagesPerSubscription",
    notNegative("maxUnackedMessagesPerSubscription"),
  ],
  ["compaction_threshold", "compactionThreshold", notNegative("compactionThreshold")],
  ["schema_compatibility_strategy", "schemaCompatibilityStrategy", readSchemaStrategy],
  ["is_allow_auto_update_schema", "isAllowAutoUpdateSchema", readBoolean("isAllowAutoUpdateSchema")],
  ["schema_validation_enforced", "schemaValidationEnforced", readBoolean("schemaValidationEnforced")],
  ["autoTopicCreationOverride", "autoTopicCreation", readAutoTopicCreation],
  ["autoSubscriptionCreationOverride", "autoSubscriptionCreation", readAutoSubscriptionCreation],
];

/** Parses the policies in a create-namespace request. Ignores unknown fields. */
export function policiesFromDocument(document: JsonObject, namespace: string): Policies {
  let policies: Policies = {};
  for (const [name, , read] of FIELDS) {
    if (document[name] !== undefined && document[name] !== null) policies = { ...policies, ...read(document[name]) };
  }
  const quotas = document["backlog_quota_map"];
  if (isObject(quotas)) {
    const backlogQuotaMap: Record<string, JsonValue> = {};
    for (const type of ["destination_storage", "message_age"] as const) {
      const quota = quotas[type];
      if (isObject(quota)) backlogQuotaMap[type] = { ...readQuota(quota, `namespace[${namespace}]`) };
    }
    if (Object.keys(backlogQuotaMap).length > 0) policies = { ...policies, backlogQuotaMap };
  }
  return policies;
}

/** Builds the namespace policies document, with Pulsar's defaults for unset fields. */
export function namespaceDocument(policies: Policies, clusterName: string): JsonObject {
  const set: Record<string, JsonValue> = {};
  for (const [name, key] of FIELDS) {
    const value = policyToJson(key, policies);
    if (value !== undefined) set[name] = value;
  }
  const rate = policies.publishMaxMessageRate;
  return {
    auth_policies: {
      namespace_auth: (policies.authPolicies ?? {}) as JsonObject,
      destination_auth: {},
      subscription_auth_roles: {},
    },
    replication_clusters: [clusterName],
    allowed_clusters: [],
    bundles: bundlesDocument(),
    backlog_quota_map: quotaMapToJson(policies.backlogQuotaMap),
    clusterDispatchRate: {},
    topicDispatchRate: {},
    subscriptionDispatchRate: {},
    replicatorDispatchRate: {},
    clusterSubscribeRate: {},
    publishMaxMessageRate: rate === undefined ? {} : { [clusterName]: rate },
    latency_stats_sample_rate: {},
    deleted: false,
    encryption_required: false,
    subscription_auth_mode: "None",
    offload_threshold: -1,
    offload_threshold_in_seconds: -1,
    schema_compatibility_strategy: "UNDEFINED",
    is_allow_auto_update_schema: true,
    schema_validation_enforced: false,
    subscription_types_enabled: [],
    properties: {},
    migrated: false,
    ...set,
  };
}

/** All namespaces have the same bundles. */
export function bundlesDocument(): JsonObject {
  return { boundaries: bundleBoundaries(DEFAULT_BUNDLES), numBundles: DEFAULT_BUNDLES };
}
