import { crc32c, encodeMessageMetadata, type MessageMetadata } from "@pulsewire/protocol";

/** Encodes a SEND payload part: 0x0e01, CRC-32C, metadata size, metadata, payload. */
export function encodePayloadPart(metadata: MessageMetadata, payload: Uint8Array): Buffer {
  const encoded = encodeMessageMetadata(metadata);
  const bytes = Buffer.allocUnsafe(10 + encoded.length + payload.length);
  bytes.writeUInt16BE(0x0e01, 0);
  bytes.writeUInt32BE(encoded.length, 6);
  encoded.copy(bytes, 10);
  bytes.set(payload, 10 + encoded.length);
  bytes.writeUInt32BE(crc32c(bytes, 6, bytes.length), 2);
  return bytes;
}
