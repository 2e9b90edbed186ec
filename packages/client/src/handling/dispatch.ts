import type { Consumer } from "../consumer/consumer.ts";
import type { Message } from "../message.ts";
import type { Outcome } from "./calls/outcome.ts";
import type { RunningCall } from "./calls/running-call.ts";
import type { Slots } from "./calls/slots.ts";
import type { HandlerStatistics } from "./reports/handler-statistics.ts";

/** Calls the application's handlers. `createWorker()` and NestJS each have one. */
export interface Dispatch {
  /** Where the scheduler records each call. A dispatch with several handlers measures them itself. */
  readonly statistics?: HandlerStatistics;
  /** Handles one message, or a handler's batch. Must end once `running` is aborted. */
  call(attempts: Attempts, running: RunningCall, slots: Slots): Outcome | Promise<Outcome>;
  /**
   * Checks whether a message needs a handler call. If not, returns its outcome, so that it waits for neither a batch
   * nor the rate limit. Never fails.
   */
  screen(message: Message<unknown>): Outcome | undefined | Promise<Outcome | undefined>;
  /** Returns the value that a handler gets for the message. Throws if it is invalid. */
  decode?(message: Message<unknown>): unknown;
  /** Starts the batches that the dispatch is collecting itself. Urgent ones do not wait for the rate limit. */
  flush?(isUrgent: boolean): void;
  /** Fails the requests that a closing instance will not run, and that the broker has no copy of. Never rejects. */
  onDropped?(messages: readonly Message<unknown>[]): Promise<unknown>;
}

/**
 * One attempt to handle a message. To settle it is to call `ack`, `nack`, `retryLater` or `deadLetter`, and only the
 * first such call counts. Without one, the handler call's outcome settles it, unless that outcome is `UNSETTLED`.
 */
export interface Attempt {
  /** The number of this attempt, starting at 1. */
  readonly number: number;
  readonly message: Message<unknown>;
  /** The message before any consumer interceptor replaced it. */
  readonly original: Message<unknown>;
  readonly consumer: Consumer<unknown>;
  /** Identifies this delivery, as a WeakMap key. A retry in process keeps it, and a redelivery gets another. */
  readonly deliveryKey: object;
  /** Whether the message must stay out of a handler's batch. */
  readonly runsAlone: boolean;
  readonly isSettled: boolean;
  /** Whether the broker has taken the message back, so that another instance may have it. */
  readonly isLost: boolean;
  /** Whether the message's attempt number has changed, for example after {@link nack}. */
  readonly isSuperseded: boolean;
  /** Returns the delay before the next attempt, if this one fails. @param wantedMs replaces the backoff */
  retryDelayMs(wantedMs?: number): number;
  /** Undoes what a handler has changed in the message's value. */
  resetValue(): void;
  ack(): Promise<void>;
  nack(delayMs?: number): void;
  retryLater(delayMs: number): Promise<void>;
  /** Stores a dead letter. If that is disabled or fails, the message is retried. */
  deadLetter(reason: string): Promise<void>;
}

/** The attempts of one handler call. */
export type Attempts = readonly [Attempt, ...Attempt[]];
