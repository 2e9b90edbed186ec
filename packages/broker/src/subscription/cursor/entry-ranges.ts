import type { Position } from "../../position/position.ts";
import { lastAtOrBefore, RangeList } from "./range-list.ts";

/** A set of entries stored as ranges per ledger. Compact because acknowledged entries are mostly contiguous. */
export class EntryRanges {
  readonly #byLedger = new Map<number, RangeList>();
  /** Ledgers that have ranges, ascending. */
  readonly #ledgerIds: number[] = [];
  #size = 0;
  #rangeCount = 0;

  /** Number of entries. */
  get size(): number {
    return this.#size;
  }

  get rangeCount(): number {
    return this.#rangeCount;
  }

  has(ledgerId: number, entryId: number): boolean {
    return this.rangeEnd(ledgerId, entryId) >= 0;
  }

  /** Returns the last entry id of the range that contains this entry, or -1. */
  rangeEnd(ledgerId: number, entryId: number): number {
    return this.#byLedger.get(ledgerId)?.endOf(entryId) ?? -1;
  }

  /** Returns false if the entry was already present. */
  add(ledgerId: number, entryId: number): boolean {
    const ranges = this.#rangesOf(ledgerId);
    const { count } = ranges;
    if (!ranges.add(entryId)) return false;
    this.#size++;
    this.#rangeCount += ranges.count - count;
    return true;
  }

  /** Appends a range when loading a cursor. It must follow the ledger's existing ranges. */
  addLast(ledgerId: number, start: number, end: number): void {
    const ranges = this.#rangesOf(ledgerId);
    const { count, size } = ranges;
    ranges.addLast(start, end);
    this.#rangeCount += ranges.count - count;
    this.#size += ranges.size - size;
    this.#dropIfEmpty(ledgerId, ranges);
  }

  /** Returns false if the entry was not present. */
  remove(ledgerId: number, entryId: number): boolean {
    const ranges = this.#byLedger.get(ledgerId);
    if (ranges === undefined) return false;
    const { count } = ranges;
    if (!ranges.remove(entryId)) return false;
    this.#size--;
    this.#rangeCount += ranges.count - count;
    this.#dropIfEmpty(ledgerId, ranges);
    return true;
  }

  /** Removes all entries at or before a position. */
  removeUpTo(upTo: Position): void {
    while (this.#ledgerIds.length > 0) {
      const ledgerId = this.#ledgerIds[0] as number;
      if (ledgerId > upTo.ledgerId) return;
      const ranges = this.#byLedger.get(ledgerId) as RangeList;
      const { count, size } = ranges;
      ranges.removeUpTo(ledgerId === upTo.ledgerId ? upTo.entryId : Number.POSITIVE_INFINITY);
      this.#rangeCount += ranges.count - count;
      this.#size += ranges.size - size;
      if (!this.#dropIfEmpty(ledgerId, ranges)) return;
    }
  }

  /** Returns the first entry at or after a position, if any. */
  firstFrom(ledgerId: number, entryId: number): Position | undefined {
    for (const candidate of this.#ledgerIds) {
      if (candidate < ledgerId) continue;
      const first = this.#byLedger.get(candidate)?.firstFrom(candidate === ledgerId ? entryId : 0);
      if (first !== undefined) return { ledgerId: candidate, entryId: first };
    }
    return undefined;
  }

  /** Visits the ranges in order. */
  forEachRange(visit: (ledgerId: number, start: number, end: number) => void): void {
    for (const ledgerId of this.#ledgerIds) {
      this.#byLedger.get(ledgerId)?.forEach((start, end) => {
        visit(ledgerId, start, end);
      });
    }
  }

  clear(): void {
    this.#byLedger.clear();
    this.#ledgerIds.length = 0;
    this.#size = 0;
    this.#rangeCount = 0;
  }

  #rangesOf(ledgerId: number): RangeList {
    const known = this.#byLedger.get(ledgerId);
    if (known !== undefined) return known;
    const ranges = new RangeList();
    this.#byLedger.set(ledgerId, ranges);
    this.#ledgerIds.splice(lastAtOrBefore(this.#ledgerIds, ledgerId) + 1, 0, ledgerId);
    return ranges;
  }

  #dropIfEmpty(ledgerId: number, ranges: RangeList): boolean {
    if (ranges.count > 0) return false;
    this.#byLedger.delete(ledgerId);
    const at = this.#ledgerIds.indexOf(ledgerId);
    if (at >= 0) this.#ledgerIds.splice(at, 1);
    return true;
  }
}
