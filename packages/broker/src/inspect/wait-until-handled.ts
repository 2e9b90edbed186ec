import { TopicName } from "@pulsewire/protocol";
import {
  type LocalWorker,
  localWorkers,
  monotonicNow,
  parentTopicOf,
  parseMemberName,
  retryTopicOf,
} from "@pulsewire/protocol/internal";
import { BrokerError } from "../errors.ts";
import { COMPACTION_SUBSCRIPTION } from "../topic/compaction.ts";
import { type InspectedCore, membersOf, TopicView } from "./inspect-topic.ts";
import { waitUntil } from "./wait-until.ts";

/** Options for `waitUntilHandled`. */
export interface WaitUntilHandledOptions {
  /** Measured on the system clock. Default: 10 000. */
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /**
   * False lets retry delays pass in real time. Default: true, unless they add up to less than 5 seconds and no
   * `RateLimitedError` has paused a topic.
   */
  readonly skipDelays?: boolean | undefined;
}

/** After this many skips without progress they slow down, so that endless retries do not flood the test's log. */
const FAST_SKIPS = 100;
const SLOW_SKIP_INTERVAL_MS = 100;

interface Progress {
  readonly subscription: string;
  /** Undefined while the subscription does not exist. */
  readonly backlog: number | undefined;
  /** Messages in the workers. The backlog counts a producer's batch as one until all of it is handled. */
  readonly pending: number;
  /** The part of the backlog that its producers have scheduled for later. */
  readonly scheduled: number;
  readonly workers: readonly LocalWorker[];
  /** The topics whose delays in the broker may be skipped. */
  readonly skippable: readonly TopicView[];
}

/** See `BrokerHandle.waitUntilHandled`. */
export async function waitUntilHandled(
  core: InspectedCore,
  name: TopicName,
  subscription: string | undefined,
  { timeoutMs = 10_000, signal, skipDelays }: WaitUntilHandledOptions,
  isFamily: boolean,
): Promise<void> {
  const members = isFamily ? membersOf(name) : undefined;
  const topic = new TopicView(core, name, members);
  const skip = delaySkipper((progress) => skipDelays ?? !hasShortRetries(progress));
  let unfinished: Progress[] | undefined;
  const poll = (): true | undefined => {
    if (!topic.exists) return undefined;
    // Listed at each poll, because readers and the client's own checks have subscriptions that come and go.
    const names =
      subscription === undefined
        ? topic.subscriptions.map((each) => each.name).filter((each) => each !== COMPACTION_SUBSCRIPTION)
        : [subscription];
    if (names.length === 0)
      throw new BrokerError("NOT_FOUND", `cannot wait for ${topic.name}: it has no subscriptions`);
    // A non-persistent message is counted nowhere until the worker has read it from its socket.
    const isCertain = topic.isPersistent || unfinished?.length === 0;
    unfinished = names.map((each) => progressOf(core, topic, each, members)).filter(({ backlog }) => backlog !== 0);
    skip(unfinished);
    return isCertain && unfinished.length === 0 ? true : undefined;
  };
  const describe = (): string =>
    `the messages on ${topic.name} to be handled (${unfinished?.map(describeProgress).join(", ") ?? "the topic does not exist"})`;
  await waitUntil(poll, describe, { timeoutMs, signal });
}

function progressOf(
  core: InspectedCore,
  topic: TopicView,
  subscription: string,
  members: string | undefined,
): Progress {
  const found = topic.findSubscription(subscription);
  const consumerNames = new Set(found?.consumers.map(({ name }) => name));
  const workers = [...localWorkers()].filter(
    (worker) =>
      worker.subscription === subscription &&
      consumerNames.has(worker.consumerName) &&
      (worker.topics.length === 0 || worker.topics.some((each) => familyNameOf(each) === familyNameOf(topic.name))),
  );
  // A list of topics shares the retry topic of its first one. In a family, each member has its own.
  const lists = workers.filter(({ topics }) => topics.length > 1);
  const origins = [topic.name, ...lists.flatMap(({ topics }) => topics.slice(0, 1))];
  const retryNames = new Set(origins.map((origin) => retryTopicOf(origin, subscription)));
  const ofMembers = members && retryTopicOf(members, subscription);
  // A subscription with a slash has no valid retry topic.
  const retryTopics = subscription.includes("/")
    ? []
    : Array.from(
        retryNames,
        (name, index) => new TopicView(core, TopicName.parse(name), index === 0 ? ofMembers : undefined),
      );
  const retries = sum(retryTopics.map((each) => each.findSubscription(subscription)?.backlog ?? 0));
  const pending = sum(workers.map((worker) => worker.pendingMessages()));
  const backlog = found && retries + (topic.isPersistent ? found.backlog : pending);
  // On the topic itself, only the failover delay is skipped. A message's delay there is the producer's choice.
  const skippable = found?.type === "Failover" ? [topic, ...retryTopics] : retryTopics;
  return { subscription, backlog, pending, scheduled: topic.scheduledEntries(subscription), workers, skippable };
}

/** A family's worker lists only the plain topic. */
function familyNameOf(topic: string): string {
  return parseMemberName(topic)?.family ?? parentTopicOf(topic);
}

/** Returns a function to call at each poll. It skips delays only while no handler runs, as a retry may need its result. */
function delaySkipper(isSkipped: (progress: Progress) => boolean): (unfinished: readonly Progress[]) => void {
  let wasIdle = false;
  let lastRemaining = 0;
  let skips = 0;
  let skippedAtMs = 0;
  return (unfinished) => {
    const skipped = unfinished.filter(isSkipped);
    if (skipped.length === 0) return;
    const isIdle = unfinished.every(({ workers }) => !workers.some((worker) => worker.isCallingHandler()));
    // The second poll gives messages on the wire time to arrive.
    const maySkip = wasIdle && isIdle;
    wasIdle = isIdle && !maySkip;
    if (!maySkip) return;
    const remaining = sum(unfinished.map(({ backlog = 0, pending }) => Math.max(backlog, pending)));
    if (remaining < lastRemaining) skips = 0;
    if (skips === 0) lastRemaining = remaining;
    if (++skips > FAST_SKIPS && monotonicNow() - skippedAtMs < SLOW_SKIP_INTERVAL_MS) return;
    skippedAtMs = monotonicNow();
    for (const { subscription, workers, skippable } of skipped) {
      for (const worker of workers) worker.skipDelays();
      for (const topic of skippable) topic.skipDelays(subscription);
    }
  };
}

/** A test that has shortened the delays may rely on them. They say nothing about the length of a rate limit's pause. */
function hasShortRetries({ workers }: Progress): boolean {
  return workers.length > 0 && workers.every((worker) => worker.retriesMs < 5000 && !worker.isRateLimited());
}

function describeProgress({ subscription, backlog, scheduled, workers }: Progress): string {
  const breaker = workers.some((worker) => worker.isCircuitOpen()) ? " and an open circuit breaker" : "";
  const later =
    scheduled === 0
      ? ""
      : `, of which ${scheduled} ${scheduled === 1 ? "is" : "are"} scheduled for later; a producer's delay is never skipped, so shorten it or advance a ManualClock`;
  return `subscription ${subscription} ${backlog === undefined ? "does not exist" : `has a backlog of ${backlog}${breaker}${later}`}`;
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
