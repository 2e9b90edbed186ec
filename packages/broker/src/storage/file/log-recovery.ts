import { randomInt } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import type { Logger } from "@pulsewire/protocol/internal";
import { BrokerError } from "../../errors.ts";
import type { JsonValue } from "../storage.ts";
import { toLocation } from "./file-ledger.ts";
import { type LogFiles, segmentFile, segmentNumber } from "./log-files.ts";
import { LogIndex } from "./log-index.ts";
import { type Manifest, readManifest, writeManifest } from "./manifest.ts";
import { RecordKind, SEGMENT_HEADER_BYTES, segmentHeaderProblem } from "./record-format.ts";
import type { AppenderStart } from "./segment-appender.ts";
import { scanSegment } from "./segment-scan.ts";

export interface RecoveredLog {
  readonly index: LogIndex;
  /** Undefined if there are no segments. */
  readonly end: AppenderStart | undefined;
  readonly manifest: Manifest;
  readonly lastCommit: number;
}

/**
 * Replays the log. Truncates a torn final write and logs a warning.
 *
 * @throws BrokerError STORAGE_CORRUPT with the file and offset of any other corruption
 */
export async function recoverLog(folder: string, files: LogFiles, logger: Logger): Promise<RecoveredLog> {
  const names = await readdir(folder);
  const found = names.flatMap((name) => segmentNumber(name) ?? []).sort((a, b) => a - b);
  let manifest = await readManifest(folder);
  if (manifest === undefined) {
    if (found.length > 0) throw new BrokerError("STORAGE_CORRUPT", `${folder} has log segments but no manifest`);
    manifest = { firstSegment: 1, salt: randomInt(2 ** 32) };
    await writeManifest(files, folder, manifest);
  }
  const segments = await keepLive(folder, files, found, manifest.firstSegment);
  const index = new LogIndex();
  let end: AppenderStart | undefined;
  let lastCommit = 0;
  for (const [i, segment] of segments.entries()) {
    const isLast = i === segments.length - 1;
    const file = segmentFile(folder, segment);
    const bytes = await readFile(file);
    const problem = segmentHeaderProblem(bytes, segment);
    if (problem !== undefined) {
      // Records are written only after the header is synced, so only an empty last segment can have a torn header.
      if (!isLast || bytes.length > SEGMENT_HEADER_BYTES || isOtherVersion(bytes)) {
        throw new BrokerError("STORAGE_CORRUPT", `${file} is invalid at offset 0: ${problem}`);
      }
      logger.warn("Removed an incomplete log segment left by a crash", { file });
      await files.remove(file);
      continue;
    }
    const result = scanSegment(bytes, manifest.salt, (kind, start, bodyStart, recordEnd) =>
      replay(index, { bytes, segment, file }, kind, start, bodyStart, recordEnd),
    );
    if (result.ending === "corrupt" || (result.ending === "torn" && !isLast)) {
      throw new BrokerError("STORAGE_CORRUPT", `${file} is corrupt at offset ${result.validEnd}`);
    }
    if (isLast) await truncateTail(file, result.validEnd, bytes.length, files, logger);
    index.addBytes(segment, result.validEnd);
    lastCommit = Math.max(lastCommit, result.lastCommit);
    end = { segment, size: result.validEnd };
  }
  checkLedgers(folder, index);
  return { index, end, manifest, lastCommit };
}

/** Removes segments left over from compaction and checks that the rest are contiguous. */
async function keepLive(folder: string, files: LogFiles, found: number[], firstSegment: number): Promise<number[]> {
  for (const segment of found) if (segment < firstSegment) await files.remove(segmentFile(folder, segment));
  const live = found.filter((segment) => segment >= firstSegment);
  const missing = live.findIndex((segment, i) => segment !== firstSegment + i);
  if (missing !== -1 || (live.length === 0 && firstSegment > 1)) {
    const file = segmentFile(folder, firstSegment + Math.max(missing, 0));
    throw new BrokerError("STORAGE_CORRUPT", `${file} is missing`);
  }
  return live;
}

function isOtherVersion(bytes: Buffer): boolean {
  return segmentHeaderProblem(bytes, 0)?.includes("format version") ?? false;
}

async function truncateTail(
  file: string,
  validEnd: number,
  size: number,
  files: LogFiles,
  logger: Logger,
): Promise<void> {
  if (validEnd < size) {
    logger.warn("Truncated an incomplete write left by a crash", {
      file,
      offset: validEnd,
      bytes: size - validEnd,
    });
  }
  const handle = await files.openExisting(file);
  try {
    if (validEnd < size) await files.truncate(handle, validEnd);
    // The previous run may not have used fsync, so sync its data before appending to it.
    await files.sync(handle);
  } finally {
    await handle.close();
  }
}

interface Source {
  readonly bytes: Buffer;
  readonly segment: number;
  readonly file: string;
}

function replay(
  index: LogIndex,
  { bytes, segment, file }: Source,
  kind: number,
  start: number,
  bodyStart: number,
  end: number,
): void {
  const location = toLocation(segment, start);
  switch (kind) {
    case RecordKind.ENTRY: {
      const ledger = index.addLedger(bytes.readUIntBE(bodyStart, 6));
      index.placeEntry(ledger, bytes.readUIntBE(bodyStart + 6, 6), location, end - start);
      return;
    }
    case RecordKind.PUT: {
      const pathEnd = bodyStart + 4 + bytes.readUInt32BE(bodyStart);
      const path = bytes.toString("utf8", bodyStart + 4, pathEnd);
      index.setDocument(path, parseDocument(bytes.toString("utf8", pathEnd, end), file, start));
      index.placeDocument(path, location, end - start);
      return;
    }
    case RecordKind.DELETE: {
      const path = bytes.toString("utf8", bodyStart, end);
      index.documents.delete(path);
      index.removeDocument(path);
      return;
    }
    case RecordKind.LEDGER:
      index.lastLedgerId = Math.max(index.lastLedgerId, bytes.readUIntBE(bodyStart, 6));
      return;
    case RecordKind.DELETE_LEDGER:
      index.deleteLedger(bytes.readUIntBE(bodyStart, 6));
      return;
    default:
      return;
  }
}

function parseDocument(text: string, file: string, offset: number): JsonValue {
  try {
    return JSON.parse(text) as JsonValue;
  } catch (cause) {
    throw new BrokerError("STORAGE_CORRUPT", `${file} has an invalid document at offset ${offset}`, { cause });
  }
}

function checkLedgers(folder: string, index: LogIndex): void {
  for (const ledger of index.ledgers) {
    if (ledger.firstGap !== undefined) {
      throw new BrokerError("STORAGE_CORRUPT", `${folder} is missing entry ${ledger.firstGap} of ledger ${ledger.id}`);
    }
    ledger.nextEntryId = ledger.storedEntries;
    ledger.usedBytes = 0;
    for (const bytes of ledger.recordBytesBySegment.values()) ledger.usedBytes += bytes;
  }
}
