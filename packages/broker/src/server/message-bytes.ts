import { type CommandMessage, encodeCommand } from "@pulsewire/protocol";
import type { Entry } from "../storage/entry.ts";
import { MinProtocolVersion } from "../versions.ts";
import type { WriteQueue } from "./write-queue.ts";

const MAGIC_BROKER_ENTRY_METADATA = 0x0e02;
/** Magic number and size. */
const BROKER_ENTRY_METADATA_HEAD_BYTES = 6;
/** Magic number and CRC-32C. */
const CHECKSUM_PART_BYTES = 6;

/** The optional parts of an entry that are sent to a client. */
export interface EntryVisibility {
  readonly checksum: boolean;
  readonly brokerEntryMetadata: boolean;
}

/** Broker entry metadata is sent only if both the client and the broker enable it. */
export function entryVisibility(
  protocolVersion: number,
  supportsBrokerEntryMetadata: boolean,
  isExposed: boolean,
): EntryVisibility {
  return {
    checksum: protocolVersion >= MinProtocolVersion.CHECKSUM,
    brokerEntryMetadata:
      protocolVersion >= MinProtocolVersion.BROKER_ENTRY_METADATA && supportsBrokerEntryMetadata && isExposed,
  };
}

export function hasChecksumPart(bytes: Buffer): boolean {
  return bytes.length >= CHECKSUM_PART_BYTES && bytes[0] === 0x0e && bytes[1] === 0x01;
}

/** Queues a stored entry as a MESSAGE frame. Returns the frame size. */
export function pushMessage(
  queue: WriteQueue,
  message: CommandMessage,
  entry: Buffer,
  brokerEntryMetadata: Buffer | undefined,
): number {
  const head = encodeCommand("MESSAGE", message);
  const extra = brokerEntryMetadata === undefined ? 0 : BROKER_ENTRY_METADATA_HEAD_BYTES + brokerEntryMetadata.length;
  const size = head.length + extra + entry.length;
  head.writeUInt32BE(size - 4, 0);
  queue.push(head);
  if (brokerEntryMetadata !== undefined) {
    const extraHead = Buffer.allocUnsafe(BROKER_ENTRY_METADATA_HEAD_BYTES);
    extraHead.writeUInt16BE(MAGIC_BROKER_ENTRY_METADATA, 0);
    extraHead.writeUInt32BE(brokerEntryMetadata.length, 2);
    queue.push(extraHead);
    queue.push(brokerEntryMetadata);
  }
  queue.push(entry);
  return size;
}

/** Strips the checksum for clients that do not support it. */
export function visibleEntryBytes(entry: Entry, visibility: EntryVisibility): Buffer {
  const { bytes } = entry;
  return visibility.checksum || !hasChecksumPart(bytes) ? bytes : bytes.subarray(CHECKSUM_PART_BYTES);
}

/** Returns a copy with either a checksum byte or the last byte flipped. */
export function corruptedBytes(bytes: Buffer, what: "payload" | "checksum"): Buffer {
  const copy = Buffer.from(bytes);
  const at = what === "checksum" && hasChecksumPart(copy) ? 2 : copy.length - 1;
  if (at >= 0) copy[at] = (copy[at] ?? 0) ^ 0xff;
  return copy;
}
