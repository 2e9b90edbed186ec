import type { Policies } from "../catalog/policies.ts";
import type { JsonValue } from "../storage/storage.ts";
import {
  type PolicyReader,
  readAutoSubscriptionCreation,
  readAutoTopicCreation,
  readBoolean,
  readCount,
  readDelayedDelivery,
  readInactiveTopicPolicies,
  readPublishRate,
  readRetention,
  readSchemaStrategy,
} from "./policy-values.ts";

/** Describes the admin API routes for one policy. */
export interface PolicyField {
  readonly path: string;
  readonly key: keyof Policies;
  readonly setMethod: "POST" | "PUT";
  /** False if the API cannot unset the policy. */
  readonly isRemovable: boolean;
  readonly read: PolicyReader;
  /** The value reported when the policy is unset. Default: an empty response. */
  readonly unset?: JsonValue | undefined;
  /** Status of the empty response. Default: 200. */
  readonly emptyStatus?: number | undefined;
}

const field = (
  path: string,
  key: keyof Policies,
  read: PolicyReader,
  more: Partial<Pick<PolicyField, "setMethod" | "isRemovable" | "unset" | "emptyStatus">> = {},
): PolicyField => ({ path, key, read, setMethod: "POST", isRemovable: true, ...more });

const count = (path: string, key: keyof Policies, more: Parameters<typeof field>[3] = {}): PolicyField =>
  field(path, key, readCount(key, `${path} must be 0 or more`), more);

const TTL_REASON = "Invalid value for message TTL, message TTL must >= 0";

/** Paths are relative to the namespace. */
export const NAMESPACE_POLICY_FIELDS: readonly PolicyField[] = [
  field("retention", "retentionPolicies", readRetention),
  field("messageTTL", "messageTtlInSeconds", readCount("messageTtlInSeconds", TTL_REASON)),
  field("deduplication", "deduplicationEnabled", readBoolean("deduplicationEnabled")),
  field("schemaCompatibilityStrategy", "schemaCompatibilityStrategy", readSchemaStrategy, {
    setMethod: "PUT",
    isRemovable: false,
    unset: "UNDEFINED",
  }),
  field("schemaValidationEnforced", "schemaValidationEnforced", readBoolean("schemaValidationEnforced"), {
    isRemovable: false,
    unset: false,
  }),
  field("isAllowAutoUpdateSchema", "isAllowAutoUpdateSchema", readBoolean("isAllowAutoUpdateSchema"), {
    isRemovable: false,
    unset: true,
  }),
  field("encryptionRequired", "encryptionRequired", readBoolean("encryptionRequired"), {
    isRemovable: false,
    unset: false,
  }),
  field("autoTopicCreation", "autoTopicCreation", readAutoTopicCreation),
  field("autoSubscriptionCreation", "autoSubscriptionCreation", readAutoSubscriptionCreation),
  count("maxProducersPerTopic", "maxProducersPerTopic"),
  count("maxConsumersPerTopic", "maxConsumersPerTopic"),
  count("maxConsumersPerSubscription", "maxConsumersPerSubscription"),
  count("maxUnackedMessagesPerConsumer", "maxUnackedMessagesPerConsumer"),
  count("maxUnackedMessagesPerSubscription", "maxUnackedMessagesPerSubscription"),
  field("delayedDelivery", "delayedDelivery", readDelayedDelivery),
  field("inactiveTopicPolicies", "inactiveTopicPolicies", readInactiveTopicPolicies),
  field(
    "subscriptionExpirationTime",
    "subscriptionExpirationTimeMinutes",
    readCount("subscriptionExpirationTimeMinutes", "Invalid value for subscription expiration time"),
  ),
  count("compactionThreshold", "compactionThreshold", { setMethod: "PUT" }),
  field("publishRate", "publishMaxMessageRate", readPublishRate),
];

/** Paths are relative to the topic. */
export const TOPIC_POLICY_FIELDS: readonly PolicyField[] = [
  field("retention", "retentionPolicies", readRetention),
  field("messageTTL", "messageTtlInSeconds", readCount("messageTtlInSeconds", TTL_REASON)),
  field("deduplicationEnabled", "deduplicationEnabled", readBoolean("deduplicationEnabled")),
  count("maxProducers", "maxProducersPerTopic"),
  count("maxConsumers", "maxConsumersPerTopic"),
  count("maxConsumersPerSubscription", "maxConsumersPerSubscription", { emptyStatus: 204 }),
  count("maxUnackedMessagesOnConsumer", "maxUnackedMessagesPerConsumer"),
  count("maxUnackedMessagesOnSubscription", "maxUnackedMessagesPerSubscription"),
  count("maxMessageSize", "maxMessageSize", { emptyStatus: 204 }),
  count("compactionThreshold", "compactionThreshold"),
  field("publishRate", "publishMaxMessageRate", readPublishRate, { emptyStatus: 204 }),
  field("delayedDelivery", "delayedDelivery", readDelayedDelivery),
  field("inactiveTopicPolicies", "inactiveTopicPolicies", readInactiveTopicPolicies),
  field("schemaCompatibilityStrategy", "schemaCompatibilityStrategy", readSchemaStrategy, { setMethod: "PUT" }),
  field("schemaValidationEnforced", "schemaValidationEnforced", readBoolean("schemaValidationEnforced"), {
    unset: false,
  }),
  field("autoSubscriptionCreation", "autoSubscriptionCreation", readAutoSubscriptionCreation),
];

export function policyToJson(key: keyof Policies, policies: Policies): JsonValue | undefined {
  if (key === "delayedDelivery" && policies.delayedDelivery !== undefined) {
    return { ...policies.delayedDelivery, maxDeliveryDelayInMillis: 0 };
  }
  const value = policies[key];
  return value === undefined ? undefined : (value as JsonValue);
}
