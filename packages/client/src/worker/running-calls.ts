import { type Clock, systemClock, type Timer } from "@pulsewire/protocol/internal";

/** Abort reason for calls that are interrupted by shutdown. */
export class StoppingError extends Error {
  override readonly name: string = "StoppingError";
}

type TimeoutClass = new (message: string) => Error;

/** An in-flight call that can be aborted. */
export class RunningCall {
  readonly startedAtMs: number;
  onAbort: ((reason: Error) => void) | undefined;
  #reason: Error | undefined;
  #controller: AbortController | undefined;
  readonly #clock: Clock;
  readonly #timer: Timer | undefined;

  /** @param timeoutMs 0 for no timeout */
  constructor(timeoutMs: number, clock: Clock = systemClock, Timeout: TimeoutClass = Error) {
    this.#clock = clock;
    this.startedAtMs = clock.monotonicNow();
    const onTimeout = (): void => this.abort(new Timeout(`timed out after ${timeoutMs} ms waiting for the handler`));
    this.#timer = timeoutMs === 0 ? undefined : clock.setTimeout(onTimeout, timeoutMs, true);
  }

  /** The abort reason, if aborted. */
  get reason(): Error | undefined {
    return this.#reason;
  }

  /** Created lazily: most handlers never use it, and it costs more than the rest of the call. */
  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.#reason !== undefined) this.#controller.abort(this.#reason);
    }
    return this.#controller.signal;
  }

  abort(reason: Error): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.#controller?.abort(reason);
    this.onAbort?.(reason);
  }

  end(): void {
    this.#clock.clearTimeout(this.#timer);
  }
}

/** Tracks in-flight calls so that they can be awaited or aborted together. */
export class RunningCalls {
  readonly #clock: Clock;
  readonly #calls: Set<RunningCall> = new Set();
  #idle: (() => void)[] = [];
  #held = 0;
  #reason: StoppingError | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isAborted(): boolean {
    return this.#reason !== undefined;
  }

  /** Keeps {@link idle} pending until `work` settles. */
  async hold<T>(work: () => Promise<T>): Promise<T> {
    this.#held += 1;
    try {
      return await work();
    } finally {
      this.adjust(-1);
    }
  }

  /** Changes the number of messages that {@link idle} waits for. */
  adjust(count: number): void {
    this.#held += count;
    if (this.#held === 0) for (const resolve of this.#idle.splice(0)) resolve();
  }

  /** Resolves with true after the delay, or with false once aborted. */
  sleep(delayMs: number): Promise<boolean> {
    if (this.isAborted) return Promise.resolve(false);
    const call = this.begin(Math.max(1, delayMs));
    return new Promise((resolve) => {
      call.onAbort = () => {
        this.end(call);
        resolve(!this.isAborted);
      };
    });
  }

  /** Tracks a call until {@link end}. @param timeoutMs 0 for no timeout */
  begin(timeoutMs: number, Timeout?: TimeoutClass): RunningCall {
    const call = new RunningCall(timeoutMs, this.#clock, Timeout);
    if (this.#reason !== undefined) call.abort(this.#reason);
    this.#calls.add(call);
    return call;
  }

  end(call: RunningCall): void {
    call.end();
    this.#calls.delete(call);
  }

  /** Resolves when no message is in flight. */
  idle(): Promise<void> {
    return this.#held === 0 ? Promise.resolve() : new Promise((resolve) => this.#idle.push(resolve));
  }

  /** Aborts current and future calls. */
  abort(reason: StoppingError): void {
    this.#reason ??= reason;
    for (const call of this.#calls) call.abort(reason);
  }
}
