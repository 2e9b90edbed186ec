import type { Clock, Timer } from "@pulsewire/protocol/internal";
import { MAX_UNSENT } from "../../consumer/acknowledgement/ack-tracker.ts";
import { DEFAULT_RECEIVER_QUEUE_BYTES } from "../../consumer/options/resolve-consumer-options.ts";
import { activeMessagesOf, type HandlingPlan, maxWaitingJobsOf } from "../plan/handling-plan.ts";
import type { Workload } from "../workload.ts";

/** The most jobs that may wait in the lanes of running calls, not counting calls that are retries or seem stuck. */
const MAX_BEHIND_CALLS = 100;
const STUCK_AFTER_MS = 1000;

/**
 * Limits the messages that a scheduler holds while they wait for an earlier message with their key, for a retry, or for
 * the broker to store their copy.
 */
export class HeldLimits {
  readonly #workload: Workload;
  readonly #clock: Clock;
  readonly #onChange: () => void;
  readonly #active: number;
  readonly #maxWaiting: number;
  readonly #maxBytes: number;
  #timer: Timer | undefined;

  /** @param onChange called when time alone may have made room */
  constructor(plan: HandlingPlan, workload: Workload, clock: Clock, onChange: () => void) {
    const { receiverQueueSizeBytes = DEFAULT_RECEIVER_QUEUE_BYTES } = plan.consumer;
    this.#workload = workload;
    this.#clock = clock;
    this.#onChange = onChange;
    this.#active = activeMessagesOf(plan);
    this.#maxWaiting = maxWaitingJobsOf(plan);
    // With `ordering: "topic"`, at most one message of each partition waits.
    this.#maxBytes = plan.options.ordering === "topic" ? Number.POSITIVE_INFINITY : receiverQueueSizeBytes / 2;
  }

  get hasRoomForBytes(): boolean {
    return this.#workload.held.bytes < this.#maxBytes;
  }

  /** The part of the fuller limit that the jobs use, counting those of paused topics. */
  get usedShare(): number {
    return this.usedShareWithout(0);
  }

  usedShareWithout(ignoredBytes: number): number {
    const { count, bytes } = this.#workload.held;
    return Math.max((count - this.#active) / this.#maxWaiting, (bytes - ignoredBytes) / this.#maxBytes);
  }

  /** Whether the jobs have reached the limit on their number or their bytes. */
  get areFull(): boolean {
    const { held, pausedJobs } = this.#workload;
    if (held.count - pausedJobs >= this.#active + this.#maxWaiting) return true;
    return held.count > this.#active && !this.hasRoomForBytes;
  }

  areReached(): boolean {
    return this.areFull || this.#workload.held.withheldAcks >= MAX_UNSENT || this.#hasLongLanes();
  }

  stopTimer(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /**
   * Whether too many jobs wait behind calls that are making progress. Those lanes must stay short, because another
   * instance can only take over a key once its lane is empty.
   */
  #hasLongLanes(): boolean {
    const { lanes, calls } = this.#workload;
    if (lanes.queued < MAX_BEHIND_CALLS) return false;
    const sinceMs = this.#clock.monotonicNow() - STUCK_AFTER_MS;
    let queued = 0;
    for (const { jobs, running } of calls) {
      if (jobs[0].attempt === 1 && running.startedAtMs > sinceMs) queued += (lanes.get(jobs[0].lane)?.length ?? 1) - 1;
    }
    if (queued < MAX_BEHIND_CALLS) return false;
    this.#timer ??= this.#clock.setTimeout(() => {
      this.#timer = undefined;
      this.#onChange();
    }, STUCK_AFTER_MS);
    return true;
  }
}
