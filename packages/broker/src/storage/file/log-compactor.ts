import { readFile } from "node:fs/promises";
import type { Logger } from "@pulsewire/protocol/internal";
import { BrokerError } from "../../errors.ts";
import type { DiskReserve } from "./disk-reserve.ts";
import { toLocation } from "./file-ledger.ts";
import { type LogFiles, segmentFile } from "./log-files.ts";
import type { LogIndex } from "./log-index.ts";
import type { LogWriter } from "./log-writer.ts";
import { writeManifest } from "./manifest.ts";
import { RECORD_HEADER_BYTES, RecordKind, recordKind } from "./record-format.ts";
import { entryOfBody, type RecordReader } from "./record-reader.ts";
import type { SegmentAppender } from "./segment-appender.ts";
import { scanSegment } from "./segment-scan.ts";

export interface CompactorParts {
  readonly folder: string;
  readonly files: LogFiles;
  readonly logger: Logger;
  readonly index: LogIndex;
  readonly writer: LogWriter;
  readonly appender: SegmentAppender;
  readonly reader: RecordReader;
  readonly reserve: DiskReserve;
  readonly salt: number;
  /** Compaction ignores less garbage than this. */
  readonly minGarbageBytes: number;
}

type Task = () => Promise<void>;

const GARBAGE_RATIO = 0.5;
// Moved records share the log with new ones, so this bounds how long a new write waits.
const STEP_BYTES = 1024 * 1024;
// The LEDGER and COMMIT records that end a step.
const STEP_OVERHEAD_BYTES = 2 * RECORD_HEADER_BYTES + 6;

/**
 * Reclaims the oldest segment while the log has too much garbage: copies its live records to the end of the log, syncs,
 * updates the manifest and removes the file. Compacting oldest first ensures that deleted data never outlives its
 * tombstone. A crash at any step leaves the log's contents unchanged.
 *
 * A full disk has no room for a copy of a segment. The segments with the most garbage are then emptied from their end,
 * a step at a time, so that each step frees the space for the next.
 */
export class LogCompactor {
  readonly #parts: CompactorParts;
  #running: Promise<void> | undefined;
  #isStopped = false;
  /** Set by a full disk, and cleared once the disk has room and no segment is worth emptying. */
  #isShortOfSpace = false;
  #shouldRestoreReserve = false;
  /** Bytes of tombstones and step overhead moved to each segment. Moving them again would free nothing. */
  readonly #movedGarbage = new Map<number, number>();

  constructor(parts: CompactorParts) {
    this.#parts = parts;
  }

  /** Starts compaction if needed. Cheap otherwise. */
  check(): void {
    if (this.#running !== undefined) return;
    const task = this.#nextTask();
    if (task !== undefined) this.#running = this.#run(task);
  }

  /** Checks whether a full disk has room again, because other programs may have freed some. */
  checkSpace(): void {
    this.#shouldRestoreReserve = true;
    this.check();
  }

  /** Stops compaction without waiting for the current step. */
  halt(): void {
    this.#isStopped = true;
  }

  /** Stops compaction and waits for the current step. */
  async stop(): Promise<void> {
    this.halt();
    await this.#running;
  }

  #nextTask(): Task | undefined {
    if (this.#isStopped) return undefined;
    const { index, appender, reserve, minGarbageBytes } = this.#parts;
    const shouldRestore = this.#shouldRestoreReserve && reserve.isDiskFull;
    this.#shouldRestoreReserve = false;
    if (shouldRestore) return () => appender.restoreReserve();
    const wasteful = reserve.isDiskFull || this.#isShortOfSpace ? this.#segmentWithMostGarbage() : undefined;
    this.#isShortOfSpace = reserve.isDiskFull || wasteful !== undefined;
    if (wasteful !== undefined) return () => this.#emptySegment(wasteful);
    const oldest = index.oldestSegment;
    if (oldest === undefined || oldest >= appender.segment) return undefined;
    const hasMuchGarbage = index.garbageBytes > Math.max(minGarbageBytes, index.totalBytes * GARBAGE_RATIO);
    if (index.liveBytesOf(oldest) > 0 && (reserve.isDiskFull || !hasMuchGarbage)) return undefined;
    return async () => {
      await this.#moveLiveRecords(oldest);
      if (!this.#isStopped) await this.#dropSegment(oldest);
    };
  }

  #segmentWithMostGarbage(): number | undefined {
    const { index, reserve } = this.#parts;
    let found: number | undefined;
    let most = reserve.stepBytes / 2;
    for (const [segment, { totalBytes, liveBytes }] of index.segments) {
      const garbage = totalBytes - liveBytes - (this.#movedGarbage.get(segment) ?? 0);
      if (garbage <= most || (!reserve.isDiskFull && garbage < totalBytes * GARBAGE_RATIO)) continue;
      found = segment;
      most = garbage;
    }
    return found;
  }

  /** Never rejects. */
  async #run(first: Task): Promise<void> {
    try {
      for (let task: Task | undefined = first; task !== undefined; task = this.#nextTask()) await task();
    } catch (error) {
      // An error is expected if the writer was halted during compaction.
      if (!this.#isStopped) this.#parts.logger.error("The log could not be compacted", { error });
      // Corruption is permanent, but I/O errors are retried after the next write.
      if (BrokerError.is(error) && error.code === "STORAGE_CORRUPT") this.#isStopped = true;
    }
    this.#running = undefined;
  }

  async #readSegment(segment: number): Promise<{ readonly bytes: Buffer; readonly starts: number[] }> {
    const file = segmentFile(this.#parts.folder, segment);
    const bytes = await readFile(file);
    const starts: number[] = [];
    const { ending, validEnd } = scanSegment(bytes, this.#parts.salt, (_, start) => starts.push(start));
    if (ending !== "clean") throw new BrokerError("STORAGE_CORRUPT", `${file} is corrupt at offset ${validEnd}`);
    return { bytes, starts };
  }

  /** Leaves the header, because segment numbers must be contiguous. */
  async #emptySegment(segment: number): Promise<void> {
    const { index, writer, appender, reserve, files, folder } = this.#parts;
    if (segment === appender.segment) await appender.roll();
    // A write to this segment may not be in the index yet.
    await writer.flush(false);
    const { bytes, starts } = await this.#readSegment(segment);
    const handle = await files.openExisting(segmentFile(folder, segment));
    try {
      for (let size = bytes.length; starts.length > 0 && !this.#isStopped;) {
        const sizeBefore = size;
        let tombstoneBytes = 0;
        let liveBytes = 0;
        for (let start = starts.pop(); start !== undefined; start = starts.pop()) {
          liveBytes += this.#moveRecord(bytes, segment, start);
          if (this.#moveTombstone(bytes, start, size)) tombstoneBytes += size - start;
          size = start;
          if (liveBytes + tombstoneBytes >= reserve.stepBytes) break;
        }
        writer.addLedger("ledger", index.lastLedgerId);
        await writer.flush(true);
        if (this.#isStopped) return;
        const movedBefore = this.#movedGarbage.get(appender.segment) ?? 0;
        this.#movedGarbage.set(appender.segment, movedBefore + tombstoneBytes + STEP_OVERHEAD_BYTES);
        await files.truncate(handle, size);
        index.addBytes(segment, size - sizeBefore);
        await files.sync(handle);
      }
    } finally {
      await handle.close();
    }
    this.#shouldRestoreReserve = true;
  }

  /** Rewrites a tombstone that still applies, because the deleted data may be earlier in the log. */
  #moveTombstone(bytes: Buffer, start: number, end: number): boolean {
    const { index, writer } = this.#parts;
    const kind = recordKind(bytes, start);
    const bodyStart = start + RECORD_HEADER_BYTES;
    if (kind === RecordKind.DELETE_LEDGER) {
      writer.addLedger("delete-ledger", bytes.readUIntBE(bodyStart, 6));
      return true;
    }
    if (kind !== RecordKind.DELETE) return false;
    const path = bytes.toString("utf8", bodyStart, end);
    if (index.documents.get(path) !== undefined) return false;
    writer.addDelete(path);
    return true;
  }

  async #moveLiveRecords(segment: number): Promise<void> {
    const { index, writer } = this.#parts;
    if (index.liveBytesOf(segment) > 0) {
      const { bytes, starts } = await this.#readSegment(segment);
      let step = 0;
      for (const start of starts) {
        step += this.#moveRecord(bytes, segment, start);
        if (step < STEP_BYTES) continue;
        step = 0;
        await writer.flush(false);
        if (this.#isStopped) return;
      }
    }
    writer.addLedger("ledger", index.lastLedgerId);
    await writer.flush(true);
  }

  /** Rewrites a record if it is still live. Later changes follow it in the log, so they take precedence. */
  #moveRecord(bytes: Buffer, segment: number, start: number): number {
    const { index, writer } = this.#parts;
    const location = toLocation(segment, start);
    const bodyStart = start + RECORD_HEADER_BYTES;
    const end = bodyStart + bytes.readUInt32BE(start + 8);
    if (recordKind(bytes, start) === RecordKind.ENTRY) {
      const ledger = index.ledger(bytes.readUIntBE(bodyStart, 6));
      const entryId = bytes.readUIntBE(bodyStart + 6, 6);
      if (ledger?.locationOf(entryId) !== location) return 0;
      writer.addEntry(ledger, entryId, entryOfBody(bytes, bodyStart, end), undefined, location);
      return end - start;
    }
    if (recordKind(bytes, start) !== RecordKind.PUT) return 0;
    const path = bytes.toString("utf8", bodyStart + 4, bodyStart + 4 + bytes.readUInt32BE(bodyStart));
    if (!index.isDocumentAt(path, location)) return 0;
    // Write the current value. A newer record may already be queued, and the old value would overwrite it.
    const document = index.documents.get(path);
    if (document === undefined) return 0;
    writer.addPut(path, document);
    return end - start;
  }

  async #dropSegment(segment: number): Promise<void> {
    const { index, folder, files, reader, salt } = this.#parts;
    if (index.liveBytesOf(segment) !== 0) throw new Error(`Segment ${segment} still contains live records`);
    await writeManifest(files, folder, { firstSegment: segment + 1, salt });
    index.forgetSegment(segment);
    this.#movedGarbage.delete(segment);
    reader.forgetSegment(segment);
    await files.remove(segmentFile(folder, segment));
  }
}
