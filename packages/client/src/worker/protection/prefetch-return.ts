import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { activeMessagesOf, type HandlingPlan } from "../consumer-options.ts";
import type { Workload } from "../held-limits.ts";
import { type HeldPartition, type Job, receivedEntryOf } from "../job.ts";

/** A prefetch with more work than this keeps too much from other instances. */
const MAX_PREFETCH_MS = 2000;

/** One call of this length shows that the handler has slowed down. Shorter ones must come twice in a row. */
const LONG_CALL_MS = 5000;

const CHECK_INTERVAL_MS = 100;
const RETURN_INTERVAL_MS = 5000;

/** Limits the first wait for running calls. It doubles each time that it was too short. */
const FIRST_WAIT_MS = 2000;

/** How often an open circuit breaker returns its messages, in case only this instance is failing. */
const FAILING_INTERVAL_MS = 30_000;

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
  #maxWaitMs = FIRST_WAIT_MS;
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
      if (this.#timer === undefined) this.stop();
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
    const waitMs = Math.min(this.#maxWaitMs, Math.ceil(CHECK_INTERVAL_MS + 1.5 * this.#callMs));
    // Slots are idle meanwhile, so the wait is short and seldom repeated.
    if (nowMs - this.#returnedAtMs < Math.max(RETURN_INTERVAL_MS, 5 * waitMs)) return false;
    this.#returnedAtMs = nowMs;
    const giveUp = (): void => {
      this.#timer = undefined;
      this.#maxWaitMs *= 2;
      this.#onChange();
    };
    this.#timer = this.#clock.setTimeout(giveUp, waitMs);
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

  /** Call after each failure while the circuit breaker is open. Returns whether it is time to give messages away. */
  onFailing(sinceMs: number): boolean {
    const nowMs = this.#clock.monotonicNow();
    if (nowMs - Math.max(sinceMs, this.#returnedAtMs) < FAILING_INTERVAL_MS) return false;
    this.#returnedAtMs = nowMs;
    for (const { entries, incoming } of this.#workload.held.partitions.values()) {
      const mayRepeat = entries.some((entry) => entry.hasProgress || entry.jobs.some(isUnderWay));
      incoming.shrinkPrefetch(1);
      if (!mayRepeat && entries.length + incoming.queuedMessages > 0) incoming.resubscribe();
    }
    return true;
  }

  stop(): void {
    this.#maxWaitMs = FIRST_WAIT_MS;
    this.#oversized.clear();
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}

/** A job that is settling without a due time is being copied. */
function isUnderWay({ state, dueAtMs }: Job): boolean {
  return state === "running" || (state === "settling" && dueAtMs === undefined);
}
