// Chooses the topic through which a dead letter reaches the subscription that failed, and no other.
import type { SubscriptionStats } from "@pulsewire/admin";
import {
  classicNameOf,
  DEAD_LETTER_SUFFIX,
  isNonPersistent,
  isScalable,
  parentTopicOf,
  RETRY_SUFFIX,
  reasonOf,
  retryTopicOf,
  subscriptionInCopyTopic,
  unlessThrown,
} from "@pulsewire/protocol/internal";
import type { Context } from "../../context.ts";
import { CommandError, EXIT, exitCodeOf } from "../../errors.ts";
import { COMPACTION } from "../../holdings.ts";
import { fullName, unlessMissing } from "../../messages/receiving.ts";
import { counted } from "../../terminal/text.ts";
import { inspectTopic, subscriptionIn, type TopicState } from "../../topic-stats.ts";
import { type DeadLetter, failureOf, isRawEntry } from "./failure.ts";

export interface RouteFlags {
  readonly to?: string;
  readonly allSubscriptions?: boolean;
  readonly sourceSubscription?: string;
}

export interface Route {
  readonly topic: string;
  /** Set if `topic` is a retry topic. */
  readonly retryOf?: { readonly origin: string; readonly subscription: string };
}

/** A replay would, or might, reach more than the subscription that failed. */
export class ReachError extends CommandError {}

const OR_ALL = "pass --all-subscriptions";

/** Decides once for each origin, subscription and dead letter topic. */
export class Routes {
  readonly #context: Context;
  readonly #flags: RouteFlags;
  readonly #retryTopics = new Map<string, Promise<string | undefined>>();

  constructor(context: Context, flags: RouteFlags) {
    this.#context = context;
    this.#flags = flags;
  }

  /** Rejects with a {@link ReachError}, or with another error if the dead letter can go to no topic. */
  async of(message: DeadLetter): Promise<Route> {
    if (isRawEntry(message)) {
      throw new CommandError(
        'it is a raw entry that could not be decoded; "dead-letters list --json" prints its bytes',
      );
    }
    const { to, allSubscriptions, sourceSubscription } = this.#flags;
    const failure = failureOf(message);
    const topic = to ?? failure.origin;
    if (topic === null) throw new CommandError("it does not name its origin; pass --to");
    if (failure.origin === null || (to === undefined && allSubscriptions)) return { topic };

    const origin = to === undefined ? fullName(topic) : unlessThrown(() => fullName(failure.origin ?? ""));
    if (origin === undefined) return { topic };
    const [whole, holder] = [parentTopicOf(origin), parentTopicOf(message.topic)];
    // Not every client records the subscription.
    const subscription = failure.subscription ?? subscriptionInCopyTopic(holder, whole) ?? sourceSubscription;
    if (to !== undefined) {
      const target = parentTopicOf(fullName(to));
      if (subscription !== undefined && target.endsWith(retryTopicOf("", subscription))) {
        return { topic: target, retryOf: { origin, subscription } };
      }
      if (allSubscriptions || classicNameOf(target) !== classicNameOf(whole)) return { topic };
    }
    const key = JSON.stringify([whole, subscription, holder]);
    const choice = this.#retryTopics.get(key) ?? this.#choose(whole, subscription, holder);
    this.#retryTopics.set(key, choice);
    const retryTopic = await choice;
    if (retryTopic === undefined || subscription === undefined) return { topic };
    return { topic: retryTopic, retryOf: { origin, subscription } };
  }

  /** Returns the retry topic, or undefined if the origin reaches only the subscription. */
  async #choose(origin: string, subscription: string | undefined, holder: string): Promise<string | undefined> {
    const state = await unlessMissing(inspectTopic(this.#context, origin)).catch((error: unknown) => {
      if (exitCodeOf(error) !== EXIT.denied) throw error;
      const problem = `cannot check which subscriptions of ${origin} a replay would reach: ${reasonOf(error)}`;
      throw new ReachError(`${problem}; use a role with the consume permission on it, or ${OR_ALL}`, EXIT.denied);
    });
    if (state === undefined) return undefined;

    let obstacle: string;
    if (this.#flags.to !== undefined) obstacle = "--to names it";
    else if (subscription === undefined) obstacle = "a dead letter does not name the subscription that failed";
    else {
      const found = await this.#findRetryTopic(state, subscription, holder);
      if ("topic" in found) return found.topic;
      obstacle = found.obstacle;
    }
    const others = othersOf(state, subscription);
    if (others.length === 0) return undefined;
    const problem = `a replay to ${origin} would also reach ${others.join(", ")}, after any newer messages`;
    throw new ReachError(`${problem}. It has to go there because ${obstacle}. To accept that, ${OR_ALL}`, EXIT.usage);
  }

  async #findRetryTopic(
    origin: TopicState,
    subscription: string,
    holder: string,
  ): Promise<{ readonly topic: string } | { readonly obstacle: string }> {
    const own = subscriptionIn({ subscriptions: subscriptionsOf(origin) }, subscription);
    if (own === undefined) return { obstacle: `it has no subscription "${subscription}"` };
    if (isScalable(origin.topic) || isNonPersistent(origin.topic)) {
      return { obstacle: "only a persistent:// topic's retry topic can be used" };
    }
    // A consumer of several topics names both its retry and its dead letter topic after the first. But unrelated
    // handlers can share a dead letter topic too, so only connected consumers can show that it is theirs.
    const besideHolder =
      own.consumers.length > 0 && holder.endsWith(`-${subscription}-${DEAD_LETTER_SUFFIX}`)
        ? [holder.slice(0, -DEAD_LETTER_SUFFIX.length) + RETRY_SUFFIX]
        : [];
    let obstacle: string | undefined;
    for (const topic of new Set([retryTopicOf(origin.topic, subscription), ...besideHolder])) {
      try {
        const state = await unlessMissing(inspectTopic(this.#context, topic));
        if (state === undefined) continue;
        const problem = problemOf(state, subscription, own);
        if (problem === undefined) {
          if (own.consumers.length === 0)
            this.#context.terminal.note(`"${subscription}" has no consumer, so its messages will wait in ${topic}`);
          return { topic };
        }
        obstacle ??= problem;
      } catch (error) {
        // The broker refuses a role without a grant whether or not the topic exists.
        if (exitCodeOf(error) !== EXIT.denied) throw error;
        obstacle ??= `the role needs produce and consume on the retry topic ${topic}, if there is one`;
      }
    }
    return { obstacle: obstacle ?? `"${subscription}" has no retry topic named after it (--to can name another one)` };
  }
}

/** Returns why a copy in the retry topic would not reach exactly the consumers of `own`. */
function problemOf(retries: TopicState, name: string, own: SubscriptionStats): string | undefined {
  const subscriptions = subscriptionsOf(retries);
  const retrying = subscriptionIn({ subscriptions }, name);
  if (retrying === undefined || retries.partitions.some(({ stats }) => subscriptionIn(stats, name) === undefined)) {
    return `${retries.topic} lacks the subscription "${name}"`;
  }
  // One consumer has the same name and type on both topics. A broker remembers the type until it unloads the topic.
  const names = new Set(own.consumers.map(({ consumerName }) => consumerName));
  const hasLeft =
    new Set([own.type, retrying.type].filter((type) => type !== undefined && type !== "None")).size > 1 ||
    (own.consumers.length > 0 && retrying.consumers.length === 0) ||
    retrying.consumers.some(({ consumerName }) => !names.has(consumerName));
  if (hasLeft) return `the consumers of "${name}" no longer read ${retries.topic}`;
  const [other] = Object.entries(subscriptions).find(([each, { isDurable }]) => isOther(each, isDurable, name)) ?? [];
  return other && `${retries.topic} also has the subscription "${other}"`;
}

/** Describes who else gets a topic's messages. If the failed subscription is unknown, it may be the topic's only one. */
function othersOf(state: TopicState, failed: string | undefined): string[] {
  const all = Object.entries(subscriptionsOf(state));
  const durable = all.filter(([name, { isDurable }]) => isOther(name, isDurable, failed));
  const readers = all.filter(([name, { isDurable }]) => isDurable === false && name !== failed).length;
  return [
    ...(failed === undefined && durable.length === 1 ? [] : durable.map(([name]) => `subscription "${name}"`)),
    ...(readers > 0 ? [counted(readers, "reader")] : []),
    ...(all.some(([name]) => name === COMPACTION) ? ["its compacted view"] : []),
  ];
}

function isOther(name: string, isDurable: boolean | undefined, failed: string | undefined): boolean {
  return isDurable !== false && name !== COMPACTION && name !== failed;
}

/** A scalable topic's subscriptions lack some fields, such as `isDurable`. */
function subscriptionsOf({ stats }: TopicState): Readonly<Record<string, SubscriptionStats>> {
  return stats.subscriptions as Readonly<Record<string, SubscriptionStats>>;
}
