/** A failed attempt. After a `fatal` one, retrying cannot help. */
export interface Failure {
  readonly kind: "failed" | "fatal";
  readonly reason: string;
  readonly error?: unknown;
  /** The delay before the next attempt, in place of the backoff. */
  readonly delayMs?: number | undefined;
  /** The message is not at fault, so it is retried even after its last attempt. */
  readonly isTransient?: true;
  /** The failure is part of an outage or due to a rate limit, so it uses up no attempt. */
  readonly isExcused?: true;
  /** How long to pause the message's topic. 0 if the call has only met a pause that had already begun. */
  readonly pauseMs?: number;
  /** Set if the failure may be the start of an outage. Resolves with true once a later success rules that out. */
  readonly confirmation?: Promise<boolean>;
}

/** The result of one attempt to handle a message. */
export type Outcome =
  Failure | { readonly kind: "done" | "unsettled" | "abandoned" | "duplicate"; readonly isSkipped?: true };

export const DONE: Outcome = { kind: "done" };

/** The message is done without any work, so this outcome does not show that the handler's dependencies are up. */
export const SKIPPED: Outcome = { kind: "done", isSkipped: true };

/** The handler acknowledges or retries the message itself, possibly after it has returned. */
export const UNSETTLED: Outcome = { kind: "unsettled" };

/** The attempt does not count, and the message is left to the broker. */
export const ABANDONED: Outcome = { kind: "abandoned" };

/** An earlier delivery has finished the message. */
export const DUPLICATE: Outcome = { kind: "duplicate" };

/** The outcome of a `RateLimitedError`. */
export type RateLimited = Failure & { readonly pauseMs: number };

export function rateLimited(reason: string, pauseMs: number): RateLimited {
  return { kind: "failed", reason, isExcused: true, pauseMs };
}

export function isRateLimited(outcome: Outcome): outcome is RateLimited {
  return outcome.kind === "failed" && outcome.pauseMs !== undefined;
}

/** Whether the outcome ends the message's retries. */
export function isFinal(outcome: Outcome, attempt: number, maxAttempts: number): boolean {
  if (outcome.kind !== "failed") return outcome.kind === "fatal";
  return attempt >= maxAttempts && !outcome.isTransient && !outcome.isExcused;
}
