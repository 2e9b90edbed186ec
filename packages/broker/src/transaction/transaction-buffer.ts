import { comparePositions, type Position } from "../position/position.ts";
import { formatTxnId, type TxnId } from "./txn-id.ts";

/** The first and last entry of a transaction in a topic. */
export interface TxnExtent {
  readonly txn: TxnId;
  readonly first: Position;
  last: Position;
}

/**
 * Tracks a persistent topic's open and aborted transactions. Performs no I/O.
 *
 * Holds one small record for each open transaction, and for each aborted one that still has stored entries.
 */
export class TransactionBuffer {
  /** Open transactions by {@link formatTxnId}, oldest first because entries arrive in topic order. */
  readonly open: Map<string, TxnExtent> = new Map();
  /** Aborted transactions that still have stored entries. */
  readonly aborted: Map<string, TxnExtent> = new Map();
  /** Number of ended transactions, for the topic's stats. */
  readonly endCounts = { commit: 0, abort: 0 };
  #firstOpenPosition: Position | undefined;

  /** The first entry of the oldest open transaction, if any. Delivery stops before it. */
  get firstOpenPosition(): Position | undefined {
    return this.#firstOpenPosition;
  }

  /** Called when a transactional entry is appended or replayed during recovery. */
  onAppended(txn: TxnId, position: Position): void {
    const key = formatTxnId(txn);
    // An entry after the abort marker must not reopen the transaction, which would block readers.
    const known = this.open.get(key) ?? this.aborted.get(key);
    if (known !== undefined) {
      known.last = position;
      return;
    }
    this.open.set(key, { txn, first: position, last: position });
    this.#firstOpenPosition ??= position;
  }

  /** Called when a commit or abort marker is stored. */
  onEnded(txn: TxnId, action: "commit" | "abort"): void {
    this.endCounts[action]++;
    const key = formatTxnId(txn);
    const extent = this.open.get(key);
    if (extent === undefined) return;
    this.open.delete(key);
    if (action === "abort") this.aborted.set(key, extent);
    if (this.#firstOpenPosition === extent.first) this.#firstOpenPosition = this.#oldest();
  }

  /** An aborted transaction's entries must not be delivered. */
  isAborted(txn: TxnId): boolean {
    return this.aborted.size > 0 && this.aborted.has(formatTxnId(txn));
  }

  isOpen(txn: TxnId): boolean {
    return this.open.has(formatTxnId(txn));
  }

  /** Drops aborted transactions whose entries all precede `firstPosition`. */
  onTrimmed(firstPosition: Position): void {
    for (const [key, { last }] of this.aborted) {
      if (comparePositions(last, firstPosition) < 0) this.aborted.delete(key);
    }
  }

  #oldest(): Position | undefined {
    for (const { first } of this.open.values()) return first;
    return undefined;
  }
}
