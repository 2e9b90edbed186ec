import type { SubscriptionInitialPosition } from "@pulsewire/client";
import type { Resolved } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { isTopic, type RouteTopic, withFullName } from "../broker/route-topic.ts";
import { configuredTopic } from "../broker/topic-name.ts";
import type { Decision } from "../http/authorization.ts";
import { isObject, OptionReader } from "../option-reader.ts";

/** A Shared subscription that callers may pull from. */
export interface PullSubscription<Topic = string> {
  /** The topic's name or definition. `authorize` always gets the full name. */
  readonly topic: Topic;
  readonly subscription: string;
  /** Start position for a new subscription. Default `Earliest`. */
  readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
}

/** Options for the pull routes. Only `allow` is required. */
export interface PullOptions<Topic = string> {
  /** Subscriptions to expose. Names must be unique. The route creates them at once, in the background. */
  readonly allow: readonly PullSubscription<Topic>[];
  /**
   * Authorizes a pull, and each subscription whose messages a request acknowledges, nacks or extends. Return `true` to
   * allow it, `false` for a 403, or `{ status, reason }`.
   *
   * If it denies one of those later requests or throws, it runs again with the pull's query and body fields (up to 8 KiB
   * as JSON) as defaults. Headers and the URL are never carried over, so read the subscription from the second argument.
   *
   * One denial rejects the whole request. Expired ack ids are not checked. Any allowed caller can use an ack id, but
   * cannot guess one.
   */
  readonly authorize?: ((request: Request, subscription: PullSubscription) => Decision | Promise<Decision>) | undefined;
  /** Milliseconds before an unacknowledged message is redelivered. Default 30 000, minimum 1. */
  readonly ackDeadlineMs?: number | undefined;
  /**
   * Maximum long-poll time in milliseconds. Default 30 000, minimum 0. A pull has at least `connectTimeoutMs` to
   * subscribe, even if its `waitMs` is shorter.
   */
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
  readonly allow: ReadonlyMap<string, PullSubscription<RouteTopic>>;
}

/** These would collide with the other routes. */
const RESERVED_NAMES = ["ack", "nack", "modifyAckDeadline"];

const ALLOW = `an array of subscriptions with unique names other than ${RESERVED_NAMES.join(", ")}`;

/** Applies defaults. @throws InvalidConfigurationError */
export function resolvePullOptions(given: PullOptions<RouteTopic>): ResolvedPullOptions {
  const read = new OptionReader("pull options", given);
  const allow = read.required("allow", [], isAllowList, ALLOW);
  const resolved = {
    authorize: read.callback("authorize"),
    ackDeadlineMs: read.int32("ackDeadlineMs", 30_000),
    maxWaitMs: read.int32("maxWaitMs", 30_000, 0),
    maxUnacknowledged: read.int32("maxUnacknowledged", 1000),
    idleMs: read.int32("idleMs", 30_000),
  };
  read.finish();
  const subscriptions = Array.from(allow, resolveSubscription);
  return { ...resolved, allow: new Map(subscriptions.map((each) => [each.subscription, each])) };
}

function resolveSubscription(given: PullSubscription<RouteTopic>): PullSubscription<RouteTopic> {
  const read = new OptionReader("pull subscription", given);
  const topic = read.required("topic", "", isTopic, "a non-empty string or a topic definition");
  const subscription = read.requiredText("subscription");
  read.oneOf("subscriptionInitialPosition", ["Latest", "Earliest"], undefined);
  read.finish();
  // Adds no default, because `authorize` receives this object.
  return { ...given, topic: withFullName(topic, (name) => configuredTopic("allow", name)), subscription };
}

function isAllowList(value: unknown): value is readonly PullSubscription<RouteTopic>[] {
  if (!Array.isArray(value) || !value.every(isObject)) return false;
  const names = [...value.map(({ subscription }: PullSubscription) => subscription), ...RESERVED_NAMES];
  return new Set(names).size === names.length;
}
