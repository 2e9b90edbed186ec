import { queueMicrotask } from "@pulsewire/protocol/internal";
import type { Timer } from "../../util/clock.ts";
import type { SubscriptionCore } from "./dispatch-source.ts";

const MIN_RETRY_MS = 100;
const MAX_RETRY_MS = 60_000;

/**
 * Returns a function that schedules `run` once, however often it is called in the same tick. A run that throws, such as
 * on a failed read, is retried with backoff: on a quiet topic nothing else would schedule another.
 */
export function runOncePerTick(run: () => void, { clock, logger }: SubscriptionCore): () => void {
  let isScheduled = false;
  let retryTimer: Timer | undefined;
  let retryMs = MIN_RETRY_MS;
  const runNow = (): void => {
    isScheduled = false;
    try {
      run();
      retryMs = MIN_RETRY_MS;
    } catch (error) {
      logger.error("dispatching failed", { error });
      clock.clearTimeout(retryTimer);
      retryTimer = clock.setTimeout(retry, retryMs);
    }
  };
  const retry = (): void => {
    retryMs = Math.min(retryMs * 2, MAX_RETRY_MS);
    schedule();
  };
  const schedule = (): void => {
    if (isScheduled) return;
    isScheduled = true;
    queueMicrotask(runNow);
  };
  return schedule;
}
