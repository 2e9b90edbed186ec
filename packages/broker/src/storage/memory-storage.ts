import { BrokerError } from "../errors.ts";
import { DocumentTree } from "./document-tree.ts";
import { MemoryLedger } from "./memory-ledger.ts";
import { ownedEntry, sizeOfEntry } from "./owned-bytes.ts";
import type { JsonValue, LedgerStore, MetadataStore, NewEntry, OnStored, Storage } from "./storage.ts";

// Estimated cost of an entry's index slots and its share of unused block space.
const ENTRY_OVERHEAD_BYTES = 256;

export class MemoryStorage implements Storage, LedgerStore {
  readonly metadata: MetadataStore = createMemoryMetadataStore();
  readonly maxBytes: number;
  onPressure: (() => void) | undefined;
  readonly #ledgers = new Map<number, MemoryLedger>();
  #lastLedgerId = 0;
  #usedBytes = 0;
  #isClosed = false;

  /** @param maxBytes maximum total size of entries, including overhead. Further publishes fail. */
  constructor(maxBytes: number = Number.POSITIVE_INFINITY) {
    this.maxBytes = maxBytes;
  }

  get ledgers(): LedgerStore {
    return this;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  newLedgerId(atLeast = 0): number {
    this.#lastLedgerId = Math.max(this.#lastLedgerId + 1, atLeast);
    this.#ledgers.set(this.#lastLedgerId, new MemoryLedger());
    return this.#lastLedgerId;
  }

  append(ledgerId: number, entryId: number, entry: NewEntry, onStored: OnStored): void {
    const size = sizeOfEntry(entry);
    const cost = size + ENTRY_OVERHEAD_BYTES;
    if (this.#usedBytes + cost > this.maxBytes) this.onPressure?.();
    const ledger = this.#ledgers.get(ledgerId);
    if (this.#isClosed) {
      onStored(new BrokerError("ALREADY_CLOSED", "The storage is closed"));
    } else if (ledger === undefined || ledger.entryCount !== entryId) {
      const expected = ledger === undefined ? "is unknown" : `expected entry ${ledger.entryCount}`;
      onStored(new BrokerError("STORAGE_IO", `Entry ${entryId} cannot be stored: ledger ${ledgerId} ${expected}`));
    } else if (this.#usedBytes + cost > this.maxBytes) {
      onStored(
        new BrokerError(
          "STORAGE_FULL",
          `An entry of ${size} bytes does not fit: ${this.#usedBytes} of the ${this.maxBytes} bytes of maxMemoryBytes are in use`,
        ),
      );
    } else {
      ledger.push(ownedEntry(entry));
      ledger.sizeBytes += size;
      this.#usedBytes += cost;
      onStored();
    }
  }

  read(ledgerId: number, entryId: number): NewEntry | undefined {
    return this.#ledgers.get(ledgerId)?.get(entryId);
  }

  extent(ledgerId: number): { readonly entries: number; readonly sizeBytes: number } {
    const ledger = this.#ledgers.get(ledgerId);
    return { entries: ledger?.entryCount ?? 0, sizeBytes: ledger?.sizeBytes ?? 0 };
  }

  deleteLedger(ledgerId: number): void {
    const ledger = this.#ledgers.get(ledgerId);
    if (ledger === undefined) return;
    this.#usedBytes -= ledger.sizeBytes + ledger.entryCount * ENTRY_OVERHEAD_BYTES;
    this.#ledgers.delete(ledgerId);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return Promise.resolve();
  }
}

function createMemoryMetadataStore(): MetadataStore {
  const documents = new DocumentTree();
  return {
    get: (path) => documents.get(path),
    put: (path: string, value: JsonValue) => documents.set(path, value),
    delete: (path) => {
      documents.delete(path);
    },
    list: (prefix) => documents.list(prefix),
    flush: () => Promise.resolve(),
  };
}
