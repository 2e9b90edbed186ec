import type { Int64 } from "@pulsewire/protocol";
import { RingQueue } from "../util/ring-queue.ts";
import type { SendOp } from "./send-op.ts";

/** Whether a receipt is for the oldest entry, an already removed one, or a later one. */
export type ReceiptMatch<Id> =
  | { readonly kind: "settled"; readonly op: SendOp<Id> }
  | { readonly kind: "stale" }
  | { readonly kind: "ahead" };

interface FlushWaiter {
  readonly serial: number;
  readonly resolve: () => void;
}

const STALE = { kind: "stale" } as const;
const AHEAD = { kind: "ahead" } as const;

/**
 * A producer's entries that await a receipt, oldest first. Tracks order only: no promises, I/O or timers.
 *
 * A cursor marks the entries written to the current connection. {@link rewind} resets it, so that all entries are
 * resent in order, ahead of new ones.
 */
export class PendingQueue<Id> {
  readonly #ops: RingQueue<SendOp<Id>> = new RingQueue(64);
  #written = 0;
  #lastSerial = 0;
  #flushWaiters: FlushWaiter[] = [];

  get length(): number {
    return this.#ops.length;
  }

  get hasChunksInFlight(): boolean {
    for (let index = 0; index < this.#written; index++) if (this.#ops.at(index)?.chunked !== undefined) return true;
    return false;
  }

  push(op: SendOp<Id>): void {
    this.#lastSerial += 1;
    op.serial = this.#lastSerial;
    this.#ops.push(op);
  }

  /** The oldest entry. */
  peek(): SendOp<Id> | undefined {
    return this.#ops.peek();
  }

  /** Returns the oldest unwritten entry without removing it. */
  nextUnwritten(): SendOp<Id> | undefined {
    return this.#ops.at(this.#written);
  }

  /** The newest entry that is in flight. */
  lastWritten(): SendOp<Id> | undefined {
    return this.#written === 0 ? undefined : this.#ops.at(this.#written - 1);
  }

  /** Marks the entry returned by {@link nextUnwritten} as written. */
  markWritten(): void {
    this.#written += 1;
  }

  /** Marks every entry as unwritten, after a disconnect or when the broker requires a resend. */
  rewind(): void {
    this.#written = 0;
  }

  /**
   * Prepares entries for a new connection. A chunked message restarts at its first chunk: its earlier chunks may have expired
   * or be on another cluster, and Apache Pulsar never dispatches chunks without their first one to a Shared subscription.
   *
   * @param lastSequenceId messages up to it are stored. Deduplication drops only a last chunk, so only that is resent.
   */
  prepareResend(lastSequenceId: Int64): void {
    for (const op of this.takeAll()) {
      const { chunked } = op;
      if (chunked !== undefined) {
        if (op.resolves.length === 0) continue;
        if (op.sequenceId > lastSequenceId) {
          chunked.firstId = undefined;
          for (const chunk of chunked.leading) this.#ops.push(chunk);
        }
      }
      if (lastSequenceId < 0 && op.transaction !== undefined && op.writes > 0) op.mayBeInTransactionTwice = true;
      this.#ops.push(op);
    }
  }

  /**
   * Removes the oldest entry if it is written and matches the receipt. Receipts arrive in send order, so a lower
   * sequence id belongs to an abandoned entry, and a higher one means that a receipt was lost.
   */
  takeReceipted(sequenceId: Int64): ReceiptMatch<Id> {
    const op = this.#ops.peek();
    if (op === undefined || this.#written === 0) return STALE;
    if (sequenceId < op.sequenceId) return STALE;
    if (sequenceId > op.sequenceId) return AHEAD;
    this.#ops.shift();
    this.#written -= 1;
    return { kind: "settled", op };
  }

  /** Returns the oldest written entry with this sequence id. */
  findWritten(sequenceId: Int64): SendOp<Id> | undefined {
    for (let index = 0; index < this.#written; index++) {
      const op = this.#ops.at(index);
      if (op?.sequenceId === sequenceId) return op;
    }
    return undefined;
  }

  /** Like {@link findWritten}, but removes the entry. */
  takeWritten(sequenceId: Int64): SendOp<Id> | undefined {
    const op = this.findWritten(sequenceId);
    if (op === undefined) return undefined;
    this.#ops.remove(op);
    this.#written -= 1;
    return op;
  }

  /** Removes and returns the matching unwritten entries, oldest first. */
  takeUnwrittenIf(condition: (op: SendOp<Id>) => boolean): SendOp<Id>[] {
    const taken: SendOp<Id>[] = [];
    for (let index = this.#written; index < this.#ops.length; index++) {
      const op = this.#ops.at(index);
      if (op !== undefined && condition(op)) taken.push(op);
    }
    for (const op of taken) this.#ops.remove(op);
    return taken;
  }

  /** Removes and returns all matching entries, oldest first. */
  takeIf(condition: (op: SendOp<Id>) => boolean): SendOp<Id>[] {
    const taken: SendOp<Id>[] = [];
    let written = 0;
    for (let index = 0; index < this.#ops.length; index++) {
      const op = this.#ops.at(index);
      if (op === undefined || !condition(op)) continue;
      taken.push(op);
      if (index < this.#written) written += 1;
    }
    for (const op of taken) this.#ops.remove(op);
    this.#written -= written;
    return taken;
  }

  /** Removes and returns the oldest entry if it was submitted at or before this time. */
  takeExpired(startedAtMs: number): SendOp<Id> | undefined {
    const op = this.#ops.peek();
    if (op === undefined || op.startedAtMs > startedAtMs) return undefined;
    this.#ops.shift();
    if (this.#written > 0) this.#written -= 1;
    return op;
  }

  takeAll(): SendOp<Id>[] {
    this.#written = 0;
    return this.#ops.drain();
  }

  /** Calls back once all current entries have left the queue, or immediately if it is empty. */
  whenSettled(resolve: () => void): void {
    if (this.#ops.length === 0) resolve();
    else this.#flushWaiters.push({ serial: this.#lastSerial, resolve });
  }

  /** Runs the due {@link whenSettled} callbacks. Call after settling the promises of removed entries. */
  notifySettled(): void {
    if (this.#flushWaiters.length === 0) return;
    const oldest = this.#ops.peek()?.serial ?? this.#lastSerial + 1;
    const due = this.#flushWaiters.filter((waiter) => waiter.serial < oldest);
    if (due.length === 0) return;
    this.#flushWaiters = this.#flushWaiters.filter((waiter) => waiter.serial >= oldest);
    for (const waiter of due) waiter.resolve();
  }
}
