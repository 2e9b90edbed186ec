import type { RunningCall } from "./running-call.ts";

interface Work {
  readonly calls: readonly unknown[];
  readonly queued: number;
  readonly drain: unknown;
}

/**
 * Counts the `concurrency` slots, of which each running call takes one. A call can release its slot while it waits for
 * something that may never happen.
 */
export class Slots {
  readonly limit: number;
  readonly #work: Work;
  readonly #advance: () => void;
  readonly #released: Set<RunningCall> = new Set();
  readonly #returning: Map<RunningCall, () => void> = new Map();

  constructor(limit: number, work: Work, advance: () => void) {
    this.limit = limit;
    this.#work = work;
    this.#advance = advance;
  }

  get free(): number {
    return this.limit - this.#work.calls.length + this.#released.size;
  }

  get hasFree(): boolean {
    return this.free > 0;
  }

  /** The number of running calls without a slot. */
  get released(): number {
    return this.#released.size;
  }

  /** Whether a message waits for a slot. */
  get areAwaited(): boolean {
    return !this.hasFree && this.#work.queued + this.#returning.size > 0;
  }

  /** Whether a close is waiting for the running calls. */
  get isDraining(): boolean {
    return this.#work.drain !== undefined;
  }

  /** Frees the slot of a call, which must still be running. Idempotent. */
  release(call: RunningCall): void {
    this.#released.add(call);
    this.#handOver();
    queueMicrotask(this.#advance);
  }

  /** Resolves once the call has a slot again. It goes ahead of new calls. */
  async reacquire(call: RunningCall): Promise<void> {
    if (!this.#released.has(call)) return;
    await new Promise<void>((resolve) => {
      this.#returning.set(call, resolve);
      this.#handOver();
    });
  }

  /** Passes an ended call's slot to one waiting in {@link reacquire}. Remove the ended call from `calls` first. */
  onEnded(call: RunningCall): void {
    if (this.#released.size === 0) return;
    this.#released.delete(call);
    this.#handOver();
  }

  #handOver(): void {
    for (const [call, resume] of this.#returning) {
      if (!this.hasFree) return;
      this.#returning.delete(call);
      this.#released.delete(call);
      resume();
    }
  }
}
