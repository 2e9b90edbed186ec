import type { Message } from "../message.ts";
import type { Failure, Outcome } from "./calls/outcome.ts";
import type { Call, HeldEntry, Job, Jobs } from "./jobs/job.ts";
import type { CrashLogClient } from "./rules/crash-log.ts";

/** In `drained`, a rule may start some last work, which the scheduler then waits for. */
export type Phase = "running" | "draining" | "drained" | "stopped";

/** An optional behaviour of a scheduler. Rules are asked in order, and the first objection wins. They never call each other. */
export interface Rule {
  /** Runs before each subscribe. */
  open?(client: CrashLogClient, signal: AbortSignal): Promise<void>;
  close?(): Promise<void>;

  /** Whether a message may leave the receiver queue. */
  mayTake?(next: Message<unknown>): boolean;
  /** Returns an outcome if the job needs no call. */
  screen?(job: Job): Outcome | undefined;
  /** Returns true to keep a ready job, until the rule hands it back through its {@link Commands}. */
  keeps?(job: Job): boolean;
  /** Whether the next call may start. After a refusal, call `advance` once the answer may have changed. */
  mayStart?(jobs: Jobs): boolean;
  /** May excuse a failure, or wait for more evidence. */
  judge?(job: Job, failure: Failure): Failure | Promise<Failure>;

  onPhase?(phase: Phase): void;
  onAdvance?(): void;
  onTaken?(job: Job): void;
  onCallStarted?(call: Call): void;
  onCallEnded?(call: Call, outcome: Outcome, nowMs: number): void;
  /** A failed call's jobs are postponed, and the next call has not started. */
  onFailed?(settled: Promise<void> | undefined): void;
  onSettled?(job: Job): void;
  onRevoked?(entry: HeldEntry): void;
  onShareFailed?(): void;
  skipDelays?(): void;
}

/** All that a rule can ask of its scheduler. */
export interface Commands {
  /** Takes and starts as much as is allowed. */
  readonly advance: () => void;
  /** Hands kept jobs on to the later rules, and then to the ready queue. */
  handBack(rule: Rule, jobs: readonly Job[]): void;
  /** Hands a kept job to the front of the ready queue. */
  runNext(job: Job): void;
  /** Moves a job to the retry topic, for other instances. */
  share(job: Job): void;
  /** The same for queued messages. */
  shareQueued(accepts: (next: Message<unknown>) => boolean): void;
  /** Whether the scheduler would take this message if it had a free slot. */
  wouldTake(next: Message<unknown>): boolean;
}
