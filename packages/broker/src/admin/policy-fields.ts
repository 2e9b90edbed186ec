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
  readSubscriptionAuthMode,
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

const count = (
  path: string,
  key: keyof Policies,
  { reason = `${path} must be 0 or more`, ...more }: Parameters<typeof field>[3] & { readonly reason?: string } = {},
): PolicyField => field(path, key, readCount(key, reason), more);

export const MESSAGE_SIZE_REASON =
  "topic-level maxMessageSize must be greater than or equal to 0 and must be smaller than that in the broker-level";

/** The policies whose routes are the same for namespaces and topics. */
const SHARED_FIELDS: readonly PolicyField[] = [
  field("retention", "retentionPolicies", readRetention),
  field("autoSubscriptionCreation", "autoSubscriptionCreation", readAutoSubscriptionCreation),
  field("delayedDelivery", "delayedDelivery", readDelayedDelivery),
  field("inactiveTopicPolicies", "inactiveTopicPolicies", readInactiveTopicPolicies),
  // A topic can have its own subscription expiry, as in Pulsar 4.2.
  count("subscriptionExpirationTime", "subscriptionExpirationTimeMinutes", {
    reason: "Invalid value for subscription expiration time",
  }),
];

/** Paths are relative to the namespace. */
export const NAMESPACE_POLICY_FIELDS: readonly PolicyField[] = [
  ...SHARED_FIELDS,
  count("messageTTL", "messageTtlInSeconds", { reason: "Invalid value for message TTL, message TTL must >= 0" }),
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
  field("subscriptionAuthMode", "subscriptionAuthMode", readSubscriptionAuthMode, {
    isRemovable: false,
    unset: "None",
  }),
  field("autoTopicCreation", "autoTopicCreation", readAutoTopicCreation),
  count("maxProducersPerTopic", "maxProducersPerTopic"),
  count("maxConsumersPerTopic", "maxConsumersPerTopic"),
  count("maxConsumersPerSubscription", "maxConsumersPerSubscription"),
  count("maxUnackedMessagesPerConsumer", "maxUnackedMessagesPerConsumer"),
  count("maxUnackedMessagesPerSubscription", "maxUnackedMessagesPerSubscription"),
  count("compactionThreshold", "compactionThreshold", { setMethod: "PUT" }),
  field("publishRate", "publishMaxMessageRate", readPublishRate),
];

/** Paths are relative to the topic. */
export const TOPIC_POLICY_FIELDS: readonly PolicyField[] = [
  ...SHARED_FIELDS,
  count("messageTTL", "messageTtlInSeconds", { reason: "Invalid value for message TTL" }),
  field("deduplicationEnabled", "deduplicationEnabled", readBoolean("deduplicationEnabled")),
  count("maxProducers", "maxProducersPerTopic"),
  count("maxConsumers", "maxConsumersPerTopic"),
  count("maxConsumersPerSubscription", "maxConsumersPerSubscription", {
    emptyStatus: 204,
    reason: "Invalid value for maxConsumersPerSubscription",
  }),
  count("maxUnackedMessagesOnConsumer", "maxUnackedMessagesPerConsumer", { reason: "maxUnackedNum must be 0 or more" }),
  count("maxUnackedMessagesOnSubscription", "maxUnackedMessagesPerSubscription", {
    reason: "maxUnackedNum must be 0 or more",
  }),
  count("maxMessageSize", "maxMessageSize", { emptyStatus: 204, reason: MESSAGE_SIZE_REASON }),
  count("compactionThreshold", "compactionThreshold", { reason: "Invalid value for compactionThreshold" }),
  field("publishRate", "publishMaxMessageRate", readPublishRate, { emptyStatus: 204 }),
  field("schemaCompatibilityStrategy", "schemaCompatibilityStrategy", readSchemaStrategy, { setMethod: "PUT" }),
  field("schemaValidationEnforced", "schemaValidationEnforced", readBoolean("schemaValidationEnforced"), {
    unset: false,
  }),
];

export function policyToJson(key: keyof Policies, policies: Policies): JsonValue | undefined {
  if (key === "delayedDelivery" && policies.delayedDelivery !== undefined) {
    return { ...policies.delayedDelivery, maxDeliveryDelayInMillis: 0 };
  }
  const value = policies[key];
  return value === undefined ? undefined : (value as JsonValue);
}
