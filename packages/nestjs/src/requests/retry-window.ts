import type { Attempt } from "@pulsewire/client/internal";
import { monotonicNow } from "@pulsewire/protocol/internal";
import type { RequestDeadlines } from "./request-deadlines.ts";

/** The time that a redelivery and its reply may take. */
const MARGIN_MS = 300;

/**
 * Call as an attempt starts. Returns a check of whether the next attempt could be answered before the request's deadline,
 * if it takes as long as this one. Otherwise the caller would get a timeout instead of the handler's error.
 */
export function retryWindowOf(
  deadlines: Pick<RequestDeadlines, "remainingMs">,
  attempt: Attempt,
): (delayMs?: number) => boolean {
  const startedAtMs = monotonicNow();
  return (delayMs) =>
    attempt.retryDelayMs(delayMs) + monotonicNow() - startedAtMs + MARGIN_MS < deadlines.remainingMs(attempt.message);
}
