import type { Position } from "../position/position.ts";

/** `mostBits` identifies the coordinator and `leastBits` is a counter. */
export interface TxnId {
  readonly mostBits: number | bigint;
  readonly leastBits: number | bigint;
}

/** Returns `(most,least)`, Pulsar's format. Also usable as a Map key. */
export function formatTxnId({ mostBits, leastBits }: TxnId): string {
  return `(${mostBits},${leastBits})`;
}

/** The first and last entry of a transaction in a topic. */
export interface TxnExtent {
  readonly txn: TxnId;
  readonly first: Position;
  last: Position;
}

/** Tracks a persistent topic's open and aborted transactions. Performs no I/O. */
export interface TransactionBuffer {
  /** Open transactions by {@link formatTxnId}, oldest first. */
  readonly open: ReadonlyMap<string, TxnExtent>;
  /** Aborted transactions that still have stored entries. */
  readonly aborted: ReadonlyMap<string, TxnExtent>;
  /** Number of ended transactions, for the topic's stats. */
  readonly endCounts: Record<"commit" | "abort", number>;
  /** Called when a transactional entry is appended or replayed during recovery. */
  onAppended(txn: TxnId, position: Position): void;
  /** Called when a commit or abort marker is stored. */
  onEnded(txn: TxnId, action: "commit" | "abort"): void;
  /** An aborted transaction's entries must not be delivered. */
  isAborted(txn: TxnId): boolean;
  isOpen(txn: TxnId): boolean;
  /** The first entry of the oldest open transaction, if any. Delivery stops before it. */
  readonly firstOpenPosition: Position | undefined;
  /** Drops aborted transactions whose entries all precede `firstPosition`. */
  onTrimmed(firstPosition: Position): void;
}

/** A subscription's uncommitted acknowledgements. Performs no I/O: the subscription applies the outcome. */
export interface PendingAcks {
  /**
   * Adds an individual acknowledgement to a transaction.
   * @param ackSet the batch indexes that remain unacknowledged, or empty to acknowledge the whole entry
   * @throws ServerFailure TransactionConflict if the acknowledgement is already pending
   */
  individual(txn: TxnId, position: Position, ackSet: readonly (number | bigint)[], batchSize: number): void;
  /** @throws ServerFailure TransactionConflict */
  cumulative(txn: TxnId, position: Position, ackSet: readonly (number | bigint)[]): void;
  /** Whether open transactions have acknowledged the whole entry, which prevents its redelivery. */
  isPending(position: Position): boolean;
  /**
   * Returns the batch indexes that open transactions leave unacknowledged, to be ANDed with the cursor's before
   * delivery. Empty if the whole entry is pending, and undefined if none of it is.
   */
  pendingAckSet(position: Position): readonly bigint[] | undefined;
  /** Removes and returns a transaction's acknowledgements, to apply on commit or redeliver on abort. */
  end(txn: TxnId): PendingAckSet | undefined;
}

export interface PendingAckSet {
  readonly individual: readonly { readonly position: Position; readonly ackSet: readonly (number | bigint)[] }[];
  readonly cumulative: { readonly position: Position; readonly ackSet: readonly (number | bigint)[] } | undefined;
}
