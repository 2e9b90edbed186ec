// The policies under which a broker deletes work that no handler has finished.
import { POLICIES, type Policy, valueTypeOf } from "@pulsewire/admin/internal";

/** A broker's runtime configuration. The embedded broker's lacks the settings that are read here. */
export type BrokerConfiguration = Readonly<Record<string, string | undefined>>;

export interface DeletingPolicy {
  readonly policy: Policy;
  /** The measure of the value's `keeps` that must be unlimited. */
  readonly measure: string;
  readonly effect: string;
  /** Arguments of `policies set` that stop the deletion. */
  readonly safeValue: string;
  readonly defaultIn: (broker: BrokerConfiguration) => unknown;
}

const QUOTA = {
  effect: "the broker evicts the oldest messages over the quota, including waiting retries and dead letters",
  safeValue: "limit=unlimited action=producer_exception",
};

const BY_NAME: Readonly<Record<string, Omit<DeletingPolicy, "policy">>> = {
  "message-ttl": {
    measure: "time",
    effect: "the broker deletes older messages, including waiting retries and dead letters",
    safeValue: "unlimited",
    defaultIn: (broker) => Number(broker["ttlDurationDefaultInSeconds"] ?? 0),
  },
  "subscription-expiry": {
    measure: "time",
    effect: "the broker deletes subscriptions without a consumer, including those that retain dead letters",
    safeValue: "unlimited",
    defaultIn: (broker) => Number(broker["subscriptionExpirationTimeMinutes"] ?? 0),
  },
  "backlog-size-quota": {
    ...QUOTA,
    measure: "size",
    defaultIn: (broker) => {
      const gigabytes = Number(broker["backlogQuotaDefaultLimitGB"] ?? -1);
      const bytes = Number(broker["backlogQuotaDefaultLimitBytes"] ?? -1);
      const limitSize = gigabytes > 0 ? Math.floor(gigabytes * 2 ** 30) : bytes;
      return { limitSize, policy: broker["backlogQuotaDefaultRetentionPolicy"] };
    },
  },
  "backlog-age-quota": {
    ...QUOTA,
    measure: "time",
    defaultIn: (broker) => ({
      limitTime: Number(broker["backlogQuotaDefaultLimitSecond"] ?? -1),
      policy: broker["backlogQuotaDefaultRetentionPolicy"],
    }),
  },
  "inactive-topics": {
    measure: "subscriptions",
    effect: "the broker deletes an idle topic with its subscriptions, so nothing retains the next messages",
    safeValue: "false mode=delete_when_no_subscriptions",
    defaultIn: (broker) => ({
      deleteWhileInactive: broker["brokerDeleteInactiveTopicsEnabled"] === "true",
      inactiveTopicDeleteMode: broker["brokerDeleteInactiveTopicsMode"],
    }),
  },
};

export const DELETING_POLICIES: readonly DeletingPolicy[] = POLICIES.flatMap((policy) => {
  const known = BY_NAME[policy.name];
  return known === undefined ? [] : [{ policy, ...known }];
});

export function deletesWork({ policy, measure }: DeletingPolicy, value: unknown): boolean {
  return value !== undefined && Number.isFinite(valueTypeOf(policy).keeps?.(value)[measure]);
}
