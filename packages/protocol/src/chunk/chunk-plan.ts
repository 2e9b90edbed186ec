import { ProtocolError } from "../errors.ts";
import { type Int64, toBigInt } from "../int64/int64.ts";

/** The byte range `[start, end)` of one chunk in a payload. */
export interface ChunkBounds {
  readonly chunkId: number;
  readonly start: number;
  readonly end: number;
}

/**
 * Splits a payload into chunks, after compression and before encryption. Only the last chunk may be short. An empty
 * payload yields one empty chunk.
 *
 * @param payloadSize size in bytes, sent as `total_chunk_msg_size` in each chunk's metadata
 * @param maxChunkSize the maximum message size minus the size of the serialised metadata
 * @throws ProtocolError `INVALID_CHUNK` if either size is invalid
 */
export function planChunks(payloadSize: number, maxChunkSize: number): ChunkBounds[] {
  if (!Number.isSafeInteger(payloadSize) || payloadSize < 0) {
    throw new ProtocolError("INVALID_CHUNK", `payload size must be a non-negative integer, got ${payloadSize}`);
  }
  if (!Number.isSafeInteger(maxChunkSize) || maxChunkSize < 1) {
    throw new ProtocolError("INVALID_CHUNK", `maximum chunk size must be a positive integer, got ${maxChunkSize}`);
  }
  const chunks: ChunkBounds[] = [];
  for (let start = 0; start < payloadSize || chunks.length === 0; start += maxChunkSize) {
    chunks.push({ chunkId: chunks.length, start, end: Math.min(start + maxChunkSize, payloadSize) });
  }
  return chunks;
}

/** Returns the `uuid` shared by all chunks of a message. */
export function chunkUuid(producerName: string, sequenceId: Int64): string {
  return `${producerName}-${toBigInt(sequenceId)}`;
}
