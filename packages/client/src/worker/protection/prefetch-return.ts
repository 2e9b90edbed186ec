import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { activeMessagesOf, type HandlingPlan } from "../consumer-options.ts";
import type { Workload } from "../held-limits.ts";
import { type HeldPartition, receivedEntryOf } from "../job.ts";

/** A prefetch with more work than this keeps too much from other instances. */
const MAX_PREFETCH_MS = 2000;

/** One call of this length shows that the handler has slowed down. Shorter ones must come twice in a row. */
const LONG_CALL_MS = 5000;

const CHECK_INTERVAL_MS = 100;
const RETURN_INTERVAL_MS = 5000;

/** How often an open circuit breaker returns its messages, in case only this instance is failing. */
const FAILING_INTERVAL_MS = 30_000;
/** The same if that may repeat a running call, or the finished part of a producer's batch. */
const REPEATING_INTERVAL_MS = 300_000;

/**
 * Returns a Shared subscription's messages to the broker when other instances could handle them sooner. It resubscribes,
 * because a redelivery request would count as an attempt and leave the old permits with the broker. That returns running
 * messages too, so a partition first finishes the entries that it has started.
 */
export class PrefetchReturn {
  readonly #workload: Workload;
  readonly #clock: Clock;
  readonly #active: number;
  readonly #onChange: () => void;
  readonly #oversized: Set<HeldPartition> = new Set();
  /** Set while the oversized partitions start no new entries. */
  #timer: Timer | undefined;
  #nextCheckMs = Number.NEGATIVE_INFINITY;
  #callMs = 0;
  #returnedAtMs = Number.NEGATIVE_INFINITY;

  /** @param onChange called when new entries are accepted again */
  constructor(plan: HandlingPlan, workload: Workload, clock: Clock, onChange: () => void) {
    this.#workload = workload;
    this.#clock = clock;
    this.#active = activeMessagesOf(plan);
    this.#onChange = onChange;
  }

  /** With manual acknowledgement, the scheduler does not know which messages the application still holds. */
  static suits({ options, consumer, isManual, readsNonPersistent }: HandlingPlan): boolean {
    const isDurable = !readsNonPersistent && consumer.subscriptionMode !== "NonDurable";
    return options.subscriptionType === "Shared" && isDurable && isManual !== true;
  }

  /** @param fasterMs the faster of the last two calls */
  onCallEnded(nowMs: number, durationMs: number, fasterMs: number): void {
    if (nowMs < this.#nextCheckMs) return;
    this.#nextCheckMs = nowMs + CHECK_INTERVAL_MS;
    this.#callMs = durationMs >= LONG_CALL_MS ? durationMs : fasterMs;
    const partitions = [...this.#workload.held.partitions.values()];
    const queued = partitions.reduce((sum, { incoming }) => sum + incoming.queuedMessages, 0);
    if (queued * this.#callMs <= MAX_PREFETCH_MS * this.#active || queued <= 2 * this.#active) {
      if (this.#timer === undefined) this.#oversized.clear();
      return;
    }
    for (const partition of partitions) {
      // The queue regrows to about this size, however slow the handler is.
      if (partition.incoming.shrinkPrefetch(2 * this.#active + 2)) this.#oversized.add(partition);
    }
  }

  /** Whether a queued message must stay, so that it can be returned. */
  holdsBack(next: Message<unknown>): boolean {
    if (this.#oversized.size === 0) return false;
    const { held } = this.#workload;
    const partition = held.partitions.get(receivedEntryOf(next).source) as HeldPartition;
    if (!this.#oversized.has(partition) || held.entryOf(next) !== undefined) return false;
    if (this.#timer !== undefined) return true;
    const nowMs = this.#clock.monotonicNow();
    // Slots are idle meanwhile, so the wait is short and seldom repeated.
    if (nowMs - this.#returnedAtMs < Math.max(RETURN_INTERVAL_MS, 10 * this.#callMs)) return false;
    this.#returnedAtMs = nowMs;
    const giveUp = (): void => {
      this.#timer = undefined;
      this.#onChange();
    };
    this.#timer = this.#clock.setTimeout(giveUp, Math.ceil(CHECK_INTERVAL_MS + 1.5 * this.#callMs));
    return true;
  }

  /** Returns the prefetch of each oversized partition that has finished its entries. */
  advance(): void {
    if (this.#oversized.size === 0) return;
    for (const partition of this.#oversized) {
      if (partition.entries.length === 0 && partition.incoming.resubscribe()) this.#oversized.delete(partition);
    }
    if (this.#oversized.size === 0) this.stop();
  }

  /** Call after each failure while the circuit breaker is open. */
  onFailing(sinceMs: number): void {
    const nowMs = this.#clock.monotonicNow();
    const partitions = [...this.#workload.held.partitions.values()];
    const mayRepeat = partitions.some(({ entries }) => entries.some(({ hasProgress }) => hasProgress));
    const intervalMs = mayRepeat || this.#workload.calls.length > 0 ? REPEATING_INTERVAL_MS : FAILING_INTERVAL_MS;
    if (nowMs - Math.max(sinceMs, this.#returnedAtMs) < intervalMs) return;
    this.#returnedAtMs = nowMs;
    for (const { entries, incoming } of partitions) {
      incoming.shrinkPrefetch(1);
      if (entries.length + incoming.queuedMessages > 0) incoming.resubscribe();
    }
  }

  stop(): void {
    this.#oversized.clear();
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
