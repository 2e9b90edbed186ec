import type { RetryMode } from "@pulsewire/client";
import { type Attempt, BROKER_TICK_MS } from "@pulsewire/client/internal";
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
  mode: RetryMode,
): (delayMs?: number) => boolean {
  const startedAtMs = monotonicNow();
  return (wantedMs) => {
    const delayMs = attempt.retryDelayMs(wantedMs);
    // The broker delivers a delayed message up to a tick late. A shorter delay passes in this process.
    const lateMs = mode === "retryTopic" && delayMs > BROKER_TICK_MS ? BROKER_TICK_MS : 0;
    return delayMs + lateMs + monotonicNow() - startedAtMs + MARGIN_MS < deadlines.remainingMs(attempt.message);
  };
}
