import type { Message } from "../message.ts";
import type { Job } from "./jobs/job.ts";
import { activeMessagesOf, type HandlingPlan, retriesKeepSlots } from "./plan/handling-plan.ts";
import type { RuleSet } from "./rule-set.ts";
import type { Source, Workload } from "./workload.ts";

/**
 * A handler is quick if its calls are shorter than this, which is less than a queue check's round trip (see
 * `Workload.queueChecks`). With a small receiver queue, such a handler would wait for one check per message.
 */
const QUICK_CALL_MS = 1;

/** Decides when a message leaves the receiver queue and becomes a job. */
export class Intake {
  readonly #plan: HandlingPlan;
  readonly #workload: Workload;
  readonly #rules: RuleSet;
  readonly #advance: () => void;
  /** The sources whose next message is awaited. */
  readonly #watched: WeakSet<Source> = new WeakSet();
  /** The index of the source that was asked last. Sources take turns, so that one's backlog cannot hold up another. */
  #turn = 0;

  constructor(plan: HandlingPlan, workload: Workload, rules: RuleSet, advance: () => void) {
    this.#plan = plan;
    this.#workload = workload;
    this.#rules = rules;
    this.#advance = advance;
  }

  /** Returns the next job, if there is room for one. */
  next(): Job | undefined {
    const { source, leftovers } = this.#workload;
    if (source === undefined || !this.#hasRoom) return undefined;
    const job = this.take(this.accepts);
    const { queueChecks, times } = this.#workload;
    if (job !== undefined) return job;
    // Waiting for a message makes the receiver queue grow. During a queue check, only a quick handler needs that.
    if (queueChecks > 0 && !(times.isKnown && times.nextMs < QUICK_CALL_MS)) return undefined;
    this.#watch(source);
    for (const leftover of leftovers) this.#watch(leftover);
    return undefined;
  }

  /** Takes a queued message that `accepts` allows and returns its job, without checking that there is room for it. */
  take(accepts: (next: Message<unknown>) => boolean): Job | undefined {
    const { source: main, leftovers, held } = this.#workload;
    for (let left = leftovers.length; left >= 0; left--) {
      this.#turn = (this.#turn + 1) % (leftovers.length + 1);
      const source = this.#turn === 0 ? main : leftovers[this.#turn - 1];
      const mayTake = source?.mayTake;
      const message = source?.incoming.queue.tryTake(mayTake ? (next) => mayTake(next) && accepts(next) : accepts);
      if (source !== undefined && message !== undefined) return held.add(message, source.incoming, source.consumer);
    }
    return undefined;
  }

  /** Whether a queued message may be taken, given the ordering, any close in progress, the rules and the limits. */
  readonly accepts = (next: Message<unknown>): boolean => {
    const { lanes, drain, held, limits } = this.#workload;
    // A busy partition's messages wait in its own receiver queue, so that they cannot crowd out other partitions.
    if (this.#plan.options.ordering === "topic" && lanes.get(next.topic) !== undefined) return false;
    if (drain !== undefined) return drain.continues(held.entryOf(next));
    if (!this.#rules.mayTake(next)) return false;
    // The rest of a producer's batch is in memory anyway, so the limits do not keep it out.
    return !limits.areReached() || held.entryOf(next) !== undefined;
  };

  get #hasRoom(): boolean {
    const { batch } = this.#plan;
    const { held, drain, ready, slots, outageSinceMs, pausedJobs } = this.#workload;
    // In an outage, retries give up their slots, so that new messages can be tried.
    if (retriesKeepSlots(this.#plan) && outageSinceMs === undefined) {
      if (held.count - pausedJobs - slots.released - (drain?.unneededJobs ?? 0) >= activeMessagesOf(this.#plan))
        return false;
    }
    if (drain !== undefined) return drain.hasTime();
    return ready.length === 0 && (batch !== undefined || slots.hasFree);
  }

  /** Waits for the next message, unless the limits are reached: waiting makes an auto-scaled receiver queue grow. */
  #watch(source: Source): void {
    if (this.#watched.has(source) || this.#workload.limits.areReached()) return;
    this.#watched.add(source);
    const onQueued = (): void => {
      this.#watched.delete(source);
      this.#advance();
    };
    source.incoming.queue.untilQueued({}).then(onQueued, () => {});
  }
}
