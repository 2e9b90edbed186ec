import { setTimeout as sleep } from "node:timers/promises";
import { LauncherError } from "./errors.ts";

export interface WaitOptions {
  /** Fails the call with code `ABORTED`. */
  readonly signal?: AbortSignal | undefined;
  /** Fails the call with code `TIMEOUT` after this long. Each method documents its default. */
  readonly timeoutMs?: number | undefined;
}

/** Returns a signal that aborts with `signal` or after `timeoutMs`. */
export function withTimeout(signal: AbortSignal | undefined, timeoutMs: number): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs);
  // Node 20 garbage-collects a timeout signal that has no listener, even while AbortSignal.any() depends on it.
  timeout.addEventListener("abort", () => {});
  return signal === undefined ? timeout : AbortSignal.any([signal, timeout]);
}

/** Ends a wait on the caller's signal or a timeout, whichever comes first. */
export class Deadline {
  /** Aborts on timeout or when the caller aborts. */
  readonly signal: AbortSignal;
  readonly #what: string;
  readonly #timeoutMs: number;
  readonly #caller: AbortSignal | undefined;

  /** `what` names the operation in errors, e.g. `broker 1 startup`. */
  constructor(what: string, options: WaitOptions, defaultTimeoutMs: number) {
    const timeoutMs = options.timeoutMs ?? defaultTimeoutMs;
    if (!Number.isFinite(timeoutMs) || timeoutMs <= 0) {
      throw new LauncherError("INVALID_OPTION", `timeoutMs must be a positive number, was ${String(timeoutMs)}`);
    }
    this.#what = what;
    this.#timeoutMs = timeoutMs;
    this.#caller = options.signal;
    this.signal = withTimeout(options.signal, Math.min(Math.ceil(timeoutMs), 2 ** 31 - 1));
  }

  get isExpired(): boolean {
    return this.signal.aborted;
  }

  /** Throws {@link error} if the signal has aborted. */
  check(): void {
    if (this.signal.aborted) throw this.error();
  }

  /** Returns the `ABORTED` or `TIMEOUT` error, with `details` appended to its message. */
  error(details?: string): LauncherError {
    const tail = details === undefined ? "" : `\n${details}`;
    const reason: unknown = this.#caller?.reason;
    // The caller's signal may come from an outer deadline that timed out.
    const isTimeout = reason instanceof Error && reason.name === "TimeoutError";
    if (this.#caller?.aborted === true && !isTimeout) {
      return new LauncherError("ABORTED", `${this.#what} was aborted${tail}`, {
        cause: reason,
      });
    }
    return new LauncherError("TIMEOUT", `timed out after ${this.#timeoutMs} ms waiting for ${this.#what}${tail}`);
  }

  /** Waits `ms` milliseconds, or throws {@link error} as soon as the signal aborts. */
  async pause(ms: number): Promise<void> {
    this.check();
    try {
      await sleep(ms, undefined, { signal: this.signal });
    } catch {
      throw this.error();
    }
  }
}
