import { setTimeout as sleep } from "node:timers/promises";
import { PulsarError } from "@pulsewire/client";
import { isTransient } from "@pulsewire/client/internal";
import { resolvesWithin, systemClock, untilAborted } from "@pulsewire/protocol/internal";
import { serverLogger } from "../logger.ts";
import type { ResolvedServerOptions } from "./server-options.ts";

/** Long enough for a healthy broker, so that a wrong token or topic usually still fails the start. */
const FOREGROUND_MS = 3000;
const RETRY_PAUSE_MS = 1000;

/** Applies the `startup` option: how long `listen()` waits, and which errors are retried. */
export class Startup {
  readonly #mode: ResolvedServerOptions["startup"];
  #isInBackground = false;

  constructor(mode: ResolvedServerOptions["startup"]) {
    this.#mode = mode;
  }

  /** Waits for the start. Resolves with false if it continues in the background. */
  async waitFor(started: Promise<void>, stopping: AbortSignal): Promise<boolean> {
    if (this.#mode !== "background") {
      await started.catch((error: unknown) => {
        if (isTemporary(error)) serverLogger.warn('to start while the broker is down, set startup: "background"');
        throw error;
      });
      return true;
    }
    if (await resolvesWithin(started, FOREGROUND_MS, systemClock, true)) return true;
    // A start that has failed may still be closing the server.
    if (stopping.aborted) await started;
    this.#isInBackground = true;
    serverLogger.warn(`not subscribed after ${FOREGROUND_MS} ms; continuing in the background`);
    return false;
  }

  /** Whether a step that a caller is waiting for is retried. */
  readonly retriesCall = (error: unknown): boolean => this.#mode !== "fail" && isTemporary(error);

  /** In the background nobody could catch an error, and a broker that has just started may still lack its namespaces. */
  readonly retriesStart = (error: unknown): boolean => this.#isInBackground || this.retriesCall(error);
}

/**
 * Holds consumers back until `attempted`, because on a narrow link a subscribe would time out behind prefetched
 * messages. The limit keeps an unavailable topic from stalling the other handlers and their keys.
 */
export function holdPrefetch(
  consumers: readonly { setAwaitsOthers(awaitsOthers: boolean): void }[],
  attempted: Promise<void>,
  stopping: AbortSignal,
): void {
  if (stopping.aborted) return;
  const hold = (awaitsOthers: boolean): void => {
    for (const consumer of consumers) consumer.setAwaitsOthers(awaitsOthers);
  };
  hold(true);
  const ended = untilAborted(stopping, () => attempted);
  // After a stop, the consumers are closing and stay paused.
  resolvesWithin(ended, FOREGROUND_MS, systemClock).then(
    () => hold(false),
    () => {},
  );
}

/** Repeats a step until it succeeds, or fails with an error that is not retried. */
export async function repeat(
  step: () => Promise<void>,
  isRetried: (error: unknown) => boolean,
  onRetry: (error: unknown) => void,
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    try {
      return await step();
    } catch (error) {
      if (signal.aborted || !isRetried(error)) throw error;
      onRetry(error);
      await sleep(RETRY_PAUSE_MS, undefined, { signal });
    }
  }
}

/** A proxy in front of the admin API answers 502 to 504 while the brokers start. */
export function isTemporary(error: unknown): boolean {
  if (PulsarError.isPulsarError(error)) return isTransient(error);
  return error instanceof Error && "status" in error && Number(error.status) >= 502;
}
