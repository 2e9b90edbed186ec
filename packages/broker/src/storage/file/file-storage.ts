import path from "node:path";
import { clearTimeout, type Logger, reasonOf, setTimeout } from "@pulsewire/protocol/internal";
import { BrokerError } from "../../errors.ts";
import { sizeOfEntry } from "../owned-bytes.ts";
import type { JsonValue, LedgerStore, MetadataStore, NewEntry, OnStored, Storage } from "../storage.ts";
import type { CommitItem, EntryItem } from "./commit-batch.ts";
import { DiskReserve } from "./disk-reserve.ts";
import { ENTRY_OVERHEAD_BYTES, type FileLedger, toLocation } from "./file-ledger.ts";
import { type FolderLock, lockFolder } from "./folder-lock.ts";
import { LogCompactor } from "./log-compactor.ts";
import { type LogFiles, logFiles } from "./log-files.ts";
import type { LogIndex } from "./log-index.ts";
import { type RecoveredLog, recoverLog } from "./log-recovery.ts";
import { type CommitListener, LogWriter } from "./log-writer.ts";
import { makeFolder } from "./make-folder.ts";
import { RecordReader } from "./record-reader.ts";
import { SegmentAppender } from "./segment-appender.ts";

export interface FileStorageOptions {
  /** Created if necessary. Only one process can use it at a time. */
  readonly dataDir: string;
  /**
   * Waits for fsync before treating writes as stored. Without it, data survives a process crash, but a system crash can
   * lose data or corrupt the log so that it cannot be opened. Default: true.
   */
  readonly fsync?: boolean;
  /** Maximum total size of entries, excluding garbage. Default: no limit. */
  readonly maxBytes?: number;
  readonly logger: Logger;
  /** The size at which the log rolls over to a new file. Default: 64 MiB. Maximum: 1 GiB. */
  readonly segmentBytes?: number;
}

const DEFAULT_SEGMENT_BYTES = 64 * 1024 * 1024;
// Offsets are 32-bit, and recovery reads each segment into memory.
const MAX_SEGMENT_BYTES = 1024 * 1024 * 1024;
const SPACE_CHECK_DELAY_MS = 250;

/**
 * Opens a data directory and recovers its contents.
 *
 * @throws BrokerError STORAGE_IN_USE if it is locked, STORAGE_CORRUPT if it is corrupt or has an unsupported format, or
 * STORAGE_IO on an I/O error
 */
export async function openFileStorage(options: FileStorageOptions, files: LogFiles = logFiles): Promise<Storage> {
  const { dataDir: folder, logger } = options;
  let lock: FolderLock | undefined;
  try {
    const created = await makeFolder(path.resolve(folder));
    if (created !== undefined) await files.syncFolder(path.dirname(created));
    lock = await lockFolder(folder);
    return new FileStorage(options, files, lock, await recoverLog(folder, files, logger));
  } catch (error) {
    lock?.release();
    if (BrokerError.is(error)) throw error;
    const reason = reasonOf(error);
    throw new BrokerError("STORAGE_IO", `The data folder ${folder} cannot be opened: ${reason}`, { cause: error });
  }
}

class FileStorage implements Storage, LedgerStore, CommitListener {
  readonly metadata: MetadataStore;
  readonly maxBytes: number;
  onPressure: (() => void) | undefined;
  readonly #index: LogIndex;
  readonly #logger: Logger;
  readonly #lock: FolderLock;
  readonly #writer: LogWriter;
  readonly #reader: RecordReader;
  readonly #compactor: LogCompactor;
  readonly #reserve: DiskReserve;
  #spaceCheck: NodeJS.Timeout | undefined;
  #usedBytes = 0;
  /** Once set, no more writes are accepted. */
  #isClosing = false;
  #closing: Promise<void> | undefined;

  constructor(options: FileStorageOptions, files: LogFiles, lock: FolderLock, log: RecoveredLog) {
    const { dataDir: folder, logger } = options;
    const { index } = log;
    const { salt, firstSegment } = log.manifest;
    const segmentBytes = Math.min(options.segmentBytes ?? DEFAULT_SEGMENT_BYTES, MAX_SEGMENT_BYTES);
    const fsync = options.fsync ?? true;
    const reserve = new DiskReserve(folder, files, segmentBytes);
    reserve.fit(index.largestEntryBytes);
    this.#reserve = reserve;
    const appender = new SegmentAppender({ folder, files, segmentBytes, fsync, reserve }, log.end, firstSegment);
    this.maxBytes = options.maxBytes ?? Number.POSITIVE_INFINITY;
    this.#index = index;
    this.#logger = logger;
    this.#lock = lock;
    this.#reader = new RecordReader(folder, salt);
    const writer = new LogWriter(appender, this, log.lastCommit, salt);
    this.#writer = writer;
    this.metadata = this.#createMetadataStore();
    this.#compactor = new LogCompactor({
      folder,
      files,
      logger,
      index,
      writer,
      appender,
      reader: this.#reader,
      reserve,
      salt,
      minGarbageBytes: segmentBytes,
    });
    for (const ledger of index.ledgers) this.#usedBytes += ledger.usedBytes;
    this.#compactor.check();
  }

  get ledgers(): LedgerStore {
    return this;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  get isDiskFull(): boolean {
    return this.#reserve.isDiskFull;
  }

  newLedgerId(atLeast = 0): number {
    const ledgerId = Math.max(this.#index.lastLedgerId + 1, atLeast);
    this.#index.addLedger(ledgerId);
    if (!this.#isClosing) this.#writer.addLedger("ledger", ledgerId);
    return ledgerId;
  }

  append(ledgerId: number, entryId: number, entry: NewEntry, onStored: OnStored): void {
    const size = sizeOfEntry(entry) + ENTRY_OVERHEAD_BYTES;
    if (this.#usedBytes + size > this.maxBytes) this.onPressure?.();
    this.#scheduleSpaceCheck();
    const ledger = this.#index.ledger(ledgerId);
    const rejection = this.#rejection(ledger, ledgerId, entryId, size);
    if (ledger === undefined || rejection !== undefined) {
      rejectAppend(ledger, rejection ?? new BrokerError("STORAGE_IO", `Ledger ${ledgerId} is unknown`), onStored);
      return;
    }
    this.#reserve.fit(size);
    ledger.nextEntryId++;
    ledger.pending++;
    ledger.usedBytes += size;
    this.#usedBytes += size;
    this.#writer.addEntry(ledger, entryId, entry, onStored);
  }

  /** @throws BrokerError STORAGE_CORRUPT or STORAGE_IO if the entry cannot be read */
  read(ledgerId: number, entryId: number): NewEntry | undefined {
    const ledger = this.#index.ledger(ledgerId);
    const location = ledger?.locationOf(entryId);
    if (ledger === undefined || location === undefined) return undefined;
    return this.#reader.readEntry(location, ledger.recordBytesOf(entryId));
  }

  extent(ledgerId: number): { readonly entries: number; readonly sizeBytes: number } {
    const ledger = this.#index.ledger(ledgerId);
    return { entries: ledger?.storedEntries ?? 0, sizeBytes: ledger?.sizeBytes ?? 0 };
  }

  deleteLedger(ledgerId: number): void {
    const ledger = this.#index.deleteLedger(ledgerId);
    if (ledger === undefined) return;
    this.#usedBytes -= ledger.usedBytes;
    if (!this.#isClosing) this.#writer.addLedger("delete-ledger", ledgerId);
  }

  halt(): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    this.#compactor.halt();
    this.#writer.halt();
  }

  close(): Promise<void> {
    this.#isClosing = true;
    this.#closing ??= this.#close();
    return this.#closing;
  }

  onCommitted(items: readonly CommitItem[], segment: number, offset: number, batchBytes: number): void {
    this.#index.addBytes(segment, batchBytes);
    for (const item of items) {
      if (item.kind === "entry") this.#onEntryStored(item, toLocation(segment, offset + item.offset));
      else if (item.kind === "put") {
        this.#index.placeDocument(item.path, toLocation(segment, offset + item.offset), item.recordBytes);
      } else if (item.kind === "delete") this.#index.removeDocument(item.path);
    }
    this.#compactor.check();
  }

  onLost(items: readonly CommitItem[], error: Error): void {
    this.#logger.error("The log could not be written", { error });
    this.#scheduleSpaceCheck();
    const deletedLedgers: number[] = [];
    const paths = new Set<string>();
    const entries: EntryItem[] = [];
    for (const item of items) {
      if ("path" in item) paths.add(item.path);
      else if (item.kind === "delete-ledger") deletedLedgers.push(item.ledgerId);
      else if ("ledgerId" in item) this.#writer.addLedger(item.kind, item.ledgerId);
      else if (item.movedFrom === undefined) entries.push(item);
    }
    for (const name of paths) {
      const document = this.#index.documents.get(name);
      if (document === undefined) this.#writer.addDelete(name);
      else this.#writer.addPut(name, document);
    }
    // These follow the documents, so that a torn write cannot leave a list that names a deleted ledger.
    for (const ledgerId of deletedLedgers) this.#writer.addLedger("delete-ledger", ledgerId);
    for (const { ledger, recordBytes } of entries) {
      ledger.failure ??= error;
      ledger.usedBytes -= recordBytes;
      if (!ledger.isDeleted) this.#usedBytes -= recordBytes;
    }
    for (const { ledger, onStored } of entries) {
      ledger.pending--;
      if (onStored !== undefined) this.#notify(onStored, error);
      this.#notifyRejected(ledger);
    }
  }

  onHalted(items: readonly CommitItem[], error: Error): void {
    for (const item of items) {
      if (!("onStored" in item) || item.movedFrom !== undefined) continue;
      item.ledger.pending--;
      if (item.onStored !== undefined) this.#notify(item.onStored, error);
      this.#notifyRejected(item.ledger);
    }
  }

  /** Looks for space on a full disk. The delay limits the work that retrying producers cause. */
  #scheduleSpaceCheck(): void {
    if (!this.isDiskFull || this.#spaceCheck !== undefined) return;
    this.#spaceCheck = setTimeout(() => {
      this.#spaceCheck = undefined;
      if (this.#isClosing) return;
      try {
        this.onPressure?.();
      } catch (error) {
        this.#logger.error("Maintenance failed", { error });
      }
      this.#compactor.checkSpace();
    }, SPACE_CHECK_DELAY_MS);
    this.#spaceCheck.unref();
  }

  async #flush(): Promise<void> {
    try {
      await this.#writer.flush(false);
    } catch (error) {
      if (!this.isDiskFull || this.#isClosing) throw error;
      // The failed write released the reserve, and its documents are queued again.
      await this.#writer.flush(false);
    }
  }

  #onEntryStored({ ledger, entryId, recordBytes, movedFrom, onStored }: EntryItem, location: number): void {
    if (movedFrom !== undefined) {
      if (ledger.locationOf(entryId) === movedFrom && !ledger.isDeleted) {
        this.#index.placeEntry(ledger, entryId, location, recordBytes);
      }
      return;
    }
    if (!ledger.isDeleted) this.#index.placeEntry(ledger, entryId, location, recordBytes);
    ledger.pending--;
    if (onStored !== undefined) this.#notify(onStored, undefined);
    if (ledger.rejected.length > 0) this.#notifyRejected(ledger);
  }

  #notifyRejected(ledger: FileLedger): void {
    if (ledger.pending > 0) return;
    for (const { onStored, error } of ledger.rejected.splice(0)) this.#notify(onStored, error);
  }

  #notify(onStored: OnStored, error: Error | undefined): void {
    try {
      onStored(error);
    } catch (thrown) {
      this.#logger.error("Append callback failed", { error: thrown });
    }
  }

  #rejection(ledger: FileLedger | undefined, ledgerId: number, entryId: number, size: number): Error | undefined {
    if (this.#isClosing) return new BrokerError("ALREADY_CLOSED", "The storage is closed");
    if (ledger === undefined) return new BrokerError("STORAGE_IO", `Ledger ${ledgerId} is unknown`);
    if (ledger.failure !== undefined) return ledger.failure;
    const earlierRejection = ledger.rejected[0];
    if (earlierRejection !== undefined) return earlierRejection.error;
    if (ledger.nextEntryId !== entryId) {
      return new BrokerError("STORAGE_IO", `Ledger ${ledgerId} expected entry ${ledger.nextEntryId}, got ${entryId}`);
    }
    if (this.isDiskFull) {
      return new BrokerError("STORAGE_FULL", "The disk of dataDir is full: delete a topic or clear a backlog");
    }
    if (this.#usedBytes + size <= this.maxBytes) return undefined;
    return new BrokerError(
      "STORAGE_FULL",
      `An entry of ${size} bytes does not fit: ${this.#usedBytes} of the ${this.maxBytes} bytes of maxMemoryBytes are in use`,
    );
  }

  #createMetadataStore(): MetadataStore {
    const { documents } = this.#index;
    return {
      get: (name) => documents.get(name),
      put: (name: string, value: JsonValue) => {
        documents.set(name, value);
        if (!this.#isClosing) this.#writer.addPut(name, value);
      },
      delete: (name) => {
        if (documents.delete(name) && !this.#isClosing) this.#writer.addDelete(name);
      },
      list: (prefix) => documents.list(prefix),
      flush: () => this.#flush(),
    };
  }

  async #close(): Promise<void> {
    try {
      await this.#compactor.stop();
      await this.#writer.close();
    } finally {
      clearTimeout(this.#spaceCheck);
      this.#reader.close();
      this.#lock.release();
    }
  }
}

/** Callbacks must run in append order, so a rejection waits for earlier appends. */
function rejectAppend(ledger: FileLedger | undefined, error: Error, onStored: OnStored): void {
  if (ledger !== undefined && (ledger.pending > 0 || ledger.rejected.length > 0))
    ledger.rejected.push({ error, onStored });
  else onStored(error);
}
