import { originTopicOf, type Timer } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import type { RateLimited } from "../calls/outcome.ts";
import type { Drain } from "../drain.ts";
import { publishedPlaceOf } from "../jobs/as-published.ts";
import { type Call, type Job, type Jobs, receivedEntryOf } from "../jobs/job.ts";
import type { Phase, Rule, RuleContext } from "../rule.ts";
import { shareStartedBatches } from "./share-started-batches.ts";

/** Of a topic's pauses that are shorter than this, only one in each interval is logged. */
const WARNING_INTERVAL_MS = 60_000;

interface Pause {
  untilMs: number;
  timer: Timer | undefined;
  /** The jobs that would be ready, each with the length of its lane. */
  readonly kept: Map<Job, number>;
}

/**
 * Implements `RateLimitedError`: starts no call for a topic, its partitions or its retries until the pause ends. Their
 * messages stay in the receiver queues, and the jobs that were already taken wait here, outside the ready queue.
 */
export class TopicPauses implements Rule {
  /** Most handlers never meet a rate limit, and should not pay for this rule. */
  isDormant = true;
  readonly #context: RuleContext;
  readonly #pauses: Map<string, Pause> = new Map();
  /** Caches {@link #topicOf}, which is asked about the first message of each queue whenever a message is taken. */
  readonly #topics: WeakMap<object, string> = new WeakMap();
  readonly #sharesRetryTopic: boolean;
  readonly #warned: Set<string> = new Set();
  #warnedSinceMs = Number.NEGATIVE_INFINITY;
  #isStopped = false;
  #sharedIn: Drain | undefined;

  constructor(context: RuleContext) {
    const { topics = [] } = context.plan.consumer as { readonly topics?: readonly unknown[] };
    this.#context = context;
    this.#sharesRetryTopic = topics.length > 1;
  }

  mayTake(next: Message<unknown>): boolean {
    if (this.#pauseOf(next) === undefined) return true;
    // In a shared retry topic's queue, the message would hold up the retries of the other topics.
    return this.#sharesRetryTopic && isRetry(next) && this.#context.workload.limits.usedShare < 0.5;
  }

  keeps(job: Job): boolean {
    const pause = this.#pauseOf(job.received);
    if (pause === undefined) return false;
    const { workload } = this.#context;
    const count = workload.lanes.get(job.lane)?.length ?? 1;
    workload.pausedJobs += count - (pause.kept.get(job) ?? 0);
    pause.kept.set(job, count);
    return true;
  }

  /** Catches the jobs that had passed {@link keeps} when their pause began. */
  mayStart(jobs: Jobs): boolean {
    if (this.#pauses.size === 0 || !jobs.some(this.#isPaused)) return true;
    for (const job of this.#context.commands.recall(this.#isPaused)) this.keeps(job);
    return false;
  }

  onRateLimited({ jobs }: Call, outcome: RateLimited, nowMs: number): void {
    if (outcome.pauseMs === 0) return;
    this.isDormant = false;
    // A handler's batch can mix topics, and the error does not say which one it is about.
    for (const topic of new Set(jobs.map(({ received }) => this.#topicOf(received))))
      this.#pause(topic, outcome, nowMs);
    for (const call of this.#context.workload.calls) call.running.isTopicPaused ||= call.jobs.some(this.#isPaused);
  }

  onSettled(job: Job): void {
    const kept = this.#pauseOf(job.received)?.kept;
    if (kept === undefined) return;
    this.#context.workload.pausedJobs -= kept.get(job) ?? 0;
    kept.delete(job);
  }

  onPhase(phase: Phase): void {
    if (phase === "drained") this.#shareBeforeClose();
    if (phase !== "running" && phase !== "stopped") return;
    // A pause outlasts its consumer, because NestJS subscribes again when a paused handler resumes.
    this.#isStopped = phase === "stopped";
    for (const [topic, pause] of this.#pauses) this.#schedule(topic, pause);
  }

  skipDelays(): void {
    for (const [topic, pause] of this.#pauses) this.#end(topic, pause);
  }

  #pause(topic: string, outcome: RateLimited, nowMs: number): void {
    const { workload } = this.#context;
    const pause = this.#pauses.get(topic) ?? { untilMs: nowMs, timer: undefined, kept: new Map() };
    const addedMs = nowMs + outcome.pauseMs - pause.untilMs;
    if (addedMs <= 0) return;
    pause.untilMs += addedMs;
    this.#pauses.set(topic, pause);
    workload.hasPausedTopic = true;
    this.#schedule(topic, pause);
    if (nowMs - this.#warnedSinceMs >= WARNING_INTERVAL_MS) {
      this.#warnedSinceMs = nowMs;
      this.#warned.clear();
    }
    if (this.#warned.has(topic) && addedMs < WARNING_INTERVAL_MS) return;
    this.#warned.add(topic);
    const text = `is rate limited, and has paused this topic for ${outcome.pauseMs} ms: ${outcome.reason}`;
    // The logger is the application's code, and the call's jobs are not settled yet.
    queueMicrotask(() => this.#context.services.reports.onWarning(topic, "PULSEWIRE_RATE_LIMITED", text));
  }

  #schedule(topic: string, pause: Pause): void {
    const { clock } = this.#context.services;
    clock.clearTimeout(pause.timer);
    const leftMs = Math.max(0, Math.ceil(pause.untilMs - clock.monotonicNow()));
    pause.timer = this.#isStopped ? undefined : clock.setTimeout(() => this.#end(topic, pause), leftMs);
  }

  #end(topic: string, { timer, kept }: Pause): void {
    const { services, workload, commands } = this.#context;
    services.clock.clearTimeout(timer);
    this.#pauses.delete(topic);
    workload.hasPausedTopic = this.#pauses.size > 0;
    for (const count of kept.values()) workload.pausedJobs -= count;
    commands.handBack(this, [...kept.keys()]);
  }

  /** A close cannot finish a paused topic's batches. This tries once to move their rest to the retry topic. */
  #shareBeforeClose(): void {
    const { drain } = this.#context.workload;
    if (this.#pauses.size === 0 || drain?.isForced || drain === this.#sharedIn) return;
    this.#sharedIn = drain;
    shareStartedBatches(this.#context);
  }

  readonly #isPaused = ({ received }: Job): boolean => this.#pauseOf(received) !== undefined;

  #pauseOf(message: Message<unknown>): Pause | undefined {
    return this.#pauses.size === 0 ? undefined : this.#pauses.get(this.#topicOf(message));
  }

  #topicOf(message: Message<unknown>): string {
    // Each copy on a retry topic names its own origin.
    const key = isRetry(message) ? message : receivedEntryOf(message).source;
    let topic = this.#topics.get(key);
    if (topic === undefined) {
      topic = originTopicOf(publishedPlaceOf(message).topic, this.#context.plan.options.subscription);
      this.#topics.set(key, topic);
    }
    return topic;
  }
}

function isRetry(message: Message<unknown>): boolean {
  return receivedEntryOf(message).source.restore !== undefined;
}
