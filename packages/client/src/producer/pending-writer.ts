import type { MessageId } from "@pulsewire/protocol";
import type { Connection } from "../connection/connection.ts";
import type { PendingQueue } from "./pending-queue.ts";
import type { SendOp } from "./send-op.ts";

/** Writes a producer's pending entries in order, respecting the connection's backpressure. */
export class PendingWriter {
  readonly #pending: PendingQueue<MessageId>;
  #connection: Connection | undefined;
  /** Set while waiting for the connection to drain. */
  #isPaused = false;
  #isBehindTransaction = false;
  #bytesWritten = 0;

  constructor(pending: PendingQueue<MessageId>) {
    this.#pending = pending;
  }

  /** The next {@link write} restarts at the oldest entry. */
  attach(connection: Connection): void {
    this.#connection = connection;
    this.#isPaused = false;
    this.#pending.rewind();
  }

  detach(): void {
    this.#connection = undefined;
    this.#pending.rewind();
  }

  /** Writes entries until the connection applies backpressure, and resumes when it drains. */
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

  /** Whether the entry has left the socket's write buffer. A receipt is no proof, because it could be forged. */
  isFlushed(op: SendOp<MessageId>): boolean {
    return this.#connection !== undefined && this.#bytesWritten - op.writtenUpTo >= this.#connection.queuedBytes;
  }
}
