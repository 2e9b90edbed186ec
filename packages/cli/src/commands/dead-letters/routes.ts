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

type Search = { readonly topic: string } | { readonly obstacle?: string | undefined };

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
    if (to === undefined && allSubscriptions) return { topic };

    const target = parentTopicOf(fullName(topic));
    const origin = unlessThrown(() => fullName(failure.origin ?? ""));
    const [whole, holder] = [parentTopicOf(origin ?? target), parentTopicOf(message.topic)];
    // Not every client records the subscription.
    const subscription = failure.subscription ?? subscriptionInCopyTopic(holder, whole) ?? sourceSubscription;
    const retryOf = origin === undefined || subscription === undefined ? undefined : { origin, subscription };
    const once = (decide: () => Promise<string | undefined>): Promise<string | undefined> => {
      const key = JSON.stringify([whole, subscription, holder]);
      const choice = this.#retryTopics.get(key) ?? decide();
      this.#retryTopics.set(key, choice);
      return choice;
    };
    if (retryOf !== undefined && to !== undefined && target.endsWith(retryTopicOf("", retryOf.subscription))) {
      if (!allSubscriptions) await once(() => this.#confirm(target, whole, retryOf.subscription));
      return { topic: target, retryOf };
    }
    if (allSubscriptions) return { topic };
    const isOrigin = classicNameOf(target) === classicNameOf(whole);
    const retryTopic = await once(() => this.#choose(target, isOrigin, subscription, holder));
    return retryTopic === undefined || retryOf === undefined ? { topic } : { topic: retryTopic, retryOf };
  }

  /** Returns the target's retry topic, or undefined if the copies may go to the target itself. */
  async #choose(
    target: string,
    isOrigin: boolean,
    subscription: string | undefined,
    holder: string,
  ): Promise<string | undefined> {
    const state = await this.#inspect(target);
    if (state === undefined) return undefined;
    // A topic that the subscription reads may be a retry topic with a custom name, which others can share.
    if (!isOrigin && (subscription === undefined || ownOf(state, subscription) === undefined)) return undefined;

    let obstacle: string;
    if (this.#flags.to !== undefined) obstacle = "--to names it";
    else if (subscription === undefined) obstacle = "a dead letter does not name the subscription that failed";
    else {
      const found = await this.#findRetryTopic(state, subscription, retryTopicsOf(state, subscription, holder));
      if ("topic" in found) return found.topic;
      obstacle = found.obstacle ?? `"${subscription}" has no retry topic named after it (--to can name another one)`;
    }
    const others = othersOf(state, subscription);
    if (others.length === 0) return undefined;
    const problem = `a replay to ${target} would also reach ${others.join(", ")}, after any newer messages`;
    throw new ReachError(`${problem}. It has to go there because ${obstacle}. To accept that, ${OR_ALL}`, EXIT.usage);
  }

  /** Rejects unless the retry topic that --to names reaches exactly the subscription's consumers. */
  async #confirm(retryTopic: string, origin: string, subscription: string): Promise<string> {
    const state = await this.#inspect(origin);
    const found: Search = state === undefined ? {} : await this.#findRetryTopic(state, subscription, [retryTopic]);
    if ("topic" in found) return found.topic;
    const obstacle = found.obstacle ?? `${state === undefined ? origin : retryTopic} does not exist`;
    throw new ReachError(`${obstacle}; omit or correct --to`, EXIT.usage);
  }

  #inspect(topic: string): Promise<TopicState | undefined> {
    return unlessMissing(inspectTopic(this.#context, topic)).catch((error: unknown) => {
      if (exitCodeOf(error) !== EXIT.denied) throw error;
      const problem = `cannot check which subscriptions of ${topic} a replay would reach: ${reasonOf(error)}`;
      throw new ReachError(`${problem}; use a role with the consume permission on it, or ${OR_ALL}`, EXIT.denied);
    });
  }

  /** Returns no obstacle if none of the candidates exists. */
  async #findRetryTopic(origin: TopicState, subscription: string, candidates: readonly string[]): Promise<Search> {
    const own = ownOf(origin, subscription);
    if (own === undefined) return { obstacle: `${origin.topic} has no subscription "${subscription}"` };
    if (isScalable(origin.topic) || isNonPersistent(origin.topic)) {
      return { obstacle: "only a persistent:// topic's retry topic can be used" };
    }
    let obstacle: string | undefined;
    for (const topic of new Set(candidates)) {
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
    return { obstacle };
  }
}

/** Returns the names that the subscription's retry topic can have by default. */
function retryTopicsOf(origin: TopicState, subscription: string, holder: string): string[] {
  const named = retryTopicOf(origin.topic, subscription);
  // A consumer of several topics names both its retry and its dead letter topic after the first. But unrelated
  // handlers can share a dead letter topic too, so only connected consumers can show that it is theirs.
  const isConnected = Boolean(ownOf(origin, subscription)?.consumers?.length);
  if (!isConnected || !holder.endsWith(`-${subscription}-${DEAD_LETTER_SUFFIX}`)) return [named];
  return [named, holder.slice(0, -DEAD_LETTER_SUFFIX.length) + RETRY_SUFFIX];
}

function ownOf(state: TopicState, subscription: string): SubscriptionStats | undefined {
  return subscriptionIn({ subscriptions: subscriptionsOf(state) }, subscription);
}

/** Returns why a copy in the retry topic would not reach exactly the consumers of `own`. */
function problemOf(retries: TopicState, name: string, own: SubscriptionStats): string | undefined {
  const subscriptions = subscriptionsOf(retries);
  const retrying = ownOf(retries, name);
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
