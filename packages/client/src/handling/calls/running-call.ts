import { type Clock, systemClock, type Timer } from "@pulsewire/protocol/internal";
import type { EmittedEvents } from "./emitted-events.ts";

/** Abort reason for calls that are interrupted by shutdown, or because the broker has taken their message back. */
export class StoppingError extends Error {
  override readonly name: string = "StoppingError";
}

/** The timeout and abort signal of a handler call. */
export class RunningCall {
  readonly startedAtMs: number;
  /**
   * Called by {@link abort}. Assign a named function: V8 puts a function literal that is assigned to a property in the
   * old generation, where it keeps its message alive until a full garbage collection.
   */
  onAbort: ((reason: Error) => void) | undefined;
  /** Why the call was aborted. Once this is set, the handler is no longer waited for. */
  reason: Error | undefined;
  /** Whether {@link interrupt} may abort the signal. False if nothing repeats the call, so its work would be lost. */
  isInterruptible = true;
  /** Whether the message's topic was paused during this call. A dispatch that still waits must not call the handler. */
  isTopicPaused = false;
  /** Set if the acknowledgement waits for the events that the handler emits. */
  events: EmittedEvents | undefined;
  #signalled: Error | undefined;
  #controller: AbortController | undefined;
  #timer: Timer | undefined;
  #children: RunningCall[] | undefined;
  readonly #clock: Clock;

  /** @param timeoutMs 0 for no timeout */
  constructor(timeoutMs: number, clock: Clock = systemClock, startedAtMs: number = clock.monotonicNow()) {
    this.#clock = clock;
    this.startedAtMs = startedAtMs;
    this.abortAfter(timeoutMs);
  }

  /** The handler's abort signal. Created lazily: few handlers use it, and it costs more than the rest of a call. */
  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.#signalled !== undefined) this.#controller.abort(this.#signalled);
    }
    return this.#controller.signal;
  }

  /** Whether the handler has a signal that {@link interrupt} has aborted, so a failure is not the message's fault. */
  get isInterrupted(): boolean {
    if (this.#signalled === this.reason) return false;
    return this.#controller !== undefined || this.#children?.some((child) => child.isInterrupted) === true;
  }

  /** Whether the call has exceeded its timeout. The handler may then still be running. */
  get hasTimedOut(): boolean {
    if (this.reason !== undefined) return !(this.reason instanceof StoppingError);
    return this.#children?.some((child) => child.hasTimedOut) === true;
  }

  /** @param timeoutMs 0 for no timeout */
  abortAfter(timeoutMs: number, Timeout: new (message: string) => Error = Error): void {
    if (timeoutMs === 0) return;
    const onTimeout = (): void => this.abort(new Timeout(`timed out after ${timeoutMs} ms waiting for the handler`));
    this.#timer = this.#clock.setTimeout(onTimeout, timeoutMs, true);
  }

  /** Returns a call with its own timeout, for one of a message's several handlers. */
  fork(timeoutMs: number): RunningCall {
    const child = new RunningCall(timeoutMs, this.#clock);
    if (this.#signalled !== undefined) child.interrupt(this.#signalled);
    if (this.reason !== undefined) child.abort(this.reason);
    this.#children = this.#children?.concat(child) ?? [child];
    return child;
  }

  /** Aborts the signal but keeps waiting, so that a handler which ignores it cannot overlap its key's next call. */
  interrupt(reason: Error): void {
    if (!this.isInterruptible && this.reason === undefined) return;
    this.#signalled ??= reason;
    this.#controller?.abort(reason);
    for (const child of this.#children ?? []) child.interrupt(reason);
  }

  /** Aborts the signal, and ends the call even if the handler ignores that. */
  abort(reason: Error): void {
    if (this.reason !== undefined) return;
    this.reason = reason;
    for (const child of this.#children ?? []) child.abort(reason);
    this.interrupt(reason);
    this.onAbort?.(reason);
  }

  end(): void {
    this.#clock.clearTimeout(this.#timer);
  }
}
