import { BrokerError } from "../errors.ts";
import type { JsonValue, LedgerStore, MetadataStore, NewEntry, OnStored, Storage } from "../storage/storage.ts";

/**
 * The storage for one run of the broker. Once detached, it discards writes as if the process had been killed, so the
 * next run has exclusive access.
 */
export class DetachableStorage implements Storage, MetadataStore {
  readonly #storage: Storage;
  readonly ledgers: LedgerStore;
  #isDetached = false;

  constructor(storage: Storage) {
    this.#storage = storage;
    const { ledgers } = storage;
    this.ledgers = {
      newLedgerId: (atLeast) => ledgers.newLedgerId(atLeast),
      append: (ledgerId: number, entryId: number, entry: NewEntry, onStored: OnStored): void => {
        if (this.#isDetached) onStored(new BrokerError("ALREADY_CLOSED", "the broker was killed"));
        else ledgers.append(ledgerId, entryId, entry, onStored);
      },
      read: (ledgerId, entryId) => ledgers.read(ledgerId, entryId),
      extent: (ledgerId) => ledgers.extent(ledgerId),
      deleteLedger: (ledgerId) => {
        if (!this.#isDetached) ledgers.deleteLedger(ledgerId);
      },
    };
  }

  get metadata(): MetadataStore {
    return this;
  }

  get usedBytes(): number {
    return this.#storage.usedBytes;
  }

  get maxBytes(): number {
    return this.#storage.maxBytes;
  }

  get isDiskFull(): boolean {
    return this.#storage.isDiskFull ?? false;
  }

  get onPressure(): (() => void) | undefined {
    return this.#storage.onPressure;
  }

  set onPressure(listener: (() => void) | undefined) {
    if (!this.#isDetached) this.#storage.onPressure = listener;
  }

  get(path: string): JsonValue | undefined {
    return this.#storage.metadata.get(path);
  }

  put(path: string, value: JsonValue): void {
    if (!this.#isDetached) this.#storage.metadata.put(path, value);
  }

  delete(path: string): void {
    if (!this.#isDetached) this.#storage.metadata.delete(path);
  }

  list(prefix: string): string[] {
    return this.#storage.metadata.list(prefix);
  }

  async flush(): Promise<void> {
    if (!this.#isDetached) await this.#storage.metadata.flush();
  }

  /** Does not close the underlying storage. */
  async close(): Promise<void> {
    this.detach();
  }

  detach(): void {
    this.onPressure = undefined;
    this.#isDetached = true;
  }
}
