import type { Ledger } from "./ledger.ts";
import type { Layout, LayoutChange } from "./program.ts";

/** The broker and the machine that a program runs on. */
export interface Environment {
  readonly serviceUrl: string;
  /** The last part of a topic name that no other program uses. */
  readonly topicName: string;
  readonly random: () => number;
  readonly ledger: Ledger;
  /** How much later than promised a call may settle. */
  readonly toleranceMs: number;
  /** A step counts as stuck when no message advances for this long after the last fault has ended. */
  readonly stuckAfterMs: number;
  /** Set if the process runs this program alone, on virtual time. */
  readonly simulation?: Simulation;
  /** Creates the topic if it is partitioned or scalable. */
  createTopic(topic: string, layout: Layout): Promise<void>;
  /** Whether everything is acknowledged, optionally except for entries that the transaction buffer still hides. */
  isBacklogEmpty(topic: string, ignoresHidden: boolean): Promise<boolean>;
  /** Whether the broker has stopped dispatching through a fault of its own. */
  isStalled(topic: string): Promise<boolean>;
  /** Whether the topic hides messages behind an open transaction. */
  hasOpenTransaction(topic: string): Promise<boolean>;
  unload(topic: string): Promise<void>;
  /** Calls `onStopping` as the broker goes down, and resolves when it is back. */
  restart(onStopping: () => void): Promise<void>;
  /** Resolves with a description of the change. */
  changeLayout(topic: string, step: LayoutChange): Promise<string>;
  /** Describes the topic's cursors for a failure report. */
  describe(topic: string): Promise<string>;
  /** Frees the broker's memory after the program. */
  release(topic: string): Promise<void>;
}

export interface Simulation {
  countSocketsTo(serviceUrl: string): number;
  /** Counts unfinished jobs of the compression worker. */
  countJobs(): number;
  /** Moves the wall clock and the broker ahead, while the monotonic clock stands still. */
  suspend(ms: number): void;
  /** Set by the runner, and called whenever the event loop would wait. */
  onIdle: () => void;
  /** Set by the runner, and called with each uncaught exception, unhandled rejection and process warning. */
  onCrash: (error: unknown) => void;
  /** Called with each line of the program's log. */
  onEvent(event: string): void;
}
