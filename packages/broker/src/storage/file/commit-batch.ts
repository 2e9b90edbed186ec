import type { JsonValue, NewEntry, OnStored } from "../storage.ts";
import type { FileLedger, Location } from "./file-ledger.ts";
import { ENTRY_HEADER_BYTES, NO_METADATA, RECORD_HEADER_BYTES, RecordKind, sealRecord } from "./record-format.ts";

/** A pending entry write: either a new entry (with `onStored`) or one moved by compaction (without). */
export interface EntryItem {
  readonly kind: "entry";
  readonly ledger: FileLedger;
  readonly entryId: number;
  readonly offset: number;
  readonly recordBytes: number;
  readonly onStored: OnStored | undefined;
  /** A moved entry's old location. The move is ignored if the entry is no longer there. */
  readonly movedFrom: Location | undefined;
}

/** A document that was written or deleted. */
export interface DocumentItem {
  readonly kind: "put" | "delete";
  readonly path: string;
  readonly offset: number;
  readonly recordBytes: number;
}

/** An allocated ledger id or a deleted ledger. */
export interface LedgerItem {
  readonly kind: "ledger" | "delete-ledger";
  readonly ledgerId: number;
}

export type CommitItem = EntryItem | DocumentItem | LedgerItem;

export interface CommitWaiter {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

const FIRST_BYTES = 64 * 1024;

/** Encodes the records for one write into a single buffer. */
export class CommitBatch {
  readonly commit: number;
  readonly #salt: number;
  readonly items: CommitItem[] = [];
  readonly waiters: CommitWaiter[] = [];
  /** Forces an fsync even if the `fsync` option is off. */
  mustSync = false;
  #buffer: Buffer;
  #length = 0;

  constructor(commit: number, salt: number, reusable: Buffer | undefined) {
    this.commit = commit;
    this.#salt = salt;
    this.#buffer = reusable ?? Buffer.allocUnsafeSlow(FIRST_BYTES);
  }

  get length(): number {
    return this.#length;
  }

  /** Can be reused once this batch is written. */
  get buffer(): Buffer {
    return this.#buffer;
  }

  addEntry(
    ledger: FileLedger,
    entryId: number,
    entry: NewEntry,
    onStored: OnStored | undefined,
    movedFrom?: Location,
  ): void {
    const metadata = entry.brokerEntryMetadata;
    const bodyBytes = ENTRY_HEADER_BYTES + (metadata?.length ?? 0) + entry.bytes.length;
    const offset = this.#length;
    const body = this.#reserve(bodyBytes);
    const buffer = this.#buffer;
    buffer.writeUIntBE(ledger.id, body, 6);
    buffer.writeUIntBE(entryId, body + 6, 6);
    buffer.writeUInt32BE(metadata === undefined ? NO_METADATA : metadata.length, body + 12);
    let at = body + ENTRY_HEADER_BYTES;
    if (metadata !== undefined) at += metadata.copy(buffer, at);
    entry.bytes.copy(buffer, at);
    this.#seal(bodyBytes, RecordKind.ENTRY);
    const recordBytes = this.#length - offset;
    this.items.push({ kind: "entry", ledger, entryId, offset, recordBytes, onStored, movedFrom });
  }

  addPut(path: string, value: JsonValue): void {
    const json = JSON.stringify(value);
    const pathBytes = Buffer.byteLength(path);
    const bodyBytes = 4 + pathBytes + Buffer.byteLength(json);
    const offset = this.#length;
    const body = this.#reserve(bodyBytes);
    this.#buffer.writeUInt32BE(pathBytes, body);
    this.#buffer.write(path, body + 4, "utf8");
    this.#buffer.write(json, body + 4 + pathBytes, "utf8");
    this.#seal(bodyBytes, RecordKind.PUT);
    this.items.push({ kind: "put", path, offset, recordBytes: this.#length - offset });
  }

  addDelete(path: string): void {
    const bodyBytes = Buffer.byteLength(path);
    const offset = this.#length;
    const body = this.#reserve(bodyBytes);
    this.#buffer.write(path, body, "utf8");
    this.#seal(bodyBytes, RecordKind.DELETE);
    this.items.push({ kind: "delete", path, offset, recordBytes: this.#length - offset });
  }

  addLedger(kind: LedgerItem["kind"], ledgerId: number): void {
    const body = this.#reserve(6);
    this.#buffer.writeUIntBE(ledgerId, body, 6);
    this.#seal(6, kind === "ledger" ? RecordKind.LEDGER : RecordKind.DELETE_LEDGER);
    this.items.push({ kind, ledgerId });
  }

  /** Seals the batch and returns its bytes, which are valid until the buffer is reused. */
  finish(kind: typeof RecordKind.COMMIT | typeof RecordKind.CLOSE): Buffer {
    this.#reserve(0);
    this.#seal(0, kind);
    return this.#buffer.subarray(0, this.#length);
  }

  /** Reserves space for a record and returns the offset of its body. May replace `#buffer`, so call it first. */
  #reserve(bodyBytes: number): number {
    const needed = this.#length + RECORD_HEADER_BYTES + bodyBytes;
    if (needed > this.#buffer.length) {
      const larger = Buffer.allocUnsafeSlow(Math.max(needed, this.#buffer.length * 2));
      this.#buffer.copy(larger, 0, 0, this.#length);
      this.#buffer = larger;
    }
    return this.#length + RECORD_HEADER_BYTES;
  }

  #seal(bodyBytes: number, kind: number): void {
    sealRecord(this.#buffer, this.#length, bodyBytes, this.commit, kind, this.#salt);
    this.#length += RECORD_HEADER_BYTES + bodyBytes;
  }
}
