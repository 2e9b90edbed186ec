import type { Message } from "../message.ts";
import type { Job } from "./jobs/job.ts";
import { activeMessagesOf, type HandlingPlan, retriesKeepSlots } from "./plan/handling-plan.ts";
import type { RuleSet } from "./rule-set.ts";
import type { Workload } from "./workload.ts";

/** Decides when a message leaves the receiver queue and becomes a job. */
export class Intake {
  readonly #plan: HandlingPlan;
  readonly #workload: Workload;
  readonly #rules: RuleSet;
  readonly #advance: () => void;
  /** The source whose next message is awaited. */
  #watched: Workload["source"];

  constructor(plan: HandlingPlan, workload: Workload, rules: RuleSet, advance: () => void) {
    this.#plan = plan;
    this.#workload = workload;
    this.#rules = rules;
    this.#advance = advance;
  }

  /** Returns the next job, if there is room for one. */
  next(): Job | undefined {
    if (this.#workload.source === undefined || !this.#hasRoom) return undefined;
    const job = this.take(this.accepts);
    if (job === undefined && this.#workload.queueChecks === 0) this.#watch();
    return job;
  }

  /** Takes an accepted message, whatever the limits. */
  take(accepts: (next: Message<unknown>) => boolean): Job | undefined {
    const { source, held } = this.#workload;
    const message = source?.incoming.queue.tryTake(accepts);
    return source && message && held.add(message, source.incoming, source.consumer);
  }

  /** Whether the order, the drain, the rules and the limits allow this message. */
  readonly accepts = (next: Message<unknown>): boolean => {
    const { lanes, drain, held, limits } = this.#workload;
    // A partition's receiver queue serves as its lane, so a blocked partition cannot crowd out the others.
    if (this.#plan.options.ordering === "topic" && lanes.get(next.topic) !== undefined) return false;
    if (drain !== undefined) return drain.continues(held.entryOf(next));
    if (!this.#rules.mayTake(next)) return false;
    // The rest of a producer's batch is in memory anyway, so the limits do not keep it out.
    return !limits.areReached() || held.entryOf(next) !== undefined;
  };

  get #hasRoom(): boolean {
    const { options, batch } = this.#plan;
    const { held, drain, ready, calls, outageSinceMs } = this.#workload;
    // In an outage, retries give up their slots, so that new messages can be tried.
    if (retriesKeepSlots(this.#plan) && outageSinceMs === undefined) {
      if (held.count - (drain?.unneededJobs ?? 0) >= activeMessagesOf(this.#plan)) return false;
    }
    if (drain !== undefined) return drain.hasTime();
    return ready.length === 0 && (batch !== undefined || calls.length < options.concurrency);
  }

  /** Waits for the next message, unless the limits are reached: waiting makes an auto-scaled receiver queue grow. */
  #watch(): void {
    const { source, limits } = this.#workload;
    if (this.#watched === source || limits.areReached()) return;
    this.#watched = source;
    const onQueued = (): void => {
      if (this.#watched === source) this.#watched = undefined;
      this.#advance();
    };
    source?.incoming.queue.untilQueued({}).then(onQueued, () => {});
  }
}
