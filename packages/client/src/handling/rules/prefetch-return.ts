import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import type { Outcome } from "../calls/outcome.ts";
import type { HeldPartition } from "../jobs/held-entry.ts";
import { type Call, type Job, receivedEntryOf } from "../jobs/job.ts";
import { activeMessagesOf } from "../plan/handling-plan.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";
import type { Workload } from "../workload.ts";
import { shareStartedBatches } from "./share-started-batches.ts";

/** A prefetch that would take longer than this to handle is returned, so that other instances can get it. */
const MAX_PREFETCH_MS = 2000;

/** One call of this length shows that the handler has slowed down. Shorter ones must come twice in a row. */
const LONG_CALL_MS = 5000;

/**
 * If the call duration rises by this much, the prefetch is checked at once. A smaller rise may only be a pause of the
 * process.
 */
const SLOWDOWN_MS = 1000;

const CHECK_INTERVAL_MS = 100;
const RETURN_INTERVAL_MS = 5000;

/** The initial limit on the wait for started entries before a return. It doubles each time that the wait times out. */
const FIRST_WAIT_MS = 2000;

/** How often an open circuit breaker returns its messages, in case only this instance is failing. */
const FAILING_INTERVAL_MS = 30_000;

/**
 * Returns a Shared subscription's prefetched messages to the broker when other instances could handle them sooner. It
 * resubscribes, because a redelivery request would count as an attempt and leave the old permits with the broker.
 * Resubscribing returns running messages too, so a partition first finishes the entries that it has started.
 */
export class PrefetchReturn implements Rule {
  readonly #context: RuleContext;
  readonly #workload: Workload;
  readonly #clock: Clock;
  readonly #active: number;
  readonly #oversized: Set<HeldPartition> = new Set();
  /** Set while the partitions with too much prefetch start no new entries, so that they can resubscribe. */
  #timer: Timer | undefined;
  #nextCheckMs = Number.NEGATIVE_INFINITY;
  #callMs = 0;
  #maxWaitMs = FIRST_WAIT_MS;
  #returnedAtMs = Number.NEGATIVE_INFINITY;

  constructor(context: RuleContext) {
    this.#context = context;
    this.#workload = context.workload;
    this.#clock = context.services.clock;
    this.#active = activeMessagesOf(context.plan);
  }

  onCallEnded({ running }: Call, _outcome: Outcome, nowMs: number): void {
    const durationMs = nowMs - running.startedAtMs;
    const callMs = durationMs >= LONG_CALL_MS ? durationMs : this.#workload.times.nextMs;
    // Calls that start together end together, so the next chance to notice a slowdown may be a whole call away.
    if (nowMs < this.#nextCheckMs && callMs < this.#callMs + SLOWDOWN_MS) return;
    this.#nextCheckMs = nowMs + CHECK_INTERVAL_MS;
    this.#callMs = callMs;
    const partitions = [...this.#workload.held.partitions.values()];
    const queued = partitions.reduce((sum, { incoming }) => sum + incoming.queuedMessages, 0);
    if (queued * this.#callMs <= MAX_PREFETCH_MS * this.#active || queued <= 2 * this.#active) {
      if (this.#timer === undefined) this.#stop();
      return;
    }
    // Only larger queues are shrunk: one that gets messages regrows to about this size, however slow the handler is.
    const filled = partitions.filter(({ incoming }) => incoming.queuedMessages > 0).length;
    const size = Math.floor((2 * this.#active) / filled) + 2;
    for (const partition of partitions) if (partition.incoming.shrinkPrefetch(size)) this.#oversized.add(partition);
  }

  mayTake(next: Message<unknown>): boolean {
    return !this.#holdsBack(next);
  }

  /** Whether a message must stay queued, so that its partition can finish its entries and resubscribe. */
  #holdsBack(next: Message<unknown>): boolean {
    if (this.#oversized.size === 0) return false;
    const { held } = this.#workload;
    const partition = held.partitions.get(receivedEntryOf(next).source) as HeldPartition;
    if (!this.#oversized.has(partition) || held.entryOf(next) !== undefined) return false;
    if (this.#timer !== undefined) return true;
    const nowMs = this.#clock.monotonicNow();
    const waitMs = Math.min(this.#maxWaitMs, Math.ceil(CHECK_INTERVAL_MS + 1.5 * this.#callMs));
    // Slots are idle while the started entries finish, so the wait is short and seldom repeated.
    if (nowMs - this.#returnedAtMs < Math.max(RETURN_INTERVAL_MS, 5 * waitMs)) return false;
    this.#returnedAtMs = nowMs;
    const giveUp = (): void => {
      this.#timer = undefined;
      this.#maxWaitMs *= 2;
      this.#context.commands.advance();
    };
    this.#timer = this.#clock.setTimeout(giveUp, waitMs);
    return true;
  }

  /** Returns the prefetch of each oversized partition that has finished its entries. */
  onAdvance(): void {
    if (this.#oversized.size === 0 || this.#workload.drain !== undefined) return;
    for (const partition of this.#oversized) {
      if (partition.entries.length === 0 && partition.incoming.resubscribe()) this.#oversized.delete(partition);
    }
    if (this.#oversized.size === 0) this.#stop();
  }

  /** Periodically returns messages to the broker during an outage, because only this instance may be failing. */
  onFailed(settled: Promise<void> | undefined): void {
    const sinceMs = this.#workload.outageSinceMs;
    if (sinceMs === undefined) return;
    const nowMs = this.#clock.monotonicNow();
    if (nowMs - Math.max(sinceMs, this.#returnedAtMs) < FAILING_INTERVAL_MS) return;
    this.#returnedAtMs = nowMs;
    for (const { entries, incoming } of this.#workload.held.partitions.values()) {
      const mayRepeat = entries.some((entry) => entry.hasProgress || entry.jobs.some(isUnderWay));
      incoming.shrinkPrefetch(1);
      if (!mayRepeat && entries.length + incoming.queuedMessages > 0) incoming.resubscribe();
    }
    void settled?.then(() => shareStartedBatches(this.#context));
  }

  onPhase(phase: Phase): void {
    if (phase === "draining" || phase === "stopped") this.#stop();
  }

  #stop(): void {
    this.#maxWaitMs = FIRST_WAIT_MS;
    this.#oversized.clear();
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}

/** Whether the job is running, or being copied to the retry or dead letter topic (settling with no planned retry). */
function isUnderWay({ state, retry }: Job): boolean {
  return state === "running" || (state === "settling" && retry === undefined);
}
