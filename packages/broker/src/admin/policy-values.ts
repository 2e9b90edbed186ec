import { MAX_PARTITIONS, TOO_MANY_PARTITIONS } from "../catalog/partition-limit.ts";
import type { BacklogQuota, BacklogQuotaType, Policies } from "../catalog/policies.ts";
import { SCHEMA_COMPATIBILITY_STRATEGIES } from "../schema/compatibility-strategy.ts";
import type { JsonValue } from "../storage/storage.ts";
import { httpError } from "./http-errors.ts";
import { isObject, type JsonObject } from "./request-body.ts";

/** Parses a policy value from a request. Undefined unsets the policy. @throws ServerFailure 400 or 412 */
export type PolicyReader = (value: JsonValue | undefined) => Partial<Policies>;

/** Creates a reader for a non-negative integer policy. */
export function readCount(key: keyof Policies, reason: string): PolicyReader {
  return (value) => {
    if (value === undefined || value === null) return { [key]: undefined };
    if (typeof value !== "number" || !Number.isSafeInteger(value)) throw httpError(400, "The body must be an integer");
    if (value < 0) throw httpError(412, reason);
    return { [key]: value };
  };
}

export function readBoolean(key: keyof Policies): PolicyReader {
  return (value) => {
    if (value === undefined || value === null) return { [key]: undefined };
    if (typeof value !== "boolean") throw httpError(400, "The body must be true or false");
    return { [key]: value };
  };
}

export const readRetention: PolicyReader = (value) => {
  if (value === undefined || value === null) return { retentionPolicies: undefined };
  const given = asObject(value);
  const retentionTimeInMinutes = integer(given, "retentionTimeInMinutes", 0);
  const retentionSizeInMB = integer(given, "retentionSizeInMB", 0);
  const isHalfOff = (a: number, b: number): boolean => a === 0 && b !== 0;
  if (
    isHalfOff(retentionTimeInMinutes, retentionSizeInMB) ||
    isHalfOff(retentionSizeInMB, retentionTimeInMinutes) ||
    Math.min(retentionTimeInMinutes, retentionSizeInMB) < -1
  ) {
    throw httpError(
      400,
      "Invalid retention policy: Setting a single time or size limit to 0 is invalid when one of the limits has a non-zero value. " +
        "Use the value of -1 instead of 0 to ignore a specific limit. To disable retention both limits must be set to 0.",
    );
  }
  return { retentionPolicies: { retentionTimeInMinutes, retentionSizeInMB } };
};

/** Like Pulsar, treats an unknown strategy as unset. */
export const readSchemaStrategy: PolicyReader = (value) => {
  const strategy = SCHEMA_COMPATIBILITY_STRATEGIES.find((known) => known === value);
  return { schemaCompatibilityStrategy: strategy === "UNDEFINED" ? undefined : strategy };
};

export const readAutoTopicCreation: PolicyReader = (value) => {
  if (value === undefined || value === null) return { autoTopicCreation: undefined };
  const given = asObject(value);
  const allowAutoTopicCreation = given["allowAutoTopicCreation"] === true;
  const topicType = given["topicType"] ?? undefined;
  const partitions = given["defaultNumPartitions"] ?? undefined;
  if (!allowAutoTopicCreation) return { autoTopicCreation: { allowAutoTopicCreation } };
  if (topicType !== "partitioned" && topicType !== "non-partitioned") {
    throw invalidAutoCreation(`Unknown topic type [${typeof topicType === "string" ? topicType : "null"}]`);
  }
  if (topicType === "non-partitioned") {
    if (partitions !== undefined) {
      throw invalidAutoCreation("[defaultNumPartitions] is not allowed to be set when the type is non-partition.");
    }
    return { autoTopicCreation: { allowAutoTopicCreation, topicType } };
  }
  if (partitions === undefined) {
    throw invalidAutoCreation("[defaultNumPartitions] cannot be null when the type is partitioned.");
  }
  if (typeof partitions !== "number" || !Number.isSafeInteger(partitions) || partitions <= 0) {
    throw invalidAutoCreation("[defaultNumPartitions] cannot be less than 1 for partition type.");
  }
  if (partitions > MAX_PARTITIONS) throw invalidAutoCreation(TOO_MANY_PARTITIONS);
  return { autoTopicCreation: { allowAutoTopicCreation, topicType, defaultNumPartitions: partitions } };
};

export const readAutoSubscriptionCreation: PolicyReader = (value) => {
  if (value === undefined || value === null) return { autoSubscriptionCreation: undefined };
  const allowAutoSubscriptionCreation = asObject(value)["allowAutoSubscriptionCreation"] === true;
  return { autoSubscriptionCreation: { allowAutoSubscriptionCreation } };
};

export const readDelayedDelivery: PolicyReader = (value) => {
  if (value === undefined || value === null) return { delayedDelivery: undefined };
  const given = asObject(value);
  const tickTime = integer(given, "tickTime", 1000);
  if (tickTime <= 0) throw httpError(412, "Tick time must be > 0");
  return { delayedDelivery: { active: given["active"] === true, tickTime } };
};

export const readInactiveTopicPolicies: PolicyReader = (value) => {
  if (value === undefined || value === null) return { inactiveTopicPolicies: undefined };
  const given = asObject(value);
  const mode = given["inactiveTopicDeleteMode"] ?? "delete_when_no_subscriptions";
  if (mode !== "delete_when_no_subscriptions" && mode !== "delete_when_subscriptions_caught_up") {
    throw httpError(400, "Unknown inactiveTopicDeleteMode");
  }
  const maxInactiveDurationSeconds = integer(given, "maxInactiveDurationSeconds", 0);
  if (maxInactiveDurationSeconds <= 0) throw httpError(412, "maxInactiveDurationSeconds must be > 0");
  return {
    inactiveTopicPolicies: {
      inactiveTopicDeleteMode: mode,
      maxInactiveDurationSeconds,
      deleteWhileInactive: given["deleteWhileInactive"] === true,
    },
  };
};

export const readPublishRate: PolicyReader = (value) => {
  if (value === undefined || value === null) return { publishMaxMessageRate: undefined };
  const given = asObject(value);
  return {
    publishMaxMessageRate: {
      publishThrottlingRateInMsg: integer(given, "publishThrottlingRateInMsg", -1),
      publishThrottlingRateInByte: integer(given, "publishThrottlingRateInByte", -1),
    },
  };
};

const QUOTA_TYPES: readonly BacklogQuotaType[] = ["destination_storage", "message_age"];
const QUOTA_POLICIES = ["producer_request_hold", "producer_exception", "consumer_backlog_eviction"] as const;

/** Parses the `backlogQuotaType` query parameter. @throws ServerFailure 404 for an unknown type */
export function readQuotaType(text: string | null): BacklogQuotaType {
  const type = QUOTA_TYPES.find((known) => known === (text ?? "destination_storage"));
  if (type === undefined) throw httpError(404, "HTTP 404 Not Found");
  return type;
}

/** @throws ServerFailure 400 if the policy is missing or unknown */
export function readQuota(given: JsonObject, of: string): BacklogQuota {
  const policy = QUOTA_POLICIES.find((known) => known === given["policy"]);
  if (policy === undefined) {
    throw httpError(
      400,
      `Set ${of} backlog quota failed because the data validation failed. the attribute policy cannot be null`,
    );
  }
  const limitSize = integer(given, "limitSize", integer(given, "limit", 0));
  return { limitSize, limitTime: integer(given, "limitTime", 0), policy };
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

function asObject(value: JsonValue): JsonObject {
  if (!isObject(value)) throw httpError(400, "The body must be a JSON object");
  return value;
}

function integer(given: JsonObject, name: string, defaultValue: number): number {
  const text = given[name] ?? defaultValue;
  // Pulsar also accepts numeric strings.
  const value = typeof text === "string" && /^-?\d{1,15}$/.test(text) ? Number(text) : text;
  if (typeof value !== "number" || !Number.isInteger(value)) throw httpError(400, `${name} must be an integer`);
  return value;
}

function invalidAutoCreation(detail: string): Error {
  return httpError(412, `Invalid configuration for autoTopicCreationOverride. the detail is ${detail}`);
}
