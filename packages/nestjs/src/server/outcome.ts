import { DONE, type Outcome, StoppingError } from "@pulsewire/client/internal";
import { recordedFailure } from "../context/recorded-failure.ts";
import { controlOf } from "../control-exceptions.ts";
import { reasonOf } from "../reason-of.ts";
import type { ResolvedConsumerOptions } from "./resolve-consumer-options.ts";

/** Nest's error message when a guard rejects a call. */
const FORBIDDEN = "Forbidden resource";

/** Maps a handler's error to an outcome. */
export function outcomeOf(
  error: unknown,
  context: object,
  { nonRetriable }: Pick<ResolvedConsumerOptions, "nonRetriable">,
): Outcome {
  const reason = reasonOf(recordedFailure(context) ?? error);
  const control = controlOf(error);
  switch (control?.kind) {
    case "skip":
      return DONE;
    case "deadLetter":
      return { kind: "fatal", reason };
    case "retry":
      return { kind: "failed", reason, delayMs: control.delayMs };
    case undefined: {
      const thrown = recordedFailure(context);
      const isFatal = reasonOf(error) === FORBIDDEN || nonRetriable.some((type) => thrown instanceof type);
      return isFatal ? { kind: "fatal", reason } : { kind: "failed", reason, delayMs: undefined };
    }
  }
}

/** Returns the error to record, or undefined if the call was skipped or stopped by shutdown. */
export function failureOf(error: unknown, context: object): Error | undefined {
  if (controlOf(error)?.kind === "skip" || error instanceof StoppingError) return undefined;
  const thrown = recordedFailure(context) ?? error;
  return thrown instanceof Error ? thrown : new Error(reasonOf(thrown));
}

/** Combines several handlers' outcomes: done only if all are done, and retried if any failure is retryable. */
export function worstOf(outcomes: readonly Outcome[]): Outcome {
  const byKind = (kind: Outcome["kind"]): Outcome | undefined => outcomes.find((outcome) => outcome.kind === kind);
  return byKind("failed") ?? byKind("fatal") ?? byKind("unsettled") ?? DONE;
}
