import { setImmediate as nextTurn } from "node:timers/promises";
import type { CallOptions } from "@pulsewire/client";
import type { Context } from "./context.ts";
import type { Reasons } from "./ledger.ts";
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

/** A time limit in milliseconds, which an allowance may extend. */
export type Limit = number | { readonly ms: number; readonly reasons: Reasons; readonly extendedMs: () => number };

/** The limit of a call whose stages each get a timeout. */
export const inStages = (timeoutMs: number, totalMs: number): Limit => ({
  ms: timeoutMs,
  reasons: { timeoutPerStage: totalMs > timeoutMs },
  extendedMs: () => totalMs,
});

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

  /** Names the unsettled calls on one client that do not settle in the next turn of the event loop either. */
  async stillPendingOn(owner: object): Promise<string[]> {
    const pending = [...this.#pending].filter((call) => call.owner === owner);
    // A receive after close() rejects in that turn. Another may start meanwhile, and has not had its turn.
    if (pending.length > 0) await nextTurn();
    return pending.filter((call) => this.#pending.has(call)).map(({ name }) => name);
  }

  /** Like {@link watch}, for a call that takes a signal. It must settle as soon as that aborts. */
  run<T>(owner: object, name: string, limit: Limit, call: (options: CallOptions) => Promise<T>): Promise<T> {
    const step = this.#abort;
    if (step === undefined || step.index-- > 0) return this.watch(owner, name, limit, call({ signal: this.#shared }));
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
    return this.watch(owner, `aborted ${name}`, Math.min(msOf(limit), afterMs), called);
  }

  /** Fails the program unless the call settles within its limit, which may be infinite. */
  watch<T>(owner: object, name: string, limit: Limit, called: Promise<T>): Promise<T> {
    const { environment, model, fail } = this.#context;
    const call = { name, owner };
    const subject = {};
    const { reasons, extendedMs } = typeof limit === "number" ? { reasons: {}, extendedMs: () => limit } : limit;
    let timer: NodeJS.Timeout | undefined;
    const wait = (limitMs: number, waitMs: number): void => {
      const onLate = (): void => {
        const nextMs = extendedMs();
        if (nextMs > limitMs && model.ledger.passes(subject, false, reasons)) wait(nextMs, nextMs - limitMs);
        else fail(new Error(`${name} did not settle within ${limitMs} ms`));
      };
      if (Number.isFinite(limitMs)) timer = setTimeout(onLate, waitMs).unref();
    };
    if (Number.isFinite(msOf(limit))) model.ledger.grant(subject, reasons);
    wait(msOf(limit), msOf(limit) + environment.toleranceMs);
    const onSettled = (): void => {
      clearTimeout(timer);
      this.#pending.delete(call);
    };
    this.#pending.add(call);
    called.then(onSettled, onSettled);
    return called;
  }
}

const msOf = (limit: Limit): number => (typeof limit === "number" ? limit : limit.ms);
