import {
  RECORD_HEADER_BYTES,
  RECORD_MAGIC,
  RecordKind,
  recordCommit,
  recordKind,
  SEGMENT_HEADER_BYTES,
  validRecordBytes,
} from "./record-format.ts";

/** Called for each valid record. */
export type OnRecord = (kind: number, start: number, bodyStart: number, end: number) => void;

export interface ScanResult {
  /** The end of the last valid record before any corruption. */
  readonly validEnd: number;
  /** What follows `validEnd`: nothing, a write interrupted by a crash, or committed data that is now corrupt. */
  readonly ending: "clean" | "torn" | "corrupt";
  readonly lastCommit: number;
}

const SECTOR_BYTES = 512;

/** Scans a segment's records. The caller must validate the header first. */
export function scanSegment(bytes: Buffer, salt: number, onRecord: OnRecord): ScanResult {
  let start = SEGMENT_HEADER_BYTES;
  let lastCommit = 0;
  let isCommitted = true;
  while (start < bytes.length) {
    const total = validRecordBytes(bytes, start, bytes.length, salt);
    if (total === 0) break;
    const kind = recordKind(bytes, start);
    lastCommit = recordCommit(bytes, start);
    isCommitted = kind === RecordKind.COMMIT || kind === RecordKind.CLOSE;
    onRecord(kind, start, start + RECORD_HEADER_BYTES, start + total);
    start += total;
  }
  if (start === bytes.length) return { validEnd: start, ending: "clean", lastCommit };
  return {
    validEnd: start,
    ending: classifyCorruption(bytes, salt, start, isCommitted ? undefined : lastCommit),
    lastCommit,
  };
}

/**
 * Commits are written sequentially, so invalid bytes are a torn write only if no later commit follows them. Records of
 * the same commit may follow if the disk wrote sectors out of order, in which case the unwritten sectors read as zeros.
 */
function classifyCorruption(
  bytes: Buffer,
  salt: number,
  corruptAt: number,
  openCommit: number | undefined,
): "torn" | "corrupt" {
  let commit = openCommit;
  let at = bytes.indexOf(RECORD_MAGIC, corruptAt + 1);
  let gapStart = corruptAt;
  while (at !== -1) {
    const total = validRecordBytes(bytes, at, bytes.length, salt);
    if (total === 0) {
      at = bytes.indexOf(RECORD_MAGIC, at + 1);
      continue;
    }
    commit ??= recordCommit(bytes, at);
    if (recordCommit(bytes, at) !== commit) return "corrupt";
    if (at > gapStart && !hasUnwrittenSector(bytes, gapStart, at)) return "corrupt";
    gapStart = at + total;
    at = bytes.indexOf(RECORD_MAGIC, gapStart);
  }
  return "torn";
}

/** Whether any sector that ends within the gap is all zeros, ignoring bytes before the gap. */
function hasUnwrittenSector(bytes: Buffer, from: number, to: number): boolean {
  for (let sector = from - (from % SECTOR_BYTES); sector + SECTOR_BYTES <= to; sector += SECTOR_BYTES) {
    let i = Math.max(sector, from);
    while (i < sector + SECTOR_BYTES && bytes[i] === 0) i++;
    if (i === sector + SECTOR_BYTES) return true;
  }
  return false;
}
