import type { PulsarError } from "@pulsewire/client";
import { explainFault, refusalOf } from "@pulsewire/client/internal";
import { type Clock, systemClock } from "@pulsewire/protocol/internal";

const MAX_TOPICS = 5;
/** A caller that has gone must not keep the service down, and its topic may never accept the service. */
const FORGET_AFTER_MS = 60_000;

/**
 * Decides whether the broker refuses a service's replies. A caller chooses its reply topic, so a refusal only counts
 * while no other caller's topic accepts the service.
 */
export class ReplyHealth {
  readonly #tryProducer: (topic: string) => Promise<void>;
  readonly #clock: Clock;
  /** The topics that have last accepted a reply, oldest first. */
  readonly #working: Set<string> = new Set();
  /** The topics that have been refused since then, oldest first. */
  readonly #refused: Map<string, { readonly error: PulsarError; readonly atMs: number }> = new Map();

  /** @param tryProducer rejects unless the topic accepts a producer */
  constructor(tryProducer: (topic: string) => Promise<void>, clock: Clock = systemClock) {
    this.#tryProducer = tryProducer;
    this.#clock = clock;
  }

  get problem(): string | undefined {
    const latest = this.#working.size === 0 ? [...this.#refused].at(-1) : undefined;
    return latest && `replies to ${latest[0]} are refused: ${explainFault(latest[1].error)}`;
  }

  onStored(topic: string): void {
    if (this.#refused.size > 0) this.#refused.clear();
    if (!this.#working.has(topic)) dropOldest(this.#working.add(topic));
  }

  /** Returns the refusal that an operator must fix, if the error is one. */
  onFailed(topic: string, failure: unknown, atMs: number = this.#clock.monotonicNow()): PulsarError | undefined {
    const error = refusalOf(failure);
    if (error === undefined) return undefined;
    this.#working.delete(topic);
    this.#refused.delete(topic);
    // The caller is gone and its reply topic was deleted.
    if (error.code === "TOPIC_NOT_FOUND") return undefined;
    dropOldest(this.#refused.set(topic, { error, atMs }));
    return error;
  }

  /** After a refusal, tries every known topic. Those that have worked may have lost their grant too. Never rejects. */
  async recheck(): Promise<void> {
    const nowMs = this.#clock.monotonicNow();
    for (const [topic, { atMs }] of this.#refused) if (nowMs - atMs >= FORGET_AFTER_MS) this.#refused.delete(topic);
    if (this.#refused.size === 0) return;
    const tryTopic = (topic: string): Promise<unknown> =>
      this.#tryProducer(topic).then(
        () => this.onStored(topic),
        (error: unknown) => this.onFailed(topic, error, this.#refused.get(topic)?.atMs),
      );
    await Promise.all([...this.#working, ...this.#refused.keys()].map(tryTopic));
  }
}

function dropOldest(topics: Set<string> | Map<string, unknown>): void {
  const [oldest = ""] = topics.keys();
  if (topics.size > MAX_TOPICS) topics.delete(oldest);
}
