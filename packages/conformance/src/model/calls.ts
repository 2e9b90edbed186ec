import type { CallOptions } from "@pulsewire/client";
import type { Context } from "./context.ts";
import type { StepOf } from "./program.ts";

/** The reason of a signal that a program aborts. */
export class Aborted extends Error {
  /** Whether the signal had aborted before the call. */
  readonly wasEarly: boolean;

  constructor(wasEarly = false) {
    super("the program aborted the call");
    this.wasEarly = wasEarly;
  }
}

/** Makes the program's calls, aborts some, and checks that each one settles in time. */
export class Calls {
  readonly #context: Context;
  readonly #shared: AbortSignal | undefined;
  readonly #pending = new Set<{ readonly name: string; readonly owner: object }>();
  #abort: StepOf<"abortCall"> | undefined;

  constructor(context: Context) {
    this.#context = context;
    this.#shared = context.program.client.sharesSignal ? new AbortController().signal : undefined;
  }

  abortOne(step: StepOf<"abortCall">): void {
    this.#abort = { ...step };
  }

  /** Names the unsettled calls on one client. */
  pendingOn(owner: object): string[] {
    return [...this.#pending].filter((call) => call.owner === owner).map(({ name }) => name);
  }

  /** Like {@link watch}, for a call that takes a signal. It must settle as soon as that aborts. */
  run<T>(owner: object, name: string, limitMs: number, call: (options: CallOptions) => Promise<T>): Promise<T> {
    const step = this.#abort;
    if (step === undefined || step.index-- > 0) return this.watch(owner, name, limitMs, call({ signal: this.#shared }));
    this.#abort = undefined;
    const { afterMs } = step;
    this.#context.log(`${name} is aborted after ${afterMs} ms`);
    const controller = new AbortController();
    if (afterMs < 0) controller.abort(new Aborted(true));
    const called = call({ signal: controller.signal });
    const onResolved = (): void => this.#context.fail(new Error(`${name} resolved although its signal had aborted`));
    if (afterMs < 0) called.then(onResolved, () => {});
    if (afterMs > 0) setTimeout(() => controller.abort(new Aborted()), afterMs);
    else controller.abort(new Aborted());
    return this.watch(owner, `aborted ${name}`, Math.min(limitMs, afterMs), called);
  }

  /** Fails the program unless the call settles within `limitMs`, which may be infinite. */
  watch<T>(owner: object, name: string, limitMs: number, called: Promise<T>): Promise<T> {
    const { environment } = this.#context;
    const call = { name, owner };
    const onLate = (): void => this.#context.fail(new Error(`${name} did not settle within ${limitMs} ms`));
    const timer = Number.isFinite(limitMs) ? setTimeout(onLate, limitMs + environment.toleranceMs).unref() : undefined;
    const onSettled = (): void => {
      clearTimeout(timer);
      this.#pending.delete(call);
    };
    this.#pending.add(call);
    called.then(onSettled, onSettled);
    return called;
  }
}
