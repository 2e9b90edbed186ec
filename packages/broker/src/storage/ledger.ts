import type { MessageMetadata } from "@pulsewire/protocol";
import type { Position } from "../position/position.ts";
import type { Entry } from "./entry.ts";
import type { NewEntry } from "./storage.ts";

/** A ledger as reported by the admin API. */
export interface LedgerInfo {
  readonly ledgerId: number;
  readonly entries: number;
  readonly sizeBytes: number;
  /** Epoch milliseconds, or undefined while the ledger is open. */
  readonly closedAtMs: number | undefined;
}

/** Reads entries in order, from a topic's ledgers or its compacted view. */
export interface EntryReader {
  /**
   * Returns the first confirmed entry at or after `from`, if any.
   *
   * @throws BrokerError STORAGE_IO or STORAGE_CORRUPT if the entry cannot be read
   */
  readFrom(from: Position): Entry | undefined;
}

/**
 * A topic's sequence of ledgers. As in Pulsar, opening it starts a new ledger and drops an empty last one. An entry
 * becomes readable once it and all earlier entries are stored.
 */
export interface ManagedLedger extends EntryReader {
  readonly name: string;
  readonly ledgers: readonly LedgerInfo[];
  readonly sizeBytes: number;
  /** Number of readable entries. */
  readonly entryCount: number;
  /** The last confirmed entry, or entry -1 of the current ledger if there is none. */
  readonly lastConfirmed: Position;
  readonly isTerminated: boolean;
  /**
   * Appends an entry and returns its position. `onStored` runs in append order, possibly synchronously, after
   * `lastConfirmed` has advanced. After a failure, later appends fail until the ledger rolls over automatically.
   */
  append(
    entry: NewEntry,
    metadata: MessageMetadata,
    onStored: (error: Error | undefined, position: Position) => void,
  ): Position;
  read(position: Position): Entry | undefined;
  /** Returns the first readable position, or the next append's position if there are no entries. */
  firstPosition(): Position;
  /**
   * Returns the position of the next entry, which may not exist yet. Crosses ledger boundaries and skips trimmed
   * ledgers.
   */
  next(position: Position): Position;
  /** Returns the previous entry, or entry -1 of the same ledger if there is none. */
  previous(position: Position): Position;
  /** Number of entries p with after < p <= upTo. */
  countBetween(after: Position, upTo: Position): number;
  /** Finds the first matching entry by binary search. The predicate must be monotonic. */
  findFirst(predicate: (entry: Entry) => boolean): Position | undefined;
  /** Closes the current ledger and starts a new one. */
  roll(): void;
  /**
   * Deletes closed ledgers, oldest first, while they end at or before `upTo` and `mayDelete` returns true. First rolls
   * over the current ledger if it is full, or if it is fully consumed and storage is low. Returns the number of bytes
   * freed.
   */
  trim(upTo: Position, mayDelete: (ledger: LedgerInfo) => boolean): number;
  /** Rejects further appends and returns the last position. */
  terminate(): Position;
  /** Deletes the ledgers and their metadata. */
  delete(): void;
  /** Rejects further appends. Resolves once pending ones are stored. */
  close(): Promise<void>;
}
