import type { Position } from "../position/position.ts";
import type { OnStored } from "./storage.ts";

/** A ledger as reported by the admin API. */
export interface LedgerInfo {
  readonly ledgerId: number;
  readonly entries: number;
  readonly sizeBytes: number;
  /** Epoch milliseconds, or undefined while the ledger is open. */
  readonly closedAtMs: number | undefined;
}

/** A ledger and the state of its appends. */
export interface ChainLedger {
  readonly id: number;
  readonly createdAtMs: number;
  closedAtMs: number | undefined;
  /** Number of stored entries. Equals `appended` when no append is in flight. */
  confirmed: number;
  appended: number;
  /** Number of appends that have succeeded or failed. */
  settled: number;
  /** Set by the first failed append. All later appends fail too. */
  failure: { readonly fromEntryId: number; readonly error: Error } | undefined;
  /** Bytes of the confirmed entries. */
  sizeBytes: number;
  /** Number of confirmed entries in all earlier ledgers. */
  before: number;
  /** Shared by all of the ledger's appends, to avoid allocating a callback per entry. */
  onStored: OnStored;
}

/** A topic's ledgers in id order, with position arithmetic. Never empty. */
export class LedgerChain {
  #ledgers: ChainLedger[] = [];
  #sizeBytes = 0;

  get all(): readonly ChainLedger[] {
    return this.#ledgers;
  }

  /** The last ledger, which receives appends unless the topic is terminated. */
  get current(): ChainLedger {
    const last = this.#ledgers[this.#ledgers.length - 1];
    if (last === undefined) throw new Error("The ledger chain is empty");
    return last;
  }

  get entryCount(): number {
    const last = this.#ledgers[this.#ledgers.length - 1];
    return last === undefined ? 0 : last.before + last.confirmed;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  push(ledger: ChainLedger): void {
    ledger.before = this.entryCount;
    this.#sizeBytes += ledger.sizeBytes;
    this.#ledgers.push(ledger);
  }

  remove(shouldRemove: (ledger: ChainLedger) => boolean): void {
    this.#ledgers = this.#ledgers.filter((ledger) => {
      if (!shouldRemove(ledger)) return true;
      this.#sizeBytes -= ledger.sizeBytes;
      return false;
    });
    this.#recount(0);
  }

  /** Confirms a ledger's next pending entry. */
  confirm(ledger: ChainLedger, sizeBytes: number): void {
    ledger.confirmed++;
    ledger.sizeBytes += sizeBytes;
    this.#sizeBytes += sizeBytes;
    if (ledger !== this.current) this.#recount(this.#indexAtOrAfter(ledger.id));
  }

  find(ledgerId: number): ChainLedger | undefined {
    const current = this.current;
    if (current.id === ledgerId) return current;
    const ledger = this.#ledgers[this.#indexAtOrAfter(ledgerId)];
    return ledger?.id === ledgerId ? ledger : undefined;
  }

  /** Position of the first confirmed entry at or after `from`. */
  firstAtOrAfter(from: Position): Position | undefined {
    for (let i = this.#indexAtOrAfter(from.ledgerId); i < this.#ledgers.length; i++) {
      const ledger = this.#ledgers[i];
      if (ledger === undefined) break;
      const entryId = ledger.id === from.ledgerId ? Math.max(from.entryId, 0) : 0;
      if (entryId < ledger.confirmed) return { ledgerId: ledger.id, entryId };
    }
    return undefined;
  }

  /** Returns the position of the next entry, which may not exist yet. */
  next({ ledgerId, entryId }: Position): Position {
    for (let i = this.#indexAtOrAfter(ledgerId); i < this.#ledgers.length; i++) {
      const ledger = this.#ledgers[i];
      if (ledger === undefined) break;
      const candidate = ledger.id === ledgerId ? Math.max(entryId + 1, 0) : 0;
      if (candidate < ledger.appended || i === this.#ledgers.length - 1)
        return { ledgerId: ledger.id, entryId: candidate };
    }
    return { ledgerId: this.current.id, entryId: this.current.appended };
  }

  /** Returns the previous confirmed entry, or entry -1 of the same ledger if there is none. */
  previous(position: Position): Position {
    const at = this.#rank({ ledgerId: position.ledgerId, entryId: position.entryId - 1 });
    return (at > 0 ? this.entryAt(at - 1) : undefined) ?? { ledgerId: position.ledgerId, entryId: -1 };
  }

  /** Number of confirmed entries p with after < p <= upTo. */
  countBetween(after: Position, upTo: Position): number {
    return Math.max(this.#rank(upTo) - this.#rank(after), 0);
  }

  /** Returns the position of the confirmed entry at a zero-based index. */
  entryAt(index: number): Position | undefined {
    if (index < 0 || index >= this.entryCount) return undefined;
    let low = 0;
    let high = this.#ledgers.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      const ledger = this.#ledgers[middle];
      if (ledger !== undefined && ledger.before <= index) low = middle;
      else high = middle - 1;
    }
    // An empty ledger has the same `before` as its successor, so the search skips it.
    const ledger = this.#ledgers[low];
    return ledger && { ledgerId: ledger.id, entryId: index - ledger.before };
  }

  infos(): LedgerInfo[] {
    return this.#ledgers.map(toLedgerInfo);
  }

  /** Number of confirmed entries at or before a position. */
  #rank({ ledgerId, entryId }: Position): number {
    const ledger = this.#ledgers[this.#indexAtOrAfter(ledgerId)];
    if (ledger === undefined) return this.entryCount;
    if (ledger.id !== ledgerId) return ledger.before;
    return ledger.before + Math.min(Math.max(entryId + 1, 0), ledger.confirmed);
  }

  /** Returns the number of ledgers if all ids are smaller. */
  #indexAtOrAfter(ledgerId: number): number {
    let low = 0;
    let high = this.#ledgers.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const ledger = this.#ledgers[middle];
      if (ledger !== undefined && ledger.id < ledgerId) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #recount(from: number): void {
    let before = 0;
    for (let i = from; i < this.#ledgers.length; i++) {
      const ledger = this.#ledgers[i];
      if (ledger === undefined) break;
      if (i === from) before = i === 0 ? 0 : ledger.before;
      ledger.before = before;
      before += ledger.confirmed;
    }
  }
}

export function toLedgerInfo(ledger: ChainLedger): LedgerInfo {
  return {
    ledgerId: ledger.id,
    entries: ledger.confirmed,
    sizeBytes: ledger.sizeBytes,
    closedAtMs: ledger.closedAtMs,
  };
}
