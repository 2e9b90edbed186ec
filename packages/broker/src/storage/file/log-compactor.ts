import { readFile } from "node:fs/promises";
import type { Logger } from "@pulsewire/protocol/internal";
import { BrokerError } from "../../errors.ts";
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
  readonly salt: number;
  /** Compaction ignores less garbage than this. */
  readonly minGarbageBytes: number;
}

const GARBAGE_RATIO = 0.5;
// Moved records share the log with new ones, so this bounds how long a new write waits.
const STEP_BYTES = 1024 * 1024;

/**
 * Reclaims the oldest segment while the log has too much garbage: copies its live records to the end of the log, syncs,
 * updates the manifest and removes the file. Compacting oldest first ensures that deleted data never outlives its
 * tombstone. A crash at any step leaves the log's contents unchanged.
 */
export class LogCompactor {
  readonly #parts: CompactorParts;
  #running: Promise<void> | undefined;
  #isStopped = false;

  constructor(parts: CompactorParts) {
    this.#parts = parts;
  }

  /** Starts compaction if needed. Cheap otherwise. */
  check(): void {
    if (this.#running !== undefined || this.#isStopped || this.#next() === undefined) return;
    this.#running = this.#run();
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

  #next(): number | undefined {
    const { index, appender, minGarbageBytes } = this.#parts;
    const segment = index.oldestSegment;
    if (segment === undefined || segment >= appender.segment) return undefined;
    if (index.liveBytesOf(segment) === 0) return segment;
    const garbage = index.garbageBytes;
    return garbage > minGarbageBytes && garbage > index.totalBytes * GARBAGE_RATIO ? segment : undefined;
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    try {
      for (let segment = this.#next(); segment !== undefined && !this.#isStopped; segment = this.#next()) {
        await this.#moveLiveRecords(segment);
        if (this.#isStopped) break;
        await this.#dropSegment(segment);
      }
    } catch (error) {
      // An error is expected if the writer was halted during compaction.
      if (!this.#isStopped) this.#parts.logger.error("The log could not be compacted", { error });
      // Corruption is permanent, but I/O errors are retried after the next write.
      if (BrokerError.is(error) && error.code === "STORAGE_CORRUPT") this.#isStopped = true;
    }
    this.#running = undefined;
  }

  async #moveLiveRecords(segment: number): Promise<void> {
    const { index, writer, folder, salt } = this.#parts;
    if (index.liveBytesOf(segment) > 0) {
      const file = segmentFile(folder, segment);
      const bytes = await readFile(file);
      const starts: number[] = [];
      const { ending, validEnd } = scanSegment(bytes, salt, (kind, start) => {
        if (kind === RecordKind.ENTRY || kind === RecordKind.PUT) starts.push(start);
      });
      if (ending !== "clean") throw new BrokerError("STORAGE_CORRUPT", `${file} is corrupt at offset ${validEnd}`);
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
    reader.forgetSegment(segment);
    await files.remove(segmentFile(folder, segment));
  }
}
