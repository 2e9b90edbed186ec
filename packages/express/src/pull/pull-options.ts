import type { SubscriptionInitialPosition } from "@pulsewire/client";
import type { Resolved } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { configuredTopic } from "../broker/topic-name.ts";
import type { Decision } from "../http/authorization.ts";
import { checkOptions, FUNCTION, integerFrom, OBJECT, oneOf, required, STRING } from "../options/check-options.ts";

/** A Shared subscription that callers may pull from. */
export interface PullSubscription {
  readonly topic: string;
  readonly subscription: string;
  /** Start position for a new subscription. Default `Latest`. */
  readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
}

/** Options for the pull routes. Only `allow` is required. */
export interface PullOptions {
  /** Subscriptions to expose. Names must be unique. */
  readonly allow: readonly PullSubscription[];
  /** Authorizes a pull. Return `true` to allow it, `false` for a 403, or `{ status, reason }`. */
  readonly authorize?: ((request: Request, subscription: PullSubscription) => Decision | Promise<Decision>) | undefined;
  /** Milliseconds before an unacknowledged message is redelivered. Default 30 000, minimum 1. */
  readonly ackDeadlineMs?: number | undefined;
  /** Maximum long-poll time in milliseconds. Default 30 000, minimum 0. */
  readonly maxWaitMs?: number | undefined;
  /**
   * Maximum unacknowledged messages per subscription in this process. Further pulls get a 429. Default 1000, minimum 1.
   */
  readonly maxUnacknowledged?: number | undefined;
  /** Idle milliseconds before the consumer closes, leaving messages to other processes. Default 30 000, minimum 1. */
  readonly idleMs?: number | undefined;
}

/** Options with defaults applied and subscriptions keyed by name. */
export interface ResolvedPullOptions extends Resolved<Omit<PullOptions, "allow">, "authorize"> {
  readonly allow: ReadonlyMap<string, PullSubscription>;
}

/** These would collide with the other routes. */
const RESERVED_NAMES = ["ack", "nack", "modifyAckDeadline"];

/** @throws InvalidConfigurationError */
export function resolvePullOptions(options: PullOptions): ResolvedPullOptions {
  const count = Array.isArray(options?.allow) ? options.allow.length : 0;
  checkOptions("pull options", options, {
    allow: required({
      expected: `an array of subscriptions with unique names other than ${RESERVED_NAMES.join(", ")}`,
      accepts: (value) =>
        Array.isArray(value) &&
        value.every(OBJECT.accepts) &&
        new Set([...namesOf(value), ...RESERVED_NAMES]).size === count + 3,
    }),
    authorize: FUNCTION,
    ackDeadlineMs: integerFrom(1),
    maxWaitMs: integerFrom(0),
    maxUnacknowledged: integerFrom(1),
    idleMs: integerFrom(1),
  });
  for (const subscription of options.allow) {
    checkOptions("pull subscription", subscription, {
      topic: required(STRING),
      subscription: required(STRING),
      subscriptionInitialPosition: oneOf("Latest", "Earliest"),
    });
  }
  const {
    allow,
    authorize,
    ackDeadlineMs = 30_000,
    maxWaitMs = 30_000,
    maxUnacknowledged = 1000,
    idleMs = 30_000,
  } = options;
  const byName = allow.map(
    (each) => [each.subscription, { ...each, topic: configuredTopic("allow", each.topic) }] as const,
  );
  return { allow: new Map(byName), authorize, ackDeadlineMs, maxWaitMs, maxUnacknowledged, idleMs };
}

function namesOf(subscriptions: readonly PullSubscription[]): string[] {
  return subscriptions.map(({ subscription }) => subscription);
}
