import type { Int64 } from "@pulsewire/protocol";
import type { TxnIdBits } from "../transaction/transaction-id.ts";

/** Settles the promise of one `send()`. Calling it again is harmless: the first call wins. */
export type SendResolve<Id> = (id: Id) => void;
export type SendReject = (error: unknown) => void;

/** State shared by the chunks of a message. */
export interface ChunkedMessage<Id> {
  /** Id of the first chunk, once it is stored. */
  firstId: Id | undefined;
  /** All chunks but the last. They are kept after their receipts, because a resend starts at the first chunk. */
  leading: readonly SendOp<Id>[];
}

/**
 * A pending entry: a message, batch or chunk. Its immutable frame is resent after every reconnect until a receipt
 * arrives. `Id` is the message id type.
 */
export interface SendOp<Id> {
  readonly frame: Uint8Array;
  /** The first sequence id, which the receipt refers to. */
  readonly sequenceId: Int64;
  /** Last sequence id of the batch. */
  readonly highestSequenceId: Int64;
  /** Monotonic `send()` time of the oldest message. The send timeout starts here. */
  readonly startedAtMs: number;
  /** Size charged against the memory limit. */
  readonly memoryBytes: number;
  /** One per message, in batch order. Empty for all chunks but the last. */
  readonly resolves: readonly SendResolve<Id>[];
  readonly rejects: readonly SendReject[];
  /** True when the entry is a batch, so that its messages have a batch index. */
  readonly isBatch: boolean;
  /** Set if the entry is a chunk. */
  readonly chunked: ChunkedMessage<Id> | undefined;
  /** The frame's buffer. It can be pooled after the receipt if it was written only once and has left the socket. */
  readonly memory: Buffer | undefined;
  /** Number of times the frame was written. */
  writes: number;
  /** The producer's total bytes written, as of this entry's last write. */
  writtenUpTo: number;
  /** Position among the producer's entries. Assigned by the pending queue. */
  serial: number;
  /** Set when the broker has rejected a write, so a resend is not a duplicate. */
  wasRejected?: true;
  /**
   * Set when it is resent in a transaction without deduplication. The send fails, but only at its receipt: an earlier
   * failure would let the abort overtake the first copy.
   */
  mayBeInTransactionTwice?: true;
  /** Absent for non-transactional entries. */
  readonly transaction?: TxnIdBits;
}
