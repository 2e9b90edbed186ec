import { type NamespaceName, TopicName } from "@pulsewire/protocol";
import { bundleBoundaries, DEFAULT_BUNDLES } from "../catalog/bundles.ts";
import type { Policies } from "../catalog/policies.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../storage/storage.ts";
import type { JsonInput } from "./json-input.ts";
import { policyToJson } from "./policy-fields.ts";
import {
  type PolicyReader,
  QUOTA_TYPES,
  quotaMapToJson,
  readActions,
  readAutoSubscriptionCreation,
  readAutoTopicCreation,
  readBoolean,
  readCount,
  readDelayedDelivery,
  readInactiveTopicPolicies,
  readPublishRate,
  readQuota,
  readRetention,
  readSchemaStrategy,
  readSubscriptionAuthMode,
  withQuota,
} from "./policy-values.ts";

/** Unlike the route for a single policy, the document accepts a negative limit, which means no limit. */
const limit =
  (key: keyof Policies): PolicyReader =>
  (input) => ({ [key]: Math.max(input.integer() ?? 0, 0) });

/** Field names in the namespace policies document, which differ from the names used in paths. */
const FIELDS: readonly (readonly [name: string, key: keyof Policies, read: PolicyReader])[] = [
  ["message_ttl_in_seconds", "messageTtlInSeconds", readCount("messageTtlInSeconds", "Invalid value for message TTL")],
  [
    "subscription_expiration_time_minutes",
    "subscriptionExpirationTimeMinutes",
    limit("subscriptionExpirationTimeMinutes"),
  ],
  ["retention_policies", "retentionPolicies", readRetention],
  ["deduplicationEnabled", "deduplicationEnabled", readBoolean("deduplicationEnabled")],
  ["encryption_required", "encryptionRequired", readBoolean("encryptionRequired")],
  ["subscription_auth_mode", "subscriptionAuthMode", readSubscriptionAuthMode],
  ["delayed_delivery_policies", "delayedDelivery", readDelayedDelivery],
  ["inactive_topic_policies", "inactiveTopicPolicies", readInactiveTopicPolicies],
  ["max_producers_per_topic", "maxProducersPerTopic", limit("maxProducersPerTopic")],
  ["max_consumers_per_topic", "maxConsumersPerTopic", limit("maxConsumersPerTopic")],
  ["max_consumers_per_subscription", "maxConsumersPerSubscription", limit("maxConsumersPerSubscription")],
  ["max_unacked_messages_per_consumer", "maxUnackedMessagesPerConsumer", limit("maxUnackedMessagesPerConsumer")],
  [
    "max_unacked_messages_per_subscription",
    "maxUnackedMessagesPerSubscription",
    limit("maxUnackedMessagesPerSubscription"),
  ],
  ["compaction_threshold", "compactionThreshold", limit("compactionThreshold")],
  ["schema_compatibility_strategy", "schemaCompatibilityStrategy", readSchemaStrategy],
  ["is_allow_auto_update_schema", "isAllowAutoUpdateSchema", readBoolean("isAllowAutoUpdateSchema")],
  ["schema_validation_enforced", "schemaValidationEnforced", readBoolean("schemaValidationEnforced")],
  ["autoTopicCreationOverride", "autoTopicCreation", readAutoTopicCreation],
  ["autoSubscriptionCreationOverride", "autoSubscriptionCreation", readAutoSubscriptionCreation],
];

type Grants = NonNullable<Policies["authPolicies"]>;
type TopicGrants = readonly (readonly [TopicName, Grants])[];

/** Parses the policies in a create-namespace request. */
export function policiesFromDocument(document: JsonInput, namespace: NamespaceName, clusterName: string): Policies {
  document.skipDefaults(namespaceDocument({}, [], clusterName));
  document.skipDefaults({ allowed_clusters: [clusterName], schema_auto_update_compatibility_strategy: "Full" });
  let policies: Policies = {
    authPolicies: document.field("auth_policies").ifValid((auth) => readGrants(auth.field("namespace_auth"))),
    ...document.field("publishMaxMessageRate").ifValid((rates) => readPublishRate(rates.field(clusterName))),
  };
  for (const [name, , read] of FIELDS) {
    if (!document.field(name).isNull) policies = { ...policies, ...read(document.field(name)) };
  }
  for (const type of QUOTA_TYPES) {
    const quota = document.field("backlog_quota_map").ifValid((quotas) => quotas.field(type));
    if (quota !== undefined && isJsonObject(quota.value))
      policies = withQuota(policies, type, readQuota(quota, namespace));
  }
  return policies;
}

/** Parses the topic permissions in a create-namespace request. Ignores those for topics in other namespaces. */
export function topicGrantsFromDocument(document: JsonInput, namespace: NamespaceName): TopicGrants {
  const entries = document.field("auth_policies").ifValid((auth) => auth.field("destination_auth").entries()) ?? [];
  return entries.flatMap(
    ([name, input]) =>
      input.ifValid((): TopicGrants => {
        const topic = TopicName.parse(name);
        // Partitions share their policies, so a grant on one would apply to all.
        const grants = topic.namespace.equals(namespace) && !topic.isPartition ? readGrants(input) : undefined;
        return grants === undefined ? [] : [[topic, grants]];
      }) ?? [],
  );
}

function readGrants(input: JsonInput): Grants | undefined {
  const grants = input.entries().map(([role, actions]) => [role, actions.ifValid(readActions) ?? []] as const);
  return grants.length === 0 ? undefined : Object.fromEntries(grants);
}

/** Builds the namespace policies document, with Pulsar's defaults for unset fields. */
export function namespaceDocument(policies: Policies, topicGrants: TopicGrants, clusterName: string): JsonObject {
  const set: Record<string, JsonValue> = {};
  for (const [name, key] of FIELDS) {
    const value = policyToJson(key, policies);
    if (value !== undefined) set[name] = value;
  }
  const rate = policies.publishMaxMessageRate;
  return {
    auth_policies: {
      namespace_auth: (policies.authPolicies ?? {}) as JsonObject,
      destination_auth: Object.fromEntries(topicGrants.map(([topic, grants]) => [topic.toString(), grants])),
      subscription_auth_roles: (policies.subscriptionAuthRoles ?? {}) as JsonObject,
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

/** All namespaces have the same bundles. There are always four, and they are not split or load-balanced. */
export function bundlesDocument(): JsonObject {
  return { boundaries: bundleBoundaries(DEFAULT_BUNDLES), numBundles: DEFAULT_BUNDLES };
}
