import { comparePositions, type Position } from "../position/position.ts";
import { formatTxnId, type TransactionBuffer, type TxnExtent, type TxnId } from "./transaction-buffer.ts";

/** Holds one small record for each open transaction, and for each aborted one that still has stored entries. */
export function createTransactionBuffer(): TransactionBuffer {
  return new OpenTransactions();
}

class OpenTransactions implements TransactionBuffer {
  // Entries arrive in topic order, so the map's first transaction is the oldest.
  readonly open = new Map<string, TxnExtent>();
  readonly aborted = new Map<string, TxnExtent>();
  readonly endCounts = { commit: 0, abort: 0 };
  #firstOpenPosition: Position | undefined;

  get firstOpenPosition(): Position | undefined {
    return this.#firstOpenPosition;
  }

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

  onEnded(txn: TxnId, action: "commit" | "abort"): void {
    this.endCounts[action]++;
    const key = formatTxnId(txn);
    const extent = this.open.get(key);
    if (extent === undefined) return;
    this.open.delete(key);
    if (action === "abort") this.aborted.set(key, extent);
    if (this.#firstOpenPosition === extent.first) this.#firstOpenPosition = this.#oldest();
  }

  isAborted(txn: TxnId): boolean {
    return this.aborted.size > 0 && this.aborted.has(formatTxnId(txn));
  }

  isOpen(txn: TxnId): boolean {
    return this.open.has(formatTxnId(txn));
  }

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
