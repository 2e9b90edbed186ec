// The types of policy values: their fields, units and ranges.
import { SCHEMA_COMPATIBILITY_STRATEGIES } from "@pulsewire/protocol/internal";
import type {
  AutoSubscriptionCreationOverride,
  AutoTopicCreationOverride,
  BacklogQuota,
  DelayedDeliveryPolicies,
  DispatchRate,
  InactiveTopicPolicies,
  Long,
  PublishRate,
  RetentionPolicies,
  SchemaCompatibilityStrategy,
  SubscribeRate,
  SubscriptionAuthMode,
} from "../policies.ts";

export interface PolicyValues {
  boolean: boolean;
  limit: number;
  size: number;
  threshold: Long;
  seconds: number;
  minutes: number;
  clusters: readonly string[];
  schemaStrategy: SchemaCompatibilityStrategy;
  authMode: SubscriptionAuthMode;
  retention: RetentionPolicies;
  sizeQuota: Omit<BacklogQuota, "limitTime">;
  ageQuota: Omit<BacklogQuota, "limitSize">;
  inactiveTopics: InactiveTopicPolicies;
  delayedDelivery: DelayedDeliveryPolicies;
  autoTopicCreation: AutoTopicCreationOverride;
  autoSubscriptionCreation: AutoSubscriptionCreationOverride;
  publishRate: PublishRate;
  dispatchRate: DispatchRate;
  subscribeRate: SubscribeRate;
}

export interface IntegerType {
  readonly kind: "integer";
  readonly bits: 32 | 64;
  readonly unit?: "ms" | "s" | "min" | "B" | "MB";
  /** The values that mean "no limit". */
  readonly unlimited?: "negative" | "zero" | "zero or negative";
  readonly isPositive?: boolean;
}

export type ScalarType =
  | IntegerType
  | { readonly kind: "boolean" | "names" }
  | { readonly kind: "choice"; readonly choices: readonly string[]; readonly ignoresCase?: boolean };

export type Field = ScalarType & {
  /** The name on the command line. */
  readonly label: string;
  /** Sent for a missing field, as the Java client does. The broker would read 0. */
  readonly default?: number | boolean;
  /** The field may be missing: always, or while the named field is false. */
  readonly optional?: true | { readonly unless: string };
};

export type ValueType<T = unknown> = (
  | (ScalarType & { readonly label: string })
  | { readonly kind: "object"; readonly fields: Fields<T> }
) & {
  /** Measures how much a value keeps. A change can discard messages if it lowers a measure. */
  keeps?(value: T): Readonly<Record<string, number>>;
  /** The broker treats a rate without any limit as unset. */
  readonly isRate?: boolean;
};

type Fields<T> = unknown extends T ? Readonly<Record<string, Field>> : { readonly [Name in keyof T]-?: Field };

const INT = { kind: "integer", bits: 32 } as const;
const LONG = { kind: "integer", bits: 64 } as const;
const ENABLED = { kind: "boolean", label: "enabled" } as const;
const RATE = { unlimited: "zero or negative", default: -1 } as const;
const PERIOD = { ...INT, label: "period", unit: "s", isPositive: true } as const;
const QUOTA_ACTION: Field = {
  kind: "choice",
  label: "action",
  choices: ["producer_request_hold", "producer_exception", "consumer_backlog_eviction"],
};

const unlessNegative = (limit: Long): number => (limit < 0 ? Infinity : Number(limit));
const keepsFor = (time: number) => ({ time: time > 0 ? time : Infinity });
const evicts = ({ policy }: BacklogQuota): boolean => policy === "consumer_backlog_eviction";

export const VALUE_TYPES: { readonly [Name in keyof PolicyValues]: ValueType<PolicyValues[Name]> } = {
  boolean: ENABLED,
  limit: { ...INT, label: "limit", unlimited: "zero" },
  size: { ...INT, label: "bytes", unit: "B", unlimited: "zero" },
  threshold: { ...LONG, label: "bytes", unit: "B", unlimited: "zero" },
  seconds: { ...INT, label: "seconds", unit: "s", unlimited: "zero", keeps: keepsFor },
  minutes: { ...INT, label: "minutes", unit: "min", unlimited: "zero", keeps: keepsFor },
  clusters: { kind: "names", label: "clusters", keeps: (names) => Object.fromEntries(names.map((name) => [name, 1])) },
  schemaStrategy: {
    kind: "choice",
    label: "strategy",
    choices: SCHEMA_COMPATIBILITY_STRATEGIES.toSorted(),
  },
  authMode: { kind: "choice", label: "mode", choices: ["None", "Prefix"] },
  retention: {
    kind: "object",
    fields: {
      retentionTimeInMinutes: { ...INT, label: "time", unit: "min", unlimited: "negative" },
      retentionSizeInMB: { ...LONG, label: "size", unit: "MB", unlimited: "negative" },
    },
    keeps: (value) => ({
      time: unlessNegative(value.retentionTimeInMinutes),
      size: unlessNegative(value.retentionSizeInMB),
    }),
  },
  sizeQuota: {
    kind: "object",
    fields: { limitSize: { ...LONG, label: "limit", unit: "B", unlimited: "negative" }, policy: QUOTA_ACTION },
    keeps: (quota) => ({ size: evicts(quota) ? unlessNegative(quota.limitSize ?? -1) : Infinity }),
  },
  ageQuota: {
    kind: "object",
    fields: { limitTime: { ...INT, label: "limit", unit: "s", unlimited: "zero or negative" }, policy: QUOTA_ACTION },
    keeps: (quota) => keepsFor(evicts(quota) ? (quota.limitTime ?? 0) : 0),
  },
  inactiveTopics: {
    kind: "object",
    fields: {
      deleteWhileInactive: { kind: "boolean", label: "delete" },
      maxInactiveDurationSeconds: { ...INT, label: "after", unit: "s", optional: { unless: "deleteWhileInactive" } },
      inactiveTopicDeleteMode: {
        kind: "choice",
        label: "mode",
        choices: ["delete_when_no_subscriptions", "delete_when_subscriptions_caught_up"],
        optional: { unless: "deleteWhileInactive" },
      },
    },
    keeps: ({ deleteWhileInactive: deletes, maxInactiveDurationSeconds = 0, inactiveTopicDeleteMode: mode }) => ({
      time: deletes ? maxInactiveDurationSeconds : Infinity,
      subscriptions: deletes && mode === "delete_when_subscriptions_caught_up" ? 0 : Infinity,
    }),
  },
  delayedDelivery: {
    kind: "object",
    fields: {
      active: ENABLED,
      tickTime: { ...LONG, label: "tick", unit: "ms", default: 1000 },
      maxDeliveryDelayInMillis: { ...LONG, label: "max-delay", unit: "ms", unlimited: "zero", default: 0 },
    },
  },
  autoTopicCreation: {
    kind: "object",
    fields: {
      allowAutoTopicCreation: ENABLED,
      topicType: {
        kind: "choice",
        label: "type",
        choices: ["non-partitioned", "partitioned"],
        ignoresCase: true,
        optional: { unless: "allowAutoTopicCreation" },
      },
      defaultNumPartitions: { ...INT, label: "partitions", optional: true },
    },
  },
  autoSubscriptionCreation: { kind: "object", fields: { allowAutoSubscriptionCreation: ENABLED } },
  publishRate: {
    kind: "object",
    isRate: true,
    fields: {
      publishThrottlingRateInMsg: { ...INT, ...RATE, label: "messages" },
      publishThrottlingRateInByte: { ...LONG, ...RATE, label: "bytes", unit: "B" },
    },
  },
  dispatchRate: {
    kind: "object",
    isRate: true,
    fields: {
      dispatchThrottlingRateInMsg: { ...INT, ...RATE, label: "messages" },
      dispatchThrottlingRateInByte: { ...LONG, ...RATE, label: "bytes", unit: "B" },
      ratePeriodInSecond: { ...PERIOD, default: 1 },
      relativeToPublishRate: { kind: "boolean", label: "relative", default: false },
    },
  },
  subscribeRate: {
    kind: "object",
    isRate: true,
    fields: {
      subscribeThrottlingRatePerConsumer: { ...INT, label: "attempts", unlimited: "zero or negative" },
      ratePeriodInSecond: { ...PERIOD, default: 30 },
    },
  },
};
