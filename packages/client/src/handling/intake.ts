import type { Message } from "../message.ts";
import type { Job } from "./jobs/job.ts";
import { activeMessagesOf, type HandlingPlan } from "./plan/consumer-options.ts";
import type { Rule } from "./rule.ts";
import type { Workload } from "./workload.ts";

/** Decides when a message leaves the receiver queue and becomes a job. */
export class Intake {
  readonly #plan: HandlingPlan;
  readonly #work: Workload;
  readonly #rules: readonly Rule[];
  readonly #advance: () => void;
  /** The source whose next message is awaited. */
  #watched: Workload["source"];

  constructor(plan: HandlingPlan, work: Workload, rules: readonly Rule[], advance: () => void) {
    this.#plan = plan;
    this.#work = work;
    this.#rules = rules;
    this.#advance = advance;
  }

  /** Returns the next job, if there is room for one. */
  next(): Job | undefined {
    if (this.#work.source === undefined || !this.#hasRoom) return undefined;
    const job = this.take(this.accepts);
    if (job === undefined) this.#watch();
    return job;
  }

  /** Like {@link next}, but ignores the limits. */
  take(accepts: (next: Message<unknown>) => boolean): Job | undefined {
    const { source, held } = this.#work;
    const message = source?.incoming.queue.tryTake(accepts);
    return source && message && held.add(message, source.incoming, source.consumer);
  }

  readonly accepts = (next: Message<unknown>): boolean => {
    const { lanes, drain, held, limits } = this.#work;
    // A partition's receiver queue serves as its lane, so a blocked partition cannot crowd out the others.
    if (this.#plan.options.ordering === "topic" && lanes.get(next.topic) !== undefined) return false;
    if (drain !== undefined) return drain.continues(held.entryOf(next));
    for (const rule of this.#rules) if (rule.mayTake?.(next) === false) return false;
    // The rest of a producer's batch is in memory anyway, so the limits do not keep it out.
    return !limits.areReached() || held.entryOf(next) !== undefined;
  };

  get #hasRoom(): boolean {
    const { options, batch } = this.#plan;
    const { held, drain, ready, calls, outageSinceMs } = this.#work;
    // Without `ordering`, an inline retry keeps its slot, so that later messages wait.
    if (options.ordering === "none" && options.retry.mode === "inline" && outageSinceMs === undefined) {
      if (held.count - (drain?.unneededJobs ?? 0) >= activeMessagesOf(this.#plan)) return false;
    }
    if (drain !== undefined) return drain.hasTime();
    return ready.length === 0 && (batch !== undefined || calls.length < options.concurrency);
  }

  /** Not at the limits, because waiting makes an auto-scaled receiver queue grow. */
  #watch(): void {
    const { source, limits } = this.#work;
    if (this.#watched === source || limits.areReached()) return;
    this.#watched = source;
    const onQueued = (): void => {
      if (this.#watched === source) this.#watched = undefined;
      this.#advance();
    };
    source?.incoming.queue.untilQueued({}).then(onQueued, () => {});
  }
}
