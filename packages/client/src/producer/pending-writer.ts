import type { MessageId } from "@pulsewire/protocol";
import type { Connection } from "../connection/connection.ts";
import type { PendingQueue } from "./pending-queue.ts";
import type { SendOp } from "./send-op.ts";

/** Writes the pending entries of one producer to its connection, oldest first, while that takes them. */
export class PendingWriter {
  readonly #pending: PendingQueue<MessageId>;
  #connection: Connection | undefined;
  /** The connection has enough to write for now. */
  #isPaused = false;
  #isBehindTransaction = false;
  #bytesWritten = 0;

  constructor(pending: PendingQueue<MessageId>) {
    this.#pending = pending;
  }

  /** There is a connection, with the producer attached: the next {@link write} begins with the oldest entry again. */
  attach(connection: Connection): void {
    this.#connection = connection;
    this.#isPaused = false;
    this.#pending.rewind();
  }

  /** The connection is gone, or the producer is not attached to it any more. */
  detach(): void {
    this.#connection = undefined;
    this.#pending.rewind();
  }

  /** Writes what is not written yet, as far as the connection takes it now; the rest follows by itself. */
  write(): void {
    const connection = this.#connection;
    if (connection === undefined || this.#isPaused) return;
    for (let op = this.#pending.nextUnwritten(); op !== undefined; op = this.#pending.nextUnwritten()) {
      // Apache Pulsar stores transactional entries through a slower queue. An entry that overtakes them corrupts its
      // deduplication state, and resends are then rejected forever or dropped as duplicates.
      this.#isBehindTransaction =
        op.transaction === undefined && this.#pending.lastWritten()?.transaction !== undefined;
      if (this.#isBehindTransaction) return;
      this.#pending.markWritten();
      op.writes += 1;
      this.#bytesWritten += op.frame.length;
      op.writtenUpTo = this.#bytesWritten;
      if (connection.write(op.frame)) continue;
      this.#isPaused = true;
      connection.onceDrained(() => {
        if (this.#connection !== connection) return;
        this.#isPaused = false;
        this.write();
      });
      return;
    }
  }

  /** Call when entries have left the queue. */
  onSettled(): void {
    if (this.#isBehindTransaction) this.write();
  }

  /** Whether what waits for the socket was all written after this entry. A receipt alone may be a forgery. */
  hasLeft(op: SendOp<MessageId>): boolean {
    return this.#connection !== undefined && this.#bytesWritten - op.writtenUpTo >= this.#connection.queuedBytes;
  }
}
