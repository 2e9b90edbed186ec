import type { Job } from "../jobs/job.ts";
import type { Rule, RuleContext } from "../rule.ts";

/** A check reads every held job. */
const CHECK_INTERVAL_MS = 1000;
const WARNING_INTERVAL_MS = 60_000;
const MAX_KEY_LENGTH = 100;

/** Warns when the messages behind a failing key have filled the limits, so that no other key's messages are taken. */
export class BlockingKey implements Rule {
  readonly #context: RuleContext;
  #nextCheckMs = Number.NEGATIVE_INFINITY;

  constructor(context: RuleContext) {
    this.#context = context;
  }

  /** Never objects. The question shows that a message is waiting, and that a slot is free for it. */
  mayTake(): boolean {
    const { workload, services } = this.#context;
    // An open circuit breaker has its own warning.
    if (!workload.limits.areFull || workload.outageSinceMs !== undefined) return true;
    const nowMs = services.clock.monotonicNow();
    if (nowMs < this.#nextCheckMs) return true;
    const lane = this.#blockingLane();
    this.#nextCheckMs = nowMs + (lane === undefined ? CHECK_INTERVAL_MS : WARNING_INTERVAL_MS);
    if (lane !== undefined) this.#warn(lane[0] as Job, lane.length - 1);
    return true;
  }

  /** Returns the longest lane whose first job has failed, if such lanes hold most of the jobs. */
  #blockingLane(): readonly Job[] | undefined {
    const { held, lanes } = this.#context.workload;
    let longest: readonly Job[] | undefined;
    let blocked = 0;
    for (const job of held.jobs) {
      const lane = lanes.get(job.lane);
      if (job.attempt <= 1 || lane?.[0] !== job) continue;
      blocked += lane.length;
      if (lane.length > (longest?.length ?? 1)) longest = lane;
    }
    return 2 * blocked > held.count ? longest : undefined;
  }

  #warn({ lane, received: { topic, key, orderingKey } }: Job, waiting: number): void {
    const text =
      `takes no new messages for any key, because ${waiting} wait behind the failing key ${quote(String(lane === key ? key : orderingKey))}: ` +
      'fix that failure, or throw a DeadLetterError. To keep tenants apart, give the topic topicPer and use ordering: "topic"';
    // The logger is the application's code, which must not run while the consumer changes its state.
    queueMicrotask(() => this.#context.services.reports.onWarning(topic, "PULSEWIRE_UNACKED_LIMIT", text));
  }
}

/** A key is the user's text. The log escapes control characters, but not those that reorder or break a line. */
function quote(key: string): string {
  const shown = key.length > MAX_KEY_LENGTH ? `${key.slice(0, MAX_KEY_LENGTH)}…` : key;
  return JSON.stringify(shown).replace(/[\p{Cf}\p{Zl}\p{Zp}]/gu, (each) => `\\u{${each.codePointAt(0)?.toString(16)}}`);
}
