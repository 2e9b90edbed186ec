import { crc32c } from "@pulsewire/protocol";

/**
 * A segment is a header followed by records. Numbers are big-endian.
 *
 * | offset | size | segment header            |   | offset | size | record                              |
 * | ------ | ---- | ------------------------- | - | ------ | ---- | ----------------------------------- |
 * | 0      | 8    | "PULSEWLG"                |   | 0      | 4    | "PWRC"                              |
 * | 8      | 4    | format version            |   | 4      | 4    | salted CRC-32C of the rest          |
 * | 12     | 4    | segment number            |   | 8      | 4    | body size                           |
 * | 16     | 4    | CRC-32C of bytes 0-15     |   | 12     | 6    | commit number                       |
 * |        |      |                           |   | 18     | 1    | kind                                |
 * |        |      |                           |   | 19     | 1    | 0                                   |
 * |        |      |                           |   | 20     |      | body                                |
 *
 * The records of one write share an increasing commit number and end with a COMMIT record, which lets recovery
 * distinguish a torn write from corruption. Each storage has a random salt in its manifest, so message payloads cannot
 * be mistaken for its records.
 */
export const FORMAT_VERSION = 1;
export const SEGMENT_HEADER_BYTES = 20;
export const RECORD_HEADER_BYTES = 20;
/** ENTRY body: ledger id (6), entry id (6), broker entry metadata size or NO_METADATA (4), metadata, entry. */
export const ENTRY_HEADER_BYTES = 16;
export const NO_METADATA = 0xffffffff;

export const RecordKind = {
  ENTRY: 1,
  /** Body: path size (4), path, JSON document. */
  PUT: 2,
  /** Body: path. */
  DELETE: 3,
  /** Body: allocated ledger id (6). */
  LEDGER: 4,
  /** Body: deleted ledger id (6). */
  DELETE_LEDGER: 5,
  COMMIT: 6,
  /** Marks a clean shutdown. Forms its own commit. */
  CLOSE: 7,
} as const;

const SEGMENT_MAGIC = Buffer.from("PULSEWLG", "latin1");
export const RECORD_MAGIC: Buffer = Buffer.from("PWRC", "latin1");
const RECORD_MAGIC_WORD = RECORD_MAGIC.readUInt32BE(0);
const MAX_KIND = RecordKind.CLOSE;

export function encodeSegmentHeader(segment: number): Buffer {
  const header = Buffer.alloc(SEGMENT_HEADER_BYTES);
  SEGMENT_MAGIC.copy(header);
  header.writeUInt32BE(FORMAT_VERSION, 8);
  header.writeUInt32BE(segment, 12);
  header.writeUInt32BE(crc32c(header, 0, 16), 16);
  return header;
}

/** Returns the reason why a segment header is invalid, or undefined if it is valid. */
export function segmentHeaderProblem(bytes: Buffer, segment: number): string | undefined {
  if (bytes.length < SEGMENT_HEADER_BYTES) return "its header is truncated";
  if (SEGMENT_MAGIC.compare(bytes, 0, 8) !== 0) return "it is not a broker log";
  const version = bytes.readUInt32BE(8);
  if (version !== FORMAT_VERSION)
    return `its format version is ${version}, but this release supports ${FORMAT_VERSION}`;
  if (bytes.readUInt32BE(16) !== crc32c(bytes, 0, 16)) return "header checksum mismatch";
  if (bytes.readUInt32BE(12) !== segment) return `its header identifies it as segment ${bytes.readUInt32BE(12)}`;
  return undefined;
}

/** Writes the header of a record whose body is already in the buffer. */
export function sealRecord(
  buffer: Buffer,
  start: number,
  bodyBytes: number,
  commit: number,
  kind: number,
  salt: number,
): void {
  const end = start + RECORD_HEADER_BYTES + bodyBytes;
  buffer.writeUInt32BE(RECORD_MAGIC_WORD, start);
  buffer.writeUInt32BE(bodyBytes, start + 8);
  buffer.writeUIntBE(commit, start + 12, 6);
  buffer[start + 18] = kind;
  buffer[start + 19] = 0;
  buffer.writeUInt32BE(crc32c(buffer, start + 8, end, salt), start + 4);
}

/** Returns the size of the record at `start`, or 0 if it is incomplete or corrupt. */
export function validRecordBytes(buffer: Buffer, start: number, end: number, salt: number): number {
  if (start + RECORD_HEADER_BYTES > end || buffer.readUInt32BE(start) !== RECORD_MAGIC_WORD) return 0;
  const total = RECORD_HEADER_BYTES + buffer.readUInt32BE(start + 8);
  if (start + total > end) return 0;
  const kind = buffer[start + 18] ?? 0;
  if (kind < 1 || kind > MAX_KIND) return 0;
  return buffer.readUInt32BE(start + 4) === crc32c(buffer, start + 8, start + total, salt) ? total : 0;
}

export function recordCommit(buffer: Buffer, start: number): number {
  return buffer.readUIntBE(start + 12, 6);
}

export function recordKind(buffer: Buffer, start: number): number {
  return buffer[start + 18] ?? 0;
}
