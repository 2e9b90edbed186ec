import { isNonPersistent, isScalable, isSegment } from "@pulsewire/protocol/internal";

/** How an application uses clusters that replicate its topics. See the client option `geoReplication`. */
export type GeoReplication = "standby" | "independent";

interface Subscription {
  readonly topic: string;
  readonly subscriptionMode?: "Durable" | "NonDurable" | undefined;
  readonly replicateSubscriptionState?: boolean | undefined;
}

/** Whether a consumer asks the broker to replicate its subscription. */
export function isReplicatedSubscription(subscription: Subscription, mode: GeoReplication | undefined): boolean {
  const { topic, subscriptionMode, replicateSubscriptionState } = subscription;
  if (subscriptionMode === "NonDurable" || isNonPersistent(topic) || isScalable(topic) || isSegment(topic))
    return false;
  return replicateSubscriptionState ?? mode === "standby";
}

/**
 * Whether retries and dead letters stay in their cluster. Without a mode they never do, because an operator may have
 * made the subscription a replicated one.
 */
export function keepsCopiesLocal(subscription: Subscription, mode: GeoReplication | undefined): boolean {
  return mode !== undefined && !(subscription.replicateSubscriptionState ?? mode === "standby");
}
