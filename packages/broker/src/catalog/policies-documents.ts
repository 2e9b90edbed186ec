import type { Logger } from "@pulsewire/protocol/internal";
import type { JsonObject, JsonValue } from "../storage/storage.ts";
import { warnIgnored } from "../util/warn-ignored.ts";
import type { Policies } from "./policies.ts";

export function policiesToJson(policies: Policies): JsonValue {
  return withoutUndefined(policies) as JsonValue;
}

/** Inverse of {@link policiesToJson}. */
export function policiesFromJson(document: JsonObject | undefined): Policies {
  return Object.freeze({ ...document }) as Policies;
}

export function isEmptyPolicies(policies: Policies): boolean {
  return Object.values(policies).every((value) => value === undefined);
}

/** Earlier levels take precedence. Backlog quotas are merged by type. */
export function mergePolicies(levels: readonly Policies[]): Policies {
  let merged: Policies = {};
  for (const level of levels.toReversed()) {
    const rate = level.publishMaxMessageRate;
    // Pulsar treats a rate without any limit as unset.
    const isEmptyRate = rate !== undefined && Object.values(rate).every((limit) => limit <= 0);
    const defined = withoutUndefined(isEmptyRate ? { ...level, publishMaxMessageRate: undefined } : level) as Policies;
    const quotas =
      defined.backlogQuotaMap === undefined
        ? merged.backlogQuotaMap
        : { ...merged.backlogQuotaMap, ...defined.backlogQuotaMap };
    merged = { ...merged, ...defined, ...(quotas === undefined ? {} : { backlogQuotaMap: quotas }) };
  }
  return Object.freeze(merged);
}

function withoutUndefined(value: object): object {
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, field]) => field !== undefined)
      .map(([key, field]) => [
        key,
        typeof field === "object" && field !== null && !Array.isArray(field) ? withoutUndefined(field) : field,
      ]),
  );
}

const TYPES: Record<keyof Policies, "boolean" | "number" | "string" | "object"> = {
  retentionPolicies: "object",
  messageTtlInSeconds: "number",
  backlogQuotaMap: "object",
  deduplicationEnabled: "boolean",
  schemaCompatibilityStrategy: "string",
  schemaValidationEnforced: "boolean",
  isAllowAutoUpdateSchema: "boolean",
  encryptionRequired: "boolean",
  subscriptionAuthMode: "string",
  autoTopicCreation: "object",
  autoSubscriptionCreation: "object",
  maxProducersPerTopic: "number",
  maxConsumersPerTopic: "number",
  maxConsumersPerSubscription: "number",
  maxUnackedMessagesPerConsumer: "number",
  maxUnackedMessagesPerSubscription: "number",
  maxMessageSize: "number",
  compactionThreshold: "number",
  delayedDelivery: "object",
  inactiveTopicPolicies: "object",
  subscriptionExpirationTimeMinutes: "number",
  publishMaxMessageRate: "object",
  authPolicies: "object",
  subscriptionAuthRoles: "object",
};

/** Converts numbers and booleans that are given as strings. Warns about and drops unknown or mistyped policies. */
export function readPolicies(given: Policies | undefined, logger: Logger, source: string): Policies {
  const policies: Record<string, unknown> = {};
  const ignored: string[] = [];
  for (const [name, value] of Object.entries(given ?? {})) {
    const converted = fromString(value);
    if (typeof converted === TYPES[name as keyof Policies] && converted !== null) policies[name] = converted;
    else if (value !== undefined && value !== null) ignored.push(name);
  }
  warnIgnored(logger, source, ignored);
  return policies;
}

function fromString(value: unknown): unknown {
  if (typeof value !== "string") return value;
  if (/^(true|false)$/i.test(value)) return value.toLowerCase() === "true";
  return /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : value;
}
