import { anySignal } from "./any-signal.ts";
import type { Clock } from "./clock.ts";
import { onAbort } from "./on-abort.ts";

export interface WaitOptions {
  /** Rejects the wait with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** No timeout by default. */
  readonly timeoutMs?: number | undefined;
  /** Creates the timeout error. */
  readonly onTimeout: () => Error;
  readonly clock: Clock;
}

/** Waits for a promise with an optional timeout and signal. Neither cancels it, and a later rejection is ignored. */
export function waitFor<T>(promise: Promise<T>, options: WaitOptions): Promise<T> {
  const { signal, timeoutMs, clock } = options;
  if (signal === undefined && timeoutMs === undefined) return promise;
  return new Promise<T>((resolve, reject) => {
    const finish = (): void => {
      clock.clearTimeout(timer);
      stopListening();
    };
    const abort = (): void => {
      finish();
      reject(signal?.reason);
    };
    const timer =
      timeoutMs === undefined
        ? undefined
        : clock.setTimeout(() => {
            finish();
            reject(options.onTimeout());
          }, timeoutMs);
    promise.then(
      (value) => {
        finish();
        resolve(value);
      },
      (error: unknown) => {
        finish();
        reject(error);
      },
    );
    const stopListening = onAbort(signal, abort);
    if (signal?.aborted) abort();
  });
}

/** Resolves with false if the time runs out, and rejects if the work fails before that. */
export function resolvesWithin(
  work: Promise<unknown>,
  timeoutMs: number,
  clock: Clock,
  keepsProcess = false,
): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimeout(() => resolve(false), Math.max(1, Math.ceil(timeoutMs)), keepsProcess);
    work.finally(() => clock.clearTimeout(timer)).then(() => resolve(true), reject);
  });
}

/** Runs `work` with a signal that aborts at the timeout, or with the given signal. The work itself must then end. */
export async function withDeadline<T>(
  { signal, timeoutMs, onTimeout, clock, keepsProcess }: WaitOptions & { timeoutMs: number; keepsProcess?: boolean },
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const deadline = new AbortController();
  const timer = clock.setTimeout(() => deadline.abort(onTimeout()), timeoutMs, keepsProcess);
  try {
    return await work(signal === undefined ? deadline.signal : anySignal(deadline.signal, signal));
  } finally {
    clock.clearTimeout(timer);
  }
}
