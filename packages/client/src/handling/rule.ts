import type { ReceivedEntry } from "../consumer/receiving/received-message.ts";
import type { Message } from "../message.ts";
import type { Failure, Outcome, RateLimited } from "./calls/outcome.ts";
import type { Call, Job, Jobs } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import type { Services } from "./services.ts";
import type { Workload } from "./workload.ts";

/**
 * The stages of a scheduler's work with one consumer. In `draining`, it finishes the started work before the consumer
 * closes. In `drained`, its calls have ended, and it waits for any messages that a rule is still moving to the retry
 * topic. A closing scheduler may announce a phase several times.
 */
export type Phase = "running" | "draining" | "drained" | "stopped";

/**
 * An optional behaviour of a scheduler, such as `circuitBreaker`. To add one, write its file in `rules/` and list it in
 * `rules-of.ts`. A rule keeps its own data, reads the {@link Workload} and acts through its {@link Commands}. It may
 * also set `outageSinceMs`, `queueChecks`, `pausedJobs` and `hasPausedTopic`, shorten the drain, and set the fields that
 * {@link Job} marks for rules.
 *
 * Take timers from `services.clock`, and clear them in the `stopped` phase, which `running` can follow. Most methods
 * run for every message, so they should not allocate.
 */
export interface Rule {
  /** While true, the methods that run for every message are not called. It may only change in {@link onRateLimited}. */
  readonly isDormant?: boolean;

  // Questions. The rules are asked in order, and the first one that objects decides.

  /**
   * Returns false to leave a message in the receiver queue. Not asked during a close. The rule must call `advance` once
   * its answer may have changed.
   */
  mayTake?(next: Message<unknown>): boolean;
  /** Returns true if a redelivery of the job's message should run without waiting for the job's result. */
  givesUpOn?(job: Job): boolean;
  /** Returns an outcome to end the job's attempt without a handler call. */
  screen?(job: Job): Outcome | undefined;
  /** Returns true to keep a job that is ready to run, until the rule passes it to `handBack` or `runNext`. */
  keeps?(job: Job): boolean;
  /**
   * Returns false to hold up the next call. The rule must call `advance` once its answer may have changed. A close
   * waits for a held-up call that it needs. To leave such messages to the broker instead, call
   * `workload.drain?.limitTo(0)` in `onAdvance`.
   */
  mayStart?(jobs: Jobs): boolean;
  /** Returns a failure to use in place of the given one. A promise delays the job's settlement, and must not reject. */
  judge?(job: Job, failure: Failure): Failure | Promise<Failure> | undefined;

  // Events, which every rule gets.

  /** Called before each subscribe, which fails if this rejects. */
  open?(signal: AbortSignal): Promise<void>;
  /** Called once the last consumer is closed. */
  close?(): Promise<void>;
  onPhase?(phase: Phase): void;
  /** The scheduler is about to take messages and start calls. */
  onAdvance?(): void;
  /** An entry has arrived in its receiver queue. The rule must not take a message before it returns. */
  onQueued?(entry: ReceivedEntry<unknown>): void;
  /** The broker has taken back the queued entries with this `source`. */
  onQueueDropped?(source: object): void;
  onTaken?(job: Job): void;
  /** A rule has taken the job out of the ready queue, and keeps it. */
  onRecalled?(job: Job): void;
  onCallStarted?(call: Call): void;
  /** Comes just before {@link onCallEnded}, if the handler has met a rate limit. */
  onRateLimited?(call: Call, outcome: RateLimited, nowMs: number): void;
  /** The handler has returned, and the outcome has not been applied to the jobs yet. */
  onCallEnded?(call: Call, outcome: Outcome, nowMs: number): void;
  /**
   * A failed call has left its slot, and the next call has not started.
   *
   * @param settled resolves after `onSettled` of the call's last job. Undefined if that has already happened.
   */
  onFailed?(settled: Promise<void> | undefined): void;
  /** The job is settled, has a planned retry, or is left for its handler to settle. */
  onSettled?(job: Job): void;
  /** The scheduler no longer holds the job. */
  onReleased?(job: Job): void;
  /** `Commands.share` could not copy a message to the retry topic, so its job runs in this instance. */
  onShareFailed?(): void;
  /** Ends the rule's delays at once, because an application's test asks to skip them. */
  skipDelays?(): void;
}

/** The scheduler's operations that a rule may call. */
export interface Commands {
  /** Takes messages and starts calls, as far as the limits and rules allow. */
  readonly advance: () => void;
  /** Passes jobs that `rule` has kept to the later rules, and then to the ready queue. */
  handBack(rule: Rule, jobs: readonly Job[]): void;
  /** Takes the matching jobs out of the ready queue and returns them, for the rule to keep. Advances afterwards. */
  recall(matches: (job: Job) => boolean): Job[];
  /** Puts a kept job at the front of the ready queue. */
  runNext(job: Job): void;
  /** Moves a job to the retry topic for other instances, at no cost in attempts. */
  share(job: Job): void;
  /** Takes the accepted messages from the receiver queues, and moves them to the retry topic. */
  shareQueued(accepts: (next: Message<unknown>) => boolean): void;
  /** Whether the scheduler would take this message if it had a free slot. */
  wouldTake(next: Message<unknown>): boolean;
}

/** The parts of a scheduler that a rule gets when it is created. */
export interface RuleContext {
  readonly plan: HandlingPlan;
  readonly services: Services;
  readonly workload: Workload;
  readonly commands: Commands;
}
