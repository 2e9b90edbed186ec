import {
  type CommandMessage,
  type Int64,
  ProtocolError,
  type ProtocolErrorCode,
  ValidationError,
} from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import { ChecksumError, CryptoError, InvalidMessageError, type PulsarError } from "../../errors.ts";
import type { OpenedEntry } from "../../security/crypto/entry-decryption.ts";

export interface UnreadableEntry {
  readonly ledger: Int64;
  readonly entry: Int64;
  readonly error: PulsarError;
  /** The `validation_error` to acknowledge the entry with. Undefined if it stays unacknowledged. */
  readonly validationError: number | undefined;
  /** Permits to release. */
  readonly permits: number;
  readonly redeliveryCount: number;
  /** Unknown if the metadata is damaged. */
  readonly publishTime?: Int64 | undefined;
}

/** The errors that no setting or retry can fix. Only these make an entry a dead letter. */
const UNDECODABLE: Partial<Record<ProtocolErrorCode, number>> = {
  CHECKSUM_MISMATCH: ValidationError.ChecksumMismatch,
  FRAME_TRUNCATED: ValidationError.ChecksumMismatch,
  INVALID_SIZE: ValidationError.ChecksumMismatch,
  INVALID_MAGIC: ValidationError.ChecksumMismatch,
  INVALID_PROTOBUF: ValidationError.ChecksumMismatch,
  MISSING_FIELD: ValidationError.ChecksumMismatch,
  UNCOMPRESSED_SIZE: ValidationError.UncompressedSizeCorruption,
  DECOMPRESSION_FAILED: ValidationError.DecompressionError,
  UNSUPPORTED_COMPRESSION: ValidationError.DecompressionError,
  INVALID_CHUNK: ValidationError.UncompressedSizeCorruption,
  INVALID_BATCH: ValidationError.BatchDeSerializeError,
};

/** Describes an entry whose decoding threw. */
export function toUnreadable(message: CommandMessage, cause: unknown, permits: number, topic: string): UnreadableEntry {
  const { ledgerId: ledger, entryId: entry } = message.messageId;
  const text = `entry ${ledger}:${entry} cannot be read: ${reasonOf(cause)}`;
  const code = ProtocolError.isProtocolError(cause) ? cause.code : undefined;
  const validationError = code && UNDECODABLE[code];
  const ErrorClass = code === "CHECKSUM_MISMATCH" ? ChecksumError : InvalidMessageError;
  const error = new ErrorClass(text, { topic, cause });
  return { ledger, entry, error, validationError, permits, redeliveryCount: message.redeliveryCount ?? 0 };
}

/** The entry is acknowledged if the action is DISCARD, and otherwise left for a consumer that has the key. */
export function toUndecryptable(
  message: CommandMessage,
  { reason, isDiscarded }: Extract<OpenedEntry, { readonly kind: "refused" }>,
  permits: number,
  topic: string,
): UnreadableEntry {
  const { ledgerId: ledger, entryId: entry } = message.messageId;
  const error = new CryptoError(`entry ${ledger}:${entry} cannot be decrypted: ${reason}`, { topic });
  const validationError = isDiscarded ? ValidationError.DecryptionError : undefined;
  return { ledger, entry, error, validationError, permits, redeliveryCount: message.redeliveryCount ?? 0 };
}
