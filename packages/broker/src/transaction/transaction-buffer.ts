import type { Position } from "../position/position.ts";

/** Id of a transaction: most bits name the coordinator, least bits count. */
export interface TxnId {
  readonly mostBits: number | bigint;
  readonly leastBits: number | bigint;
}

/** `(most,least)`, as Pulsar writes it; also good as a Map key. */
export function formatTxnId({ mostBits, leastBits }: TxnId): string {
  return `(${mostBits},${leastBits})`;
}

/** The first and last entry of a transaction in a topic. */
export interface TxnExtent {
  readonly txn: TxnId;
  readonly first: Position;
  last: Position;
}

/** What a stored topic knows of transactions: which are open, from where, and which were aborted. Does no I/O. */
export interface TransactionBuffer {
  /** Open transactions by {@link formatTxnId}, oldest first. */
  readonly open: ReadonlyMap<string, TxnExtent>;
  /** Aborted transactions that still have stored entries. */
  readonly aborted: ReadonlyMap<string, TxnExtent>;
  /** Number of ended transactions, for the topic's stats. */
  readonly endCounts: Record<"commit" | "abort", number>;
  /** An entry of a transaction was appended (also when a topic is loaded and its entries are read again). */
  onAppended(txn: TxnId, position: Position): void;
  /** A commit or abort marker was stored. */
  onEnded(txn: TxnId, action: "commit" | "abort"): void;
  /** True once the transaction is known here to have been aborted: its entries are not to be delivered. */
  isAborted(txn: TxnId): boolean;
  isOpen(txn: TxnId): boolean;
  /** First entry of the oldest open transaction: nothing from here on may be delivered. Undefined when none is open. */
  readonly firstOpenPosition: Position | undefined;
  /** Entries before this are gone: what concerned only them is forgotten. */
  onTrimmed(firstPosition: Position): void;
}

/** The acknowledgements that open transactions hold on one subscription. Does no I/O; the subscription applies the outcome. */
export interface PendingAcks {
  /**
   * Takes an individual acknowledgement into a transaction.
   * @param ackSet words of the batch indexes that stay unacknowledged, empty for a whole entry
   * @throws ServerFailure TransactionConflict when another open transaction has it
   */
  individual(txn: TxnId, position: Position, ackSet: readonly (number | bigint)[], batchSize: number): void;
  /** @throws ServerFailure TransactionConflict */
  cumulative(txn: TxnId, position: Position, ackSet: readonly (number | bigint)[]): void;
  /** True when open transactions have all of this entry acknowledged, so that it must not be delivered again meanwhile. */
  isPending(position: Position): boolean;
  /**
   * Words of the batch indexes that open transactions leave unacknowledged, to be combined by AND with the cursor's before the
   * entry is delivered; empty for all of the entry, undefined when none has any of it.
   */
  pendingAckSet(position: Position): readonly bigint[] | undefined;
  /** Removes the transaction and returns what it had, to be applied (commit) or delivered again (abort). */
  end(txn: TxnId): PendingAckSet | undefined;
}

export interface PendingAckSet {
  readonly individual: readonly { readonly position: Position; readonly ackSet: readonly (number | bigint)[] }[];
  readonly cumulative: { readonly position: Position; readonly ackSet: readonly (number | bigint)[] } | undefined;
}
