// The policies under which a broker deletes work that no handler has finished.
import { POLICIES, type Policy, valueTypeOf } from "@pulsewire/admin/internal";

export interface DeletingPolicy {
  readonly policy: Policy;
  /** The measure of the value's `keeps` that must be unlimited. */
  readonly measure: string;
  readonly effect: string;
  /** Arguments of `policies set` that stop the deletion. */
  readonly safeValue: string;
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
  },
  "subscription-expiry": {
    measure: "time",
    effect: "the broker deletes subscriptions without a consumer, including those that retain dead letters",
    safeValue: "unlimited",
  },
  "backlog-size-quota": {
    ...QUOTA,
    measure: "size",
  },
  "backlog-age-quota": {
    ...QUOTA,
    measure: "time",
  },
  "inactive-topics": {
    measure: "subscriptions",
    effect: "the broker deletes an idle topic with its subscriptions, so nothing retains the next messages",
    safeValue: "false mode=delete_when_no_subscriptions",
  },
};

export const DELETING_POLICIES: readonly DeletingPolicy[] = POLICIES.flatMap((policy) => {
  const known = BY_NAME[policy.name];
  return known === undefined ? [] : [{ policy, ...known }];
});

export function deletesWork({ policy, measure }: DeletingPolicy, value: unknown): boolean {
  return value !== undefined && Number.isFinite(valueTypeOf(policy).keeps?.(value)[measure]);
}
