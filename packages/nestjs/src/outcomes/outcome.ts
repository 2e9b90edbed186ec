import { RpcException } from "@nestjs/microservices";
import { PulsarError } from "@pulsewire/client";
import {
  ABANDONED,
  controlOf,
  DONE,
  isRateLimited,
  type Outcome,
  outcomeOfError,
  StoppingError,
} from "@pulsewire/client/internal";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import { reasonOf } from "../reason-of.ts";

/** Nest's error message when a guard returns false. */
const FORBIDDEN = "Forbidden resource";

/** An error that has passed Nest's exception filters. They shape the reply, but not the outcome. */
export class FilteredError {
  /** The error from a guard, pipe, interceptor or handler, or a filter's skip, retry or dead letter exception. */
  readonly thrown: unknown;
  readonly reply: unknown;

  constructor(thrown: unknown, reply: unknown) {
    this.thrown = thrown;
    this.reply = reply;
  }
}

/** A handler's transaction could not be opened or committed. */
export class TransactionFailure extends Error {
  override readonly name: string = "TransactionFailure";

  constructor(step: "open" | "commit", cause: unknown) {
    super(`failed to ${step} the transaction: ${reasonOf(cause)}`, { cause });
  }
}

/** Returns the error that decides a failed call's outcome. */
export function thrownOf(error: unknown): unknown {
  return error instanceof FilteredError ? error.thrown : error;
}

/** Returns the error for the caller, in the plain-object shape that Nest's default filter produces. */
export function replyOf(error: unknown): unknown {
  const reply = error instanceof FilteredError ? error.reply : error;
  return reply instanceof Error ? { status: "error", message: reply.message } : reply;
}

/** Maps a failed call to an event's outcome. */
export function outcomeOf(error: unknown, { nonRetriable }: Pick<ResolvedConsumerOptions, "nonRetriable">): Outcome {
  const thrown = thrownOf(error);
  const reason = reasonOf(thrown);
  if (error instanceof TransactionFailure) {
    const code = PulsarError.isPulsarError(error.cause) ? error.cause.code : undefined;
    // Another transaction has acknowledged the message, or the consumer has moved.
    if (code === "TRANSACTION_CONFLICT" || code === "INVALID_MESSAGE") return ABANDONED;
    // The commit may have succeeded. If so, the retry conflicts with it, whereas a dead letter would be a duplicate.
    return { kind: "failed", reason, delayMs: undefined, isTransient: true };
  }
  const isForbidden = thrown instanceof RpcException && reason === FORBIDDEN;
  return outcomeOfError(thrown, reason, isForbidden ? [RpcException] : nonRetriable);
}

/** Returns the error to record, or undefined if the call was skipped or stopped by shutdown. */
export function failureOf(error: unknown): Error | undefined {
  const thrown = thrownOf(error);
  if (controlOf(thrown)?.kind === "skip" || error instanceof StoppingError) return undefined;
  return thrown instanceof Error ? thrown : new Error(reasonOf(thrown));
}

export function longestPauseOf(outcomes: readonly Outcome[]): Outcome | undefined {
  return outcomes.filter(isRateLimited).sort((a, b) => b.pauseMs - a.pauseMs)[0];
}

/**
 * Combines several handlers' outcomes: done only if all are done, and retried if any failure is retryable. A rate limit
 * comes first, or another handler's failures could use up the attempts before the limited one has done its work.
 */
export function worstOf(outcomes: readonly Outcome[]): Outcome {
  const byKind = (kind: Outcome["kind"]): Outcome | undefined => outcomes.find((outcome) => outcome.kind === kind);
  return longestPauseOf(outcomes) ?? byKind("failed") ?? byKind("fatal") ?? byKind("unsettled") ?? DONE;
}
