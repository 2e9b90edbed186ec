import type { Int64, MessageId, SchemaInfo } from "@pulsewire/protocol";
import { queueMicrotask } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import type { UploadWindow } from "../connection/upload-window.ts";
import type { PulsarError } from "../errors.ts";
import type { TransactionWork } from "../transaction/transaction-work.ts";
import { RingQueue } from "../util/ring-queue.ts";
import type { SendReject, SendResolve } from "./outgoing-message.ts";
import { seal } from "./send-frame.ts";
import { oldestOf } from "./send-timer.ts";

/** Such a batch is worth a system call even if it compresses well. The broker stores it while the next one fills. */
const URGENT_BATCH_MESSAGES = 64;

/** The queue that last wrote to each connection. Its receipts usually arrive last, so it stands for the others. */
const lastWriters = new WeakMap<Connection, PendingQueue>();

/** State shared by the chunks of a message. */
export interface ChunkedMessage {
  /** Id of the first chunk, once it is stored. */
  firstId: MessageId | undefined;
  /** All chunks but the last. They are kept after their receipts, because a resend starts at the first chunk. */
  readonly leading: readonly SendOp[];
}

/** A pending entry: a message, batch or chunk. Its frame is resent after every reconnect until a receipt arrives. */
export interface SendOp {
  frame: Uint8Array;
  /** The schema that encoded the payload: a message's own, the producer's, or none. */
  readonly schema: SchemaInfo | "producer" | undefined;
  /** The version in the frame. */
  schemaVersion: Uint8Array | undefined;
  /** The first sequence id, which the receipt refers to. */
  readonly sequenceId: Int64;
  /** Last sequence id of the batch. */
  readonly highestSequenceId: Int64;
  /** Monotonic `send()` time of the oldest message. The send timeout starts here. */
  readonly startedAtMs: number;
  /** Size charged against the memory limit. */
  readonly memoryBytes: number;
  /** One per message, in batch order. Empty for all chunks but the last. */
  readonly resolves: readonly SendResolve[];
  readonly rejects: readonly SendReject[];
  /** True when the entry is a batch, so that its messages have a batch index. */
  readonly isBatch: boolean;
  /** Set if the entry is a chunk. */
  readonly chunked: ChunkedMessage | undefined;
  /** The frame's buffer. It can be pooled after the receipt if it was written only once and has left the socket. */
  readonly memory: Buffer | undefined;
  /** Number of times the frame was written. */
  writes: number;
  /** The producer's total bytes written, as of this entry's last write. */
  writtenUpTo: number;
  /** Position among the producer's entries. Assigned by the pending queue. */
  serial: number;
  /** Set when a duplicate receipt would not prove that an earlier write was stored. */
  needsPosition?: true;
  /**
   * Set when it is resent in a transaction without deduplication. The send fails, but only at its receipt: an earlier
   * failure would let the abort overtake the first copy.
   */
  mayBeInTransactionTwice?: true;
  /** Absent for non-transactional entries. */
  readonly transaction?: TransactionWork;
}

/** Called when the next entry's transaction allows no more writes. Must remove that transaction's unwritten entries. */
type OnRefused = (transaction: TransactionWork, error: PulsarError) => void;

/** Shared by a producer's partitions, because a retry can go to any of them. */
export interface SendHistory {
  /** The send timeout once a send has exceeded it, and 0 until then. */
  exceededTimeoutMs: number;
}

interface FlushWaiter {
  readonly serial: number;
  readonly resolve: () => void;
}

/**
 * Writes a producer's entries to the connection in order, and keeps them until their receipts arrive.
 *
 * A cursor marks the entries written to the current connection. {@link rewind} resets it, so that all entries are
 * resent in order, ahead of new ones.
 */
export class PendingQueue {
  /** Limits the bytes that are written and have no receipt yet. A larger entry is written alone. */
  windowBytes: number | undefined;
  history: SendHistory = { exceededTimeoutMs: 0 };
  readonly #ops: RingQueue<SendOp> = new RingQueue(64);
  #written = 0;
  #lastSerial = 0;
  readonly #flushWaiters: RingQueue<FlushWaiter> = new RingQueue();
  #connection: Connection | undefined;
  /** Set while waiting for the connection to drain, or for its upload window. */
  #isPaused = false;
  #isBehindTransaction = false;
  #bytesWritten = 0;
  #highestWritten: Int64 = -1;
  #cluster: string | undefined;
  /** The broker may know the ids up to this one from another producer with the same name, such as an earlier run. */
  #highestForeign: Int64 = -1;
  readonly #onRefused: OnRefused;
  readonly #prepare: (op: SendOp) => boolean;

  /** @param prepare runs before each write. If it returns false, the entry waits for the next {@link write}. */
  constructor(onRefused: OnRefused = () => {}, prepare: (op: SendOp) => boolean = () => true) {
    this.#prepare = prepare;
    this.#onRefused = onRefused;
  }

  get length(): number {
    return this.#ops.length;
  }

  /** Whether no receipt is outstanding, here or for the last write to the connection. */
  get isIdle(): boolean {
    return this.length === 0 && !(this.#connection && lastWriters.get(this.#connection)?.length);
  }

  /** The connection's window, if it applies to this producer. */
  get uploadWindow(): UploadWindow | undefined {
    return this.history.exceededTimeoutMs > 0 ? this.#connection?.uploadWindow : undefined;
  }

  get oldestMs(): number {
    return oldestOf(this.#ops);
  }

  get hasChunksInFlight(): boolean {
    for (let index = 0; index < this.#written; index++) if (this.#ops.at(index)?.chunked !== undefined) return true;
    return false;
  }

  push(op: SendOp): void {
    this.#lastSerial += 1;
    op.serial = this.#lastSerial;
    this.#ops.push(op);
  }

  /** The oldest entry. */
  peek(): SendOp | undefined {
    return this.#ops.peek();
  }

  /** The next {@link write} restarts at the oldest entry. */
  attach(connection: Connection): void {
    this.#connection = connection;
    this.#isPaused = false;
    this.rewind();
  }

  detach(): void {
    // Otherwise the connection would keep a closed producer in memory, and others would wait for its receipts.
    if (this.#connection && lastWriters.get(this.#connection) === this) lastWriters.delete(this.#connection);
    this.#connection = undefined;
    this.rewind();
  }

  /** Writes entries until the connection applies backpressure, and resumes when it drains. */
  write(): void {
    const connection = this.#connection;
    if (connection === undefined || this.#isPaused) return;
    const upload = this.uploadWindow;
    for (let op = this.#ops.at(this.#written); op !== undefined; op = this.#ops.at(this.#written)) {
      // Apache Pulsar stores transactional entries through a slower queue. An entry that overtakes them corrupts its
      // deduplication state, and resends are then rejected forever or dropped as duplicates.
      this.#isBehindTransaction =
        op.transaction === undefined && this.#ops.at(this.#written - 1)?.transaction !== undefined;
      if (this.#isBehindTransaction || (op.transaction !== undefined && this.#refuses(op.transaction))) return;
      if (this.#exceedsWindow(op) || !this.#prepare(op)) return;
      if (upload?.isFull) {
        upload.onceOpen(this.#pause());
        return;
      }
      if (op.chunked !== undefined) seal(op.frame);
      this.#written += 1;
      op.writes += 1;
      if (op.highestSequenceId > this.#highestWritten) this.#highestWritten = op.highestSequenceId;
      this.#bytesWritten += op.frame.length;
      op.writtenUpTo = this.#bytesWritten;
      lastWriters.set(connection, this);
      const hasRoom = connection.write(op.frame, op.resolves.length >= URGENT_BATCH_MESSAGES);
      upload?.onWritten(op.frame.length, this.history.exceededTimeoutMs);
      if (hasRoom) continue;
      connection.onceDrained(this.#pause());
      return;
    }
  }

  /** Returns the function that resumes writing. */
  #pause(): () => void {
    const connection = this.#connection;
    this.#isPaused = true;
    return () => {
      if (this.#connection !== connection) return;
      this.#isPaused = false;
      this.write();
    };
  }

  /** Makes all later entries of the producer wait for the upload window. */
  onTimeout(sendTimeoutMs: number): void {
    this.history.exceededTimeoutMs = sendTimeoutMs;
    this.uploadWindow?.onTimeout(sendTimeoutMs);
  }

  #exceedsWindow(next: SendOp): boolean {
    if (this.windowBytes === undefined || this.#written === 0) return false;
    const { writtenUpTo, frame } = this.#ops.peek() as SendOp;
    return this.#bytesWritten - writtenUpTo + frame.length + next.frame.length > this.windowBytes;
  }

  #refuses(transaction: TransactionWork): boolean {
    const error = transaction.writeError;
    if (error === undefined) return false;
    this.#isBehindTransaction = true;
    // Deferred, because rejecting messages unblocks others, which must not overtake those that the caller is sending.
    queueMicrotask(() => this.#onRefused(transaction, error));
    return true;
  }

  /** Writes the entries that were waiting for receipts. Call when entries have left the queue. */
  resume(): void {
    if (this.#isBehindTransaction || this.windowBytes !== undefined) this.write();
  }

  /** Whether the entry has left the socket's write buffer. A receipt is no proof, because it could be forged. */
  isFlushed(op: SendOp): boolean {
    return this.#connection !== undefined && this.#bytesWritten - op.writtenUpTo >= this.#connection.queuedBytes;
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
   * @param cluster identifies the connection's cluster
   */
  prepareResend(lastSequenceId: Int64, cluster: string): void {
    // Each cluster has its own last id, so in another one even an id that was written proves nothing.
    if (cluster !== this.#cluster || lastSequenceId > this.#highestWritten) this.#highestForeign = lastSequenceId;
    this.#cluster = cluster;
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

  /** Whether a duplicate receipt means that an earlier write of this entry was stored. */
  trustsDuplicate(op: SendOp): boolean {
    return op.writes > 1 && op.needsPosition !== true && op.sequenceId > this.#highestForeign;
  }

  /**
   * Removes the oldest entry if it is written and matches the receipt. Receipts arrive in send order, so a lower
   * sequence id ("stale") belongs to an abandoned entry, and a higher one ("ahead") means that a receipt was lost.
   */
  takeForReceipt(sequenceId: Int64): SendOp | "stale" | "ahead" {
    const op = this.#ops.peek();
    if (op === undefined || this.#written === 0) return "stale";
    if (sequenceId < op.sequenceId) return "stale";
    if (sequenceId > op.sequenceId) return "ahead";
    this.#ops.shift();
    this.#written -= 1;
    return op;
  }

  /** Returns the oldest written entry with this sequence id. */
  findWritten(sequenceId: Int64): SendOp | undefined {
    for (let index = 0; index < this.#written; index++) {
      const op = this.#ops.at(index);
      // A SEND_ERROR names a batch by its first or its last id, depending on where the broker refused it.
      if (op?.sequenceId === sequenceId || op?.highestSequenceId === sequenceId) return op;
    }
    return undefined;
  }

  /** Like {@link findWritten}, but removes the entry. */
  takeWritten(sequenceId: Int64): SendOp | undefined {
    const op = this.findWritten(sequenceId);
    if (op === undefined) return undefined;
    this.#ops.remove(op);
    this.#written -= 1;
    return op;
  }

  /** Removes and returns the matching unwritten entries, oldest first. */
  takeUnwrittenIf(condition: (op: SendOp) => boolean): SendOp[] {
    let index = 0;
    return this.#ops.takeIf((op) => index++ >= this.#written && condition(op));
  }

  /** Removes and returns all matching entries, oldest first. */
  takeIf(condition: (op: SendOp) => boolean): SendOp[] {
    const written = this.#written;
    for (let index = 0; index < written; index++) if (condition(this.#ops.at(index) as SendOp)) this.#written -= 1;
    return this.#ops.takeIf(condition);
  }

  takeAll(): SendOp[] {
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
    while ((this.#flushWaiters.peek()?.serial ?? oldest) < oldest) this.#flushWaiters.shift()?.resolve();
  }
}
