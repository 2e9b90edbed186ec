import { chunkUuid, type MessageMetadata, planChunks } from "@pulsewire/protocol";
import type { FrameEncryption } from "../security/crypto/frame-encryption.ts";

export interface ChunkFramesOptions {
  readonly producerId: number;
  /** Metadata of the whole message. */
  readonly metadata: MessageMetadata;
  /** Already compressed, if compression is on. */
  readonly payload: Uint8Array;
  /** Maximum payload per chunk. */
  readonly maxChunkBytes: number;
  /** Maximum size of metadata plus payload. */
  readonly maxEntryBytes: number;
  readonly serverVersion: string;
  /** Encodes one chunk. Each chunk is encrypted separately. */
  readonly encodeFrame: FrameEncryption["encodeFrame"];
}

const INT32_MAX = 2_147_483_647;
const EMPTY = new Uint8Array(0);

/**
 * Splits a message into SEND frames that share its sequence id. Returns undefined if the payload is too large for other
 * clients to reassemble, or the metadata leaves no room for it.
 */
export function encodeChunkFrames(options: ChunkFramesOptions): Uint8Array[] | undefined {
  const { producerId, metadata, payload, maxChunkBytes, maxEntryBytes, encodeFrame } = options;
  const { producerName, sequenceId } = metadata;
  const totalChunkMsgSize = payload.length;
  if (totalChunkMsgSize > INT32_MAX) return undefined;
  const uuid = chunkUuid(producerName, sequenceId);
  const leading = leadingMetadata(metadata, uuid, options.serverVersion);
  const encode = (chunkId: number, numChunksFromMsg: number, bytes: Uint8Array): Uint8Array =>
    encodeFrame(
      { producerId, sequenceId, isChunk: true },
      {
        ...(chunkId === numChunksFromMsg - 1 ? metadata : leading),
        uuid,
        chunkId,
        numChunksFromMsg,
        totalChunkMsgSize,
      },
      bytes,
    );
  // Worst-case header size: an empty frame with the longest varints.
  const headBytes = encode(INT32_MAX, INT32_MAX, EMPTY).length;
  const chunkBytes = Math.min(maxChunkBytes, maxEntryBytes - headBytes);
  if (chunkBytes < 1) return undefined;
  const chunks = planChunks(totalChunkMsgSize, chunkBytes);
  return chunks.map(({ chunkId, start, end }) => encode(chunkId, chunks.length, payload.subarray(start, end)));
}

/**
 * Returns the metadata for all chunks but the last. When Apache Pulsar loads a topic, it rebuilds its deduplication state
 * from the producer name and sequence id of every stored entry. A half-stored message would count as complete, and its
 * last chunk would be dropped, so these chunks carry another name. Consumers take the metadata from the last chunk.
 */
function leadingMetadata(metadata: MessageMetadata, uuid: string, serverVersion: string): MessageMetadata {
  const major = /^Pulsar Server\s*(\d+)/.exec(serverVersion)?.[1];
  if (major === undefined) return metadata;
  const renamed = { ...metadata, producerName: `${metadata.producerName} (chunk)` };
  if (metadata.orderingKey !== undefined || metadata.partitionKey !== undefined) return renamed;
  // Since 4.0, Key_Shared routes a message without a key by its producer name and sequence id, which form the uuid.
  return Number(major) >= 4 ? { ...renamed, orderingKey: Buffer.from(uuid) } : metadata;
}
