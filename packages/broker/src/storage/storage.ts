import { isRecord } from "@pulsewire/protocol/internal";

export type JsonValue = null | boolean | number | string | readonly JsonValue[] | JsonObject;
export type JsonObject = { readonly [key: string]: JsonValue };

export function isJsonObject(value: JsonValue | undefined): value is JsonObject {
  return isRecord(value);
}

/**
 * Stores small documents by path (`/a/b/c`): tenants, policies, topics, ledger lists, cursors and schemas. Reads and
 * writes are synchronous and in memory. Await {@link MetadataStore.flush} for durability.
 */
export interface MetadataStore {
  get(path: string): JsonValue | undefined;
  put(path: string, value: JsonValue): void;
  delete(path: string): void;
  /** Paths below `prefix/`, at any depth, sorted. */
  list(prefix: string): string[];
  /**
   * Resolves once all earlier changes are durable, or immediately for in-memory storage. Rejects with BrokerError
   * STORAGE_IO if the write fails, in which case the storage retries automatically.
   */
  flush(): Promise<void>;
}

export interface NewEntry {
  readonly bytes: Buffer;
  readonly brokerEntryMetadata: Buffer | undefined;
}

/** Called once per append, in order within each ledger, with a BrokerError on failure. */
export type OnStored = (error?: Error) => void;

/** Append-only ledgers. Entry ids are contiguous and start at 0. */
export interface LedgerStore {
  /** Allocates a unique, increasing id that is not below `atLeast`. */
  newLedgerId(atLeast?: number): number;
  /**
   * Stores a ledger's next entry, copying it if it is a small view into a large buffer. Calls back synchronously
   * (memory) or once the entry is durable (file with fsync).
   */
  append(ledgerId: number, entryId: number, entry: NewEntry, onStored: OnStored): void;
  /**
   * Returns undefined if the entry was deleted or never stored.
   *
   * @throws BrokerError STORAGE_IO or STORAGE_CORRUPT if the entry cannot be read
   */
  read(ledgerId: number, entryId: number): NewEntry | undefined;
  /** Returns a ledger's entry count and size for recovery, or zeros for an unknown ledger. */
  extent(ledgerId: number): { readonly entries: number; readonly sizeBytes: number };
  deleteLedger(ledgerId: number): void;
}

/** Holds the state of one broker or embedded cluster. */
export interface Storage {
  readonly metadata: MetadataStore;
  readonly ledgers: LedgerStore;
  /** Total size of all entries. Appends fail at `maxBytes`, which may be Infinity. */
  readonly usedBytes: number;
  readonly maxBytes: number;
  /** While true, appends fail, but documents can be written and ledgers deleted. */
  readonly isDiskFull?: boolean;
  /** Called before an append would exceed the limit, and on a full disk, so that the broker can free space. */
  onPressure: (() => void) | undefined;
  /**
   * Simulates a crash: stops writing immediately and fails pending writes. {@link Storage.close} then only releases
   * files. In-memory storage does not implement it.
   */
  halt?(): void;
  /** Flushes all data and releases files. */
  close(): Promise<void>;
}
