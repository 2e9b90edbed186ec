import type { Position } from "../../position/position.ts";

/** A map keyed by position that does not allocate a key per entry. */
export class PositionMap<V> {
  readonly #byLedger = new Map<number, Map<number, V>>();
  #size = 0;
  // Consecutive accesses usually hit the same ledger.
  #lastLedgerId = -1;
  #lastEntries: Map<number, V> | undefined;

  get size(): number {
    return this.#size;
  }

  get(ledgerId: number, entryId: number): V | undefined {
    return this.#size === 0 ? undefined : this.#entriesOf(ledgerId)?.get(entryId);
  }

  has(ledgerId: number, entryId: number): boolean {
    return this.get(ledgerId, entryId) !== undefined;
  }

  set(ledgerId: number, entryId: number, value: V): void {
    let entries = this.#entriesOf(ledgerId);
    if (entries === undefined) {
      entries = new Map();
      this.#byLedger.set(ledgerId, entries);
      this.#lastLedgerId = ledgerId;
      this.#lastEntries = entries;
    }
    const before = entries.size;
    entries.set(entryId, value);
    this.#size += entries.size - before;
  }

  /** Returns false if the entry was not present. */
  delete(ledgerId: number, entryId: number): boolean {
    const entries = this.#entriesOf(ledgerId);
    if (entries?.delete(entryId) !== true) return false;
    this.#size--;
    if (entries.size === 0) this.#dropLedger(ledgerId);
    return true;
  }

  /** Removes all entries at or before a position, calling `onDelete` before each removal. */
  deleteUpTo(upTo: Position, onDelete?: (value: V, ledgerId: number, entryId: number) => void): void {
    for (const [ledgerId, entries] of this.#byLedger) {
      if (ledgerId > upTo.ledgerId) continue;
      for (const [entryId, value] of entries) {
        if (ledgerId === upTo.ledgerId && entryId > upTo.entryId) continue;
        onDelete?.(value, ledgerId, entryId);
        entries.delete(entryId);
        this.#size--;
      }
      if (entries.size === 0) this.#dropLedger(ledgerId);
    }
  }

  forEach(visit: (value: V, ledgerId: number, entryId: number) => void): void {
    for (const [ledgerId, entries] of this.#byLedger) {
      for (const [entryId, value] of entries) visit(value, ledgerId, entryId);
    }
  }

  clear(): void {
    this.#byLedger.clear();
    this.#size = 0;
    this.#lastLedgerId = -1;
    this.#lastEntries = undefined;
  }

  #entriesOf(ledgerId: number): Map<number, V> | undefined {
    if (ledgerId === this.#lastLedgerId) return this.#lastEntries;
    const entries = this.#byLedger.get(ledgerId);
    if (entries !== undefined) {
      this.#lastLedgerId = ledgerId;
      this.#lastEntries = entries;
    }
    return entries;
  }

  #dropLedger(ledgerId: number): void {
    this.#byLedger.delete(ledgerId);
    if (ledgerId === this.#lastLedgerId) {
      this.#lastLedgerId = -1;
      this.#lastEntries = undefined;
    }
  }
}
