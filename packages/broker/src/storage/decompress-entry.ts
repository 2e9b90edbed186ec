import {
  compressionRegistry,
  compressionTypeFromWire,
  decompressPayload,
  type MessageMetadata,
} from "@pulsewire/protocol";

/** Matches the consumer's default. The maximum message size limits only the compressed payload. */
const MAX_DECOMPRESSED_BYTES = 256 * 1024 * 1024;

/** Decompresses the payload of a stored entry. Rejects if it is corrupt or too large. */
export async function decompressEntry(metadata: MessageMetadata, payload: Uint8Array): Promise<Uint8Array> {
  const codec = await compressionRegistry.load(compressionTypeFromWire(metadata.compression ?? 0));
  return decompressPayload(codec, payload, metadata.uncompressedSize ?? 0, MAX_DECOMPRESSED_BYTES);
}
