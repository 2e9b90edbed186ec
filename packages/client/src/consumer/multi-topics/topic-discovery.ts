import { TopicName, topicListHash } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../../core/client-context.ts";
import { PulsarError } from "../../errors.ts";
import type { TopicsModeName } from "../../lookup/lookup-service.ts";
import { retry } from "../../session/retry.ts";
import { mapInSlices } from "../../util/map-in-slices.ts";
import { TopicListWatcher } from "./topic-list-watcher.ts";
import type { TopicUpdates } from "./topics-consumer.ts";
import type { TopicsPattern } from "./topics-pattern.ts";

export interface TopicDiscoveryOptions {
  readonly pattern: TopicsPattern;
  readonly mode: TopicsModeName;
  readonly discoveryPeriodMs: number;
  readonly context: ClientContext;
  /**
   * Receives the full names of the matching topics and partitions.
   *
   * @param isPoll true after a periodic poll, when failed topics should be retried
   */
  readonly onTopics: (names: ReadonlySet<string>, isPoll: boolean) => void;
}

// A poll is repeated if a watcher update arrives while it is in flight.
const MAX_POLL_ATTEMPTS = 3;

/**
 * Discovers matching topics by polling and, if the broker supports it, with a watcher. Polls are authoritative, because
 * a watcher can miss updates, e.g. while disconnected.
 */
export class TopicDiscovery implements TopicUpdates {
  readonly #options: TopicDiscoveryOptions;
  #names: ReadonlySet<string> = new Set();
  /** Incremented by each watcher update, to invalidate a poll in flight. */
  #revision = 0;
  #abort: AbortController = new AbortController();
  #timer: Timer | undefined;
  #polling: Promise<void> = Promise.resolve();
  #watcher: TopicListWatcher | undefined;
  /** False once the broker has refused to watch this pattern. */
  #canWatch: boolean;

  constructor(options: TopicDiscoveryOptions) {
    const { mode, pattern, context } = options;
    this.#options = options;
    // Watchers report only persistent topics.
    this.#canWatch =
      mode === "PERSISTENT" && pattern.brokerPattern !== undefined && context.serviceConnector !== undefined;
  }

  /** Lists the initial matches, retrying until the operation timeout. */
  async first(signal: AbortSignal): Promise<ReadonlySet<string>> {
    const { backoff, clock, random, operationTimeoutMs: timeoutMs } = this.#options.context;
    const names = await retry(() => this.#list(signal), { backoff, clock, random, timeoutMs, signal });
    this.#names = names ?? this.#names;
    return this.#names;
  }

  /** Starts the watcher and schedules the next poll. */
  start(): void {
    this.#abort = new AbortController();
    this.#schedule();
    this.#watch();
  }

  /** Resolves once work in progress is cancelled. */
  async stop(): Promise<void> {
    this.#abort.abort();
    this.#options.context.clock.clearTimeout(this.#timer);
    const watcher = this.#watcher;
    this.#watcher = undefined;
    await Promise.all([this.#polling, watcher?.close()]);
  }

  #schedule(): void {
    const { context, discoveryPeriodMs } = this.#options;
    const { signal } = this.#abort;
    this.#timer = context.clock.setTimeout(() => {
      this.#polling = this.#poll(signal).then(() => {
        if (signal.aborted) return;
        this.#schedule();
        this.#watch();
      });
    }, discoveryPeriodMs);
  }

  async #poll(signal: AbortSignal): Promise<void> {
    const { pattern, context, onTopics } = this.#options;
    try {
      for (let attempt = 0; attempt < MAX_POLL_ATTEMPTS; attempt++) {
        const revision = this.#revision;
        const names = await this.#list(signal);
        if (signal.aborted) return;
        if (revision !== this.#revision) continue;
        this.#names = names ?? this.#names;
        break;
      }
      onTopics(this.#names, true);
    } catch (error) {
      const { namespace } = pattern;
      if (!signal.aborted) context.logger.warn("failed to list the topics for a pattern", { namespace, error });
    }
  }

  /** Returns the current matches, or undefined if they are unchanged. */
  async #list(signal: AbortSignal): Promise<ReadonlySet<string> | undefined> {
    const { pattern, mode, context } = this.#options;
    const hash = topicListHash(this.#names);
    const options = { mode, pattern: pattern.brokerPattern, hash, signal };
    const topics = await context.lookup.topicsOfNamespace(pattern.namespace, options);
    if (topics === undefined) return undefined;
    const matches = await mapInSlices(topics, (topic) => this.#matches(topic));
    return new Set(topics.filter((_, index) => matches[index]));
  }

  #watch(): void {
    const { pattern, context } = this.#options;
    const { serviceConnector } = context;
    if (!this.#canWatch || this.#watcher !== undefined || this.#abort.signal.aborted) return;
    if (pattern.brokerPattern === undefined || serviceConnector === undefined) return;
    const watcher: TopicListWatcher = new TopicListWatcher({
      namespace: pattern.namespace,
      pattern: pattern.brokerPattern,
      context,
      connector: serviceConnector,
      knownHash: () => topicListHash(this.#names),
      onList: (topics) =>
        this.#onChange(
          watcher,
          topics.filter((topic) => this.#matches(topic)),
        ),
      onAttached: () => void this.#addMissed(watcher),
      onUpdate: (created, deleted) => {
        const gone = new Set(deleted);
        const kept = [...this.#names].filter((topic) => !gone.has(topic));
        this.#onChange(watcher, [...kept, ...created.filter((topic) => this.#matches(topic))]);
      },
      onFailed: (error) => this.#onWatcherFailed(watcher, error),
    });
    this.#watcher = watcher;
    watcher.start();
  }

  /** The broker lists the topics before it registers a watcher, and never reports one that is created in between. */
  async #addMissed(watcher: TopicListWatcher): Promise<void> {
    const known = this.#names;
    // After a failure, the next poll finds them.
    const names = await this.#list(this.#abort.signal).catch(() => undefined);
    const missed = [...(names ?? [])].filter((name) => !known.has(name));
    if (missed.length > 0) this.#onChange(watcher, [...this.#names, ...missed]);
  }

  #onChange(watcher: TopicListWatcher, names: readonly string[]): void {
    if (this.#watcher !== watcher) return;
    this.#revision += 1;
    this.#names = new Set(names);
    this.#options.onTopics(this.#names, false);
  }

  #onWatcherFailed(watcher: TopicListWatcher, error: unknown): void {
    if (this.#watcher !== watcher) return;
    this.#watcher = undefined;
    const code = PulsarError.isPulsarError(error) ? error.code : undefined;
    // Other errors are retried after the next poll.
    if (code === "NOT_SUPPORTED" || code === "NOT_ALLOWED") this.#canWatch = false;
    const { namespace } = this.#options.pattern;
    this.#options.context.logger.debug("topic list watcher failed, falling back to polling", { namespace, error });
  }

  #matches(topic: string): boolean {
    try {
      return this.#options.pattern.matches(TopicName.parse(topic).toString());
    } catch (error) {
      this.#options.context.logger.warn("the broker listed an invalid topic name", { topic, error });
      return false;
    }
  }
}
