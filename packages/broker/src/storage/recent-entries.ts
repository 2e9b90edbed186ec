import type { Entry } from "./entry.ts";

const SLOTS = 256;
const MAX_BYTES = 1024 * 1024;

/** A ring buffer of the current ledger's newest entries and their decoded metadata, for tailing readers. */
export class RecentEntries {
  readonly #slots: (Entry | undefined)[] = Array.from({ length: SLOTS });
  #ledgerId = -1;
  #oldest = 0;
  #end = 0;
  #bytes = 0;

  get(ledgerId: number, entryId: number): Entry | undefined {
    if (ledgerId !== this.#ledgerId || entryId < this.#oldest || entryId >= this.#end) return undefined;
    return this.#slots[entryId % SLOTS];
  }

  /** Adds the next entry. An entry from another ledger clears the cache. */
  add(entry: Entry): void {
    const { ledgerId, entryId } = entry.position;
    if (ledgerId !== this.#ledgerId || entryId !== this.#end) {
      this.clear();
      this.#ledgerId = ledgerId;
      this.#oldest = entryId;
    }
    this.#bytes += entry.bytes.length;
    while (this.#oldest < entryId && (entryId - this.#oldest >= SLOTS || this.#bytes > MAX_BYTES)) this.#dropOldest();
    this.#slots[entryId % SLOTS] = entry;
    this.#end = entryId + 1;
  }

  /** Evicts a deleted ledger's entries. */
  forget(ledgerId: number): void {
    if (ledgerId === this.#ledgerId) this.clear();
  }

  clear(): void {
    this.#slots.fill(undefined);
    this.#ledgerId = -1;
    this.#oldest = 0;
    this.#end = 0;
    this.#bytes = 0;
  }

  #dropOldest(): void {
    const slot = this.#oldest % SLOTS;
    this.#bytes -= this.#slots[slot]?.bytes.length ?? 0;
    this.#slots[slot] = undefined;
    this.#oldest++;
  }
}
