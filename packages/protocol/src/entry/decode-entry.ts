import { readPayloadPart, verifyChecksum } from "../frame/payload-part.ts";
import type { BrokerEntryMetadata, MessageMetadata } from "../gen/pulsar-api.js";
import { asBuffer } from "../internal/as-buffer.ts";
import { decodeBrokerEntryMetadata } from "../metadata/broker-entry-metadata.ts";
import { decodeMessageMetadata } from "../metadata/message-metadata-decoder.ts";

/** A wire entry: a single message, batch, chunk or marker. */
export interface Entry {
  readonly brokerEntryMetadata: BrokerEntryMetadata | undefined;
  /** The verified checksum, if the entry has one. */
  readonly checksum: number | undefined;
  readonly metadata: MessageMetadata;
  /** A view of the raw payload. `metadata` says whether it is encrypted or compressed. */
  readonly payload: Buffer;
}

/**
 * Decodes the payload part of a SEND or MESSAGE frame and verifies its checksum.
 *
 * @throws ProtocolError `CHECKSUM_MISMATCH`, `FRAME_TRUNCATED`, `INVALID_SIZE`, `INVALID_MAGIC`, `INVALID_PROTOBUF` or
 *   `MISSING_FIELD`.
 */
export function decodeEntry(buffer: Uint8Array, start = 0, end: number = buffer.length): Entry {
  const part = readPayloadPart(buffer, start, end);
  verifyChecksum(buffer, part);
  return {
    brokerEntryMetadata:
      part.brokerEntryMetadataStart < 0
        ? undefined
        : decodeBrokerEntryMetadata(buffer, part.brokerEntryMetadataStart, part.brokerEntryMetadataEnd),
    checksum: part.checksum,
    metadata: decodeMessageMetadata(buffer, part.metadataStart, part.metadataEnd),
    payload: asBuffer(buffer).subarray(part.metadataEnd, end),
  };
}
