import { TopicName, topicListHash } from "@pulsewire/protocol";
import type { ClientContext } from "../../core/client-context.ts";
import { reportIfRefused } from "../../faults/background-faults.ts";
import type { TopicsModeName } from "../../lookup/lookup-service.ts";
import { PeriodicCheck } from "../../session/periodic-check.ts";
import { retry } from "../../session/retry.ts";
import { hasCode } from "../../util/has-code.ts";
import { mapInSlices } from "../../util/map-in-slices.ts";
import { TopicListWatcher } from "./topic-list-watcher.ts";
import type { TopicUpdates } from "./topics-consumer.ts";
import type { TopicsPattern } from "./topics-pattern.ts";

export interface TopicDiscoveryOptions {
  readonly pattern: Pick<TopicsPattern, "namespace" | "brokerPattern" | "matches" | "waitForTurn">;
  readonly mode: TopicsModeName;
  readonly discoveryPeriodMs: number;
  readonly context: ClientContext;
  /**
   * Receives the full names of the matching topics and partitions.
   *
   * @param isPoll true after a periodic poll, when failed topics should be retried
   */
  readonly onTopics: (names: ReadonlySet<string>, isPoll: boolean) => void;
  readonly onPollFailed: (error: unknown) => void;
}

interface Listing {
  readonly listed: ReadonlySet<string>;
  /** The listed topics that match. */
  readonly names: ReadonlySet<string>;
}

// A poll is repeated if a watcher update arrives while it is in flight.
const MAX_POLL_ATTEMPTS = 3;

/**
 * Discovers matching topics by polling and, if the broker supports it, with a watcher. Polls are authoritative, because
 * a watcher can miss updates, e.g. while disconnected.
 */
export class TopicDiscovery implements TopicUpdates {
  readonly #options: TopicDiscoveryOptions;
  /** The broker's own list. Its hash spares the broker from sending it again, and may cover more than the matches. */
  #listed: ReadonlySet<string> = new Set();
  #names: ReadonlySet<string> = new Set();
  /** Incremented by each watcher update, to invalidate a poll in flight. */
  #revision = 0;
  #polls: PeriodicCheck | undefined;
  #watcher: TopicListWatcher | undefined;
  /** The epoch of the cluster that refused to watch this pattern. Another cluster may accept it. */
  #refusedBy: number | undefined;

  constructor(options: TopicDiscoveryOptions) {
    this.#options = options;
  }

  /** Lists the initial matches, retrying until the operation timeout. */
  async first(signal: AbortSignal): Promise<ReadonlySet<string>> {
    const { context } = this.#options;
    this.#apply(await retry(() => this.#list(signal), { ...context, timeoutMs: context.operationTimeoutMs, signal }));
    return this.#names;
  }

  /** Starts the watcher and schedules the next poll, unless they are running. */
  start(): void {
    if (this.#polls?.signal.aborted === false) return;
    const { context, pattern, discoveryPeriodMs } = this.#options;
    this.#polls = new PeriodicCheck({
      clock: context.clock,
      intervalMs: discoveryPeriodMs,
      check: (signal) => this.#poll(signal).finally(() => this.#watch(signal)),
      onError: (error) => {
        const { namespace } = pattern;
        reportIfRefused(context.logger, "failed to list the topics for a pattern", namespace, { namespace, error });
        this.#options.onPollFailed(error);
      },
    });
    this.#polls.start();
    this.#watch(this.#polls.signal);
  }

  /** Resolves once work in progress is cancelled. */
  async stop(): Promise<void> {
    const watcher = this.#watcher;
    this.#watcher = undefined;
    await Promise.all([this.#polls?.stop(), watcher?.close()]);
  }

  async #poll(signal: AbortSignal): Promise<void> {
    for (let attempt = 0; attempt < MAX_POLL_ATTEMPTS; attempt++) {
      const revision = this.#revision;
      const listing = await this.#list(signal);
      if (signal.aborted) return;
      if (revision !== this.#revision) continue;
      this.#apply(listing);
      break;
    }
    this.#options.onTopics(this.#names, true);
  }

  #apply(listing: Listing | undefined): void {
    this.#listed = listing?.listed ?? this.#listed;
    this.#names = listing?.names ?? this.#names;
  }

  /** Returns undefined if the topics are unchanged. */
  async #list(signal: AbortSignal): Promise<Listing | undefined> {
    const { pattern, mode, context } = this.#options;
    const hash = topicListHash(this.#listed);
    const options = { mode, pattern: pattern.brokerPattern, hash, signal };
    const topics = await context.lookup.topicsOfNamespace(pattern.namespace, options);
    if (topics === undefined) return undefined;
    const matches = await this.#matchEach(topics, signal);
    return { listed: new Set(topics), names: new Set(topics.filter((_, index) => matches[index])) };
  }

  async #matchEach(topics: readonly string[], signal: AbortSignal): Promise<boolean[]> {
    const { waitForTurn } = this.#options.pattern;
    if (waitForTurn === undefined) return mapInSlices(topics, (topic) => this.#matches(topic));
    const matches: boolean[] = [];
    for (const topic of topics) {
      await waitForTurn();
      signal.throwIfAborted();
      matches.push(this.#matches(topic));
    }
    return matches;
  }

  #watch(signal: AbortSignal): void {
    const { pattern, mode, context } = this.#options;
    const { namespace, brokerPattern } = pattern;
    const { serviceConnector } = context;
    const cluster = (): number => context.clusterEpoch?.() ?? 0;
    if (this.#refusedBy === cluster() || this.#watcher !== undefined || signal.aborted) return;
    // Watchers report only persistent topics.
    if (mode !== "PERSISTENT" || brokerPattern === undefined || serviceConnector === undefined) return;
    const watcher = new TopicListWatcher({
      namespace,
      pattern: brokerPattern,
      context,
      connect: (signal) => serviceConnector.connect(namespace, { signal }),
      known: () => this.#listed,
      onTopics: (topics) => this.#onChange(topics, signal),
      onAttached: () => void this.#addMissed(signal),
    });
    const onFailed = (error: unknown): void => {
      if (signal.aborted) return;
      this.#watcher = undefined;
      // Other errors are retried after the next poll.
      if (hasCode(error, "NOT_SUPPORTED") || hasCode(error, "NOT_ALLOWED")) this.#refusedBy = cluster();
      context.logger.debug("topic list watcher failed, falling back to polling", { namespace, error });
    };
    this.#watcher = watcher;
    watcher.onFailed = onFailed;
    watcher.open().catch(onFailed);
  }

  /** The broker lists the topics before it registers a watcher, and never reports one that is created in between. */
  async #addMissed(signal: AbortSignal): Promise<void> {
    const known = this.#listed;
    // After a failure, the next poll finds them.
    const listing = await this.#list(signal).catch(() => undefined);
    const missed = [...(listing?.names ?? [])].filter((name) => !known.has(name));
    if (missed.length > 0) this.#onChange([...this.#listed, ...missed], signal);
  }

  #onChange(topics: readonly string[], signal: AbortSignal): void {
    if (signal.aborted) return;
    this.#revision += 1;
    const isMatch = (topic: string): boolean =>
      this.#listed.has(topic) ? this.#names.has(topic) : this.#matches(topic);
    this.#apply({ listed: new Set(topics), names: new Set(topics.filter(isMatch)) });
    this.#options.onTopics(this.#names, false);
  }

  #matches(topic: string): boolean {
    try {
      return this.#options.pattern.matches(TopicName.parse(topic).toString());
    } catch (error) {
      const text =
        error instanceof RangeError ? "a pattern skipped a topic" : "the broker listed an invalid topic name";
      this.#options.context.logger.warn(text, { topic, error });
      return false;
    }
  }
}
