import type { NamespaceName } from "@pulsewire/protocol";
import { SCHEMA_COMPATIBILITY_STRATEGIES } from "@pulsewire/protocol/internal";
import { MAX_PARTITIONS, TOO_MANY_PARTITIONS } from "../catalog/partition-limit.ts";
import type { BacklogQuota, BacklogQuotaType, Policies } from "../catalog/policies.ts";
import type { JsonObject, JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";
import type { JsonInput } from "./json-input.ts";

/** Parses a policy from a request. @throws ServerFailure 400 or 412 */
export type PolicyReader = (input: JsonInput) => Partial<Policies>;

/** Creates a reader for a non-negative integer policy. */
export function readCount(key: keyof Policies, reason: string): PolicyReader {
  return (input) => {
    const count = input.integer() ?? 0;
    if (count < 0) throw httpError(412, reason);
    return { [key]: count };
  };
}

export function readBoolean(key: keyof Policies): PolicyReader {
  return (input) => ({ [key]: input.boolean() });
}

/** Creates a reader for a policy with fields. Null unsets it. */
function readObject<K extends keyof Policies>(key: K, read: (input: JsonInput) => Policies[K]): PolicyReader {
  return (input) => ({ [key]: input.isNull ? undefined : read(input) });
}

export const readRetention: PolicyReader = readObject("retentionPolicies", (input) => {
  const retentionTimeInMinutes = input.field("retentionTimeInMinutes").integer() ?? 0;
  const retentionSizeInMB = input.field("retentionSizeInMB").integer() ?? 0;
  if (retentionSizeInMB < -1) throw httpError(400, "Invalid retention policy: size limit must be >= -1");
  if (retentionTimeInMinutes < -1) throw httpError(400, "Invalid retention policy: time limit must be >= -1");
  if ((retentionTimeInMinutes === 0) !== (retentionSizeInMB === 0)) {
    throw httpError(
      400,
      "Invalid retention policy: Setting a single time or size limit to 0 is invalid when one of the limits has a non-zero value. " +
        "Use the value of -1 instead of 0 to ignore a specific limit. To disable retention both limits must be set to 0.",
    );
  }
  return { retentionTimeInMinutes, retentionSizeInMB };
});

/** Like Pulsar, treats an unknown strategy as unset. */
export const readSchemaStrategy: PolicyReader = (input) => {
  const strategy = input.constant(SCHEMA_COMPATIBILITY_STRATEGIES);
  return { schemaCompatibilityStrategy: strategy === "UNDEFINED" ? undefined : strategy };
};

export const readSubscriptionAuthMode: PolicyReader = (input) => ({
  subscriptionAuthMode: input.constant(["None", "Prefix"] as const),
});

export const readAutoTopicCreation: PolicyReader = readObject("autoTopicCreation", (input) => {
  const allowAutoTopicCreation = input.flag("allowAutoTopicCreation");
  const type = input.field("topicType").ifValid((field) => field.string());
  const topicType = (["partitioned", "non-partitioned"] as const).find((known) => known === type?.toLowerCase());
  const partitions = input.field("defaultNumPartitions").ifValid((field) => field.integer());
  const policy = {
    allowAutoTopicCreation,
    ...(topicType === undefined ? {} : { topicType }),
    ...(partitions === undefined ? {} : { defaultNumPartitions: partitions }),
  };
  if (!allowAutoTopicCreation) return policy;
  if (topicType === undefined) throw invalidAutoCreation(`Unknown topic type [${type ?? "null"}]`);
  if (topicType === "non-partitioned") {
    if (partitions === undefined) return policy;
    throw invalidAutoCreation("[defaultNumPartitions] is not allowed to be set when the type is non-partition.");
  }
  if (partitions === undefined) {
    throw invalidAutoCreation("[defaultNumPartitions] cannot be null when the type is partitioned.");
  }
  if (partitions <= 0) throw invalidAutoCreation("[defaultNumPartitions] cannot be less than 1 for partition type.");
  if (partitions > MAX_PARTITIONS) throw invalidAutoCreation(TOO_MANY_PARTITIONS);
  return policy;
});

export const readAutoSubscriptionCreation: PolicyReader = readObject("autoSubscriptionCreation", (input) => ({
  allowAutoSubscriptionCreation: input.flag("allowAutoSubscriptionCreation"),
}));

export const readDelayedDelivery: PolicyReader = readObject("delayedDelivery", (input) => {
  input.skipDefaults({ maxDeliveryDelayInMillis: 0 });
  // The tick time is stored, but does not affect the time of delivery.
  return { active: input.flag("active"), tickTime: input.field("tickTime").integer() ?? 0 };
});

const DELETE_MODES = ["delete_when_no_subscriptions", "delete_when_subscriptions_caught_up"] as const;

export const readInactiveTopicPolicies: PolicyReader = readObject("inactiveTopicPolicies", (input) => ({
  inactiveTopicDeleteMode: input.field("inactiveTopicDeleteMode").constant(DELETE_MODES) ?? DELETE_MODES[0],
  maxInactiveDurationSeconds: input.field("maxInactiveDurationSeconds").integer() ?? 0,
  deleteWhileInactive: input.flag("deleteWhileInactive"),
}));

export const readPublishRate: PolicyReader = readObject("publishMaxMessageRate", (input) => ({
  publishThrottlingRateInMsg: input.field("publishThrottlingRateInMsg").integer() ?? -1,
  publishThrottlingRateInByte: input.field("publishThrottlingRateInByte").integer() ?? -1,
}));

const ACTIONS = ["produce", "consume", "functions", "sources", "sinks", "packages"];

/** Parses the actions of a grant. An unknown action is stored, but permits nothing. */
export function readActions(input: JsonInput): string[] {
  return input.strings(ACTIONS);
}

export const QUOTA_TYPES: readonly BacklogQuotaType[] = ["destination_storage", "message_age"];
const QUOTA_POLICIES = ["producer_request_hold", "producer_exception", "consumer_backlog_eviction"] as const;

/** Parses the `backlogQuotaType` query parameter. @throws ServerFailure 404 for an unknown type */
export function readQuotaType(text: string | undefined): BacklogQuotaType {
  const type = QUOTA_TYPES.find((known) => known === (text ?? "destination_storage"));
  if (type === undefined) throw httpError(404, "HTTP 404 Not Found");
  return type;
}

/** @throws ServerFailure 400 if the policy is missing or unknown */
export function readQuota(input: JsonInput, namespace: NamespaceName): BacklogQuota {
  const policy = input.field("policy").constant(QUOTA_POLICIES);
  if (policy === undefined) {
    throw httpError(
      400,
      `Set namespace[${namespace.toString()}] backlog quota failed because the data validation failed. the attribute policy cannot be null`,
    );
  }
  const legacyLimit = input.field("limit").integer();
  const limitSize = input.field("limitSize").integer() ?? legacyLimit ?? 0;
  return { limitSize, limitTime: input.field("limitTime").integer() ?? 0, policy };
}

/** Pulsar also reports `limitSize` under its legacy name, `limit`. */
export function quotaMapToJson(quotas: Policies["backlogQuotaMap"]): JsonObject {
  const shown: Record<string, JsonValue> = {};
  for (const type of QUOTA_TYPES) {
    const quota = quotas?.[type];
    if (quota !== undefined) shown[type] = { limit: quota.limitSize, ...quota };
  }
  return shown;
}

/** Returns a copy of the policies with one quota set or removed. */
export function withQuota(policies: Policies, type: BacklogQuotaType, quota: BacklogQuota | undefined): Policies {
  const quotas = { ...policies.backlogQuotaMap };
  if (quota === undefined) delete quotas[type];
  else quotas[type] = quota;
  return { ...policies, backlogQuotaMap: Object.keys(quotas).length === 0 ? undefined : quotas };
}

function invalidAutoCreation(detail: string): Error {
  return httpError(412, `Invalid configuration for autoTopicCreationOverride. the detail is ${detail}`);
}
