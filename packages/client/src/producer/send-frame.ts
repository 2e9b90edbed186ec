import {
  type BatchPayload,
  type CommandSend,
  type CompressionCodec,
  compressionTypeToWire,
  encodeSendFrame,
  type Int64,
  type MessageId,
  type MessageMetadata,
  readPayloadPart,
  verifyChecksum,
} from "@pulsewire/protocol";
import { MessageTooBigError } from "../errors.ts";
import type { ValueEncryptionFields } from "../security/crypto/encrypted-value.ts";
import type { FrameEncryption } from "../security/crypto/frame-encryption.ts";
import type { Batch } from "./batch-container.ts";
import { batchMemory } from "./batch-memory.ts";
import { encodeChunkFrames } from "./chunk-frames.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { ChunkedMessage, SendOp } from "./send-op.ts";

/**
 * Headroom below the broker's maximum message size. Storage adds a header (70 to 79 bytes in Apache Pulsar 4.0.7), and
 * the broker adds up to 24 bytes of metadata. The broker accepts an entry that only just fits, but storage then rejects
 * it forever, which blocks all later entries.
 */
export const STORE_OVERHEAD_BYTES = 128;

export interface SendFrameOptions {
  readonly topic: string;
  readonly producerId: number;
  /** Undefined for no compression. */
  readonly codec: CompressionCodec | undefined;
  /** Undefined for the codec's default. */
  readonly compressionLevel: number | undefined;
  /** Maximum payload per chunk. Undefined disables chunking. */
  readonly chunkMaxBytes?: number | undefined;
  /** Undefined for no encryption. */
  readonly encryption?: FrameEncryption | undefined;
}

/**
 * Builds a producer's SEND frames, handling compression, metadata and the size limit. The mutable fields come from the
 * broker and are set before the first message is encoded.
 */
export class SendFrameEncoder {
  readonly #options: SendFrameOptions;
  readonly #compression: number | undefined;
  readonly #encodeFrame: FrameEncryption["encodeFrame"];
  /** Assigned or confirmed by the broker. */
  producerName = "";
  /** Undefined if the producer has no schema. */
  schemaVersion: Uint8Array | undefined;
  serverVersion = "";
  /** The broker's limit. */
  maxMessageSizeBytes: number = Number.POSITIVE_INFINITY;

  constructor(options: SendFrameOptions) {
    this.#options = options;
    this.#compression = options.codec === undefined ? undefined : compressionTypeToWire(options.codec.type);
    const { encryption } = options;
    this.#encodeFrame = encryption?.encodeFrame.bind(encryption) ?? encodeSendFrame;
  }

  /** Maximum size of an entry's metadata plus payload. */
  get maxEntryBytes(): number {
    return this.maxMessageSizeBytes - STORE_OVERHEAD_BYTES;
  }

  /** Maximum size of a batch's metadata plus container, before encryption. */
  get maxContainerBytes(): number {
    return this.maxEntryBytes - (this.#options.encryption?.overheadBytes ?? 0);
  }

  /**
   * Encodes an unbatched message as one entry or several chunks. Copies the payload.
   *
   * @throws MessageTooBigError
   */
  encodeMessage(
    message: OutgoingMessage,
    sequenceId: Int64,
    startedAtMs: number,
    publishTimeMs: number,
  ): readonly SendOp<MessageId>[] {
    const { chunkMaxBytes, compressionLevel } = this.#options;
    const { encryption } = message;
    if (encryption !== undefined) {
      const frame = this.#encodeEncrypted(message, encryption, sequenceId, publishTimeMs);
      return [singleOp(frame, message, sequenceId, startedAtMs)];
    }
    // Fail early if neither compression nor chunking can make the payload fit.
    if (this.#options.codec === undefined && chunkMaxBytes === undefined) this.#checkSize(message.payload.length);
    const codec = this.#codecFor(message.payload);
    const metadata = this.#plainMetadata(message, message.payload.length, sequenceId, publishTimeMs);
    const payload = codec === undefined ? message.payload : codec.compress(message.payload, compressionLevel);
    if (chunkMaxBytes === undefined || payload.length <= Math.min(chunkMaxBytes, this.maxEntryBytes)) {
      const frame = this.#encode(message, { producerId: this.#options.producerId, sequenceId }, metadata, payload);
      if (this.fits(frame)) return [singleOp(frame, message, sequenceId, startedAtMs)];
      if (chunkMaxBytes === undefined) throw this.tooBigError(entrySize(frame));
    }
    return this.#encodeChunks(message, metadata, payload, startedAtMs, chunkMaxBytes);
  }

  /**
   * Encodes a batch, in place unless compressed. A batch of one is sent as a plain message, as in the Java client.
   *
   * @throws MessageTooBigError
   */
  encodeBatch(batch: Batch): SendOp<MessageId> {
    const { resolves, rejects, firstSequenceId, lastSequenceId, startedAtMs, memoryBytes } = batch;
    const isBatch = resolves.length > 1;
    const frame = isBatch ? this.#encodeContainer(batch) : this.#encodeSingle(batch);
    const { memory } = batch.writer;
    const isInPlace = frame.buffer === memory.buffer;
    if (!isInPlace) batchMemory.release(memory);
    this.#checkSize(entrySize(frame));
    return inTransaction(batch.first, {
      frame,
      sequenceId: firstSequenceId,
      highestSequenceId: lastSequenceId,
      startedAtMs,
      memoryBytes,
      resolves,
      rejects,
      isBatch,
      chunked: undefined,
      memory: isInPlace ? memory : undefined,
      writes: 0,
      writtenUpTo: 0,
      serial: 0,
    });
  }

  /** Whether the entry in this frame is within the broker's limit. */
  fits(frame: Uint8Array): boolean {
    return entrySize(frame) <= this.maxEntryBytes;
  }

  tooBigError(entryBytes: number): MessageTooBigError {
    const { topic } = this.#options;
    const message = `message size of ${entryBytes} bytes, including metadata, exceeds the broker's limit of ${this.maxEntryBytes}`;
    return new MessageTooBigError(message, { topic, producerName: this.producerName });
  }

  #encodeSingle(batch: Batch): Uint8Array {
    // Use the copy at the end of the container, because the caller's buffer may have changed.
    const container = batch.writer.bytes();
    const payload = container.subarray(container.length - batch.first.payload.length);
    return this.#encodePlain(batch.first, payload, batch.firstSequenceId, batch.publishTimeMs);
  }

  #encodePlain(message: OutgoingMessage, payload: Uint8Array, sequenceId: Int64, publishTime: number): Uint8Array {
    const { producerId, compressionLevel } = this.#options;
    const codec = this.#codecFor(payload);
    const metadata = this.#plainMetadata(message, payload.length, sequenceId, publishTime);
    const bytes = codec === undefined ? payload : codec.compress(payload, compressionLevel);
    return this.#encode(message, { producerId, sequenceId }, metadata, bytes);
  }

  /** @throws MessageTooBigError, because a pre-encrypted payload cannot be chunked */
  #encodeEncrypted(
    message: OutgoingMessage,
    encryption: ValueEncryptionFields,
    sequenceId: Int64,
    publishTime: number,
  ): Uint8Array {
    const { payload, transaction } = message;
    const plain = this.#plainMetadata(message, payload.length, sequenceId, publishTime);
    const send = { producerId: this.#options.producerId, sequenceId, numMessages: encryption.numMessagesInBatch };
    const frame = encodeSendFrame({ ...send, ...transaction }, { ...plain, ...encryption, ...transaction }, payload);
    this.#checkSize(entrySize(frame));
    return frame;
  }

  /** Empty payloads stay uncompressed. Otherwise the C++ client fails on ZLIB, and Go on LZ4 and SNAPPY. */
  #codecFor(payload: Uint8Array): CompressionCodec | undefined {
    return payload.length === 0 ? undefined : this.#options.codec;
  }

  #plainMetadata(
    message: OutgoingMessage,
    uncompressedSize: number,
    sequenceId: Int64,
    publishTime: number,
  ): MessageMetadata {
    return {
      producerName: this.producerName,
      sequenceId,
      publishTime,
      properties: message.properties,
      partitionKey: message.partitionKey,
      replicateTo: message.replicateTo,
      compression: uncompressedSize === 0 ? undefined : this.#compression,
      uncompressedSize,
      eventTime: message.eventTime,
      schemaVersion: this.#versionOf(message),
      partitionKeyB64Encoded: message.partitionKeyB64Encoded,
      orderingKey: message.orderingKey,
      deliverAtTime: message.deliverAtTime,
      nullValue: message.nullValue,
      nullPartitionKey: message.nullPartitionKey,
    };
  }

  #versionOf({ schemaVersion }: OutgoingMessage): Uint8Array | undefined {
    if (schemaVersion === undefined) return this.schemaVersion;
    return schemaVersion.length === 0 ? undefined : schemaVersion;
  }

  #encodeChunks(
    message: OutgoingMessage,
    metadata: MessageMetadata,
    payload: Uint8Array,
    startedAtMs: number,
    chunkMaxBytes: number,
  ): readonly SendOp<MessageId>[] {
    const { producerId } = this.#options;
    const { sequenceId } = metadata;
    const frames = encodeChunkFrames({
      producerId,
      metadata,
      payload,
      serverVersion: this.serverVersion,
      maxChunkBytes: chunkMaxBytes,
      maxEntryBytes: this.maxEntryBytes,
      encodeFrame: (send, each, bytes) => this.#encode(message, send, each, bytes),
    });
    if (frames === undefined) throw this.tooBigError(payload.length);
    const chunked: ChunkedMessage<MessageId> = { firstId: undefined, leading: [] };
    const last = frames.length - 1;
    const ops = frames.map((frame, index) => ({
      ...singleOp(frame, message, sequenceId, startedAtMs),
      chunked,
      ...(index === last ? {} : { memoryBytes: 0, resolves: [], rejects: [] }),
    }));
    chunked.leading = ops.slice(0, last);
    return ops;
  }

  #encodeContainer(batch: Batch): Uint8Array {
    const { producerId, codec, compressionLevel } = this.#options;
    const { writer, first, firstSequenceId, lastSequenceId } = batch;
    const numMessages = batch.resolves.length;
    const payload: Uint8Array | BatchPayload =
      codec === undefined ? writer.payload() : codec.compress(writer.bytes(), compressionLevel);
    const metadata: MessageMetadata = {
      producerName: this.producerName,
      sequenceId: firstSequenceId,
      publishTime: batch.publishTimeMs,
      partitionKey: first.partitionKey,
      compression: this.#compression,
      uncompressedSize: writer.sizeBytes,
      numMessagesInBatch: numMessages,
      schemaVersion: this.#versionOf(first),
      partitionKeyB64Encoded: first.partitionKeyB64Encoded,
      orderingKey: first.orderingKey,
      highestSequenceId: lastSequenceId,
    };
    const send = { producerId, sequenceId: firstSequenceId, numMessages, highestSequenceId: lastSequenceId };
    return this.#encode(first, send, metadata, payload);
  }

  /** Sets the transaction id in both places: brokers route by the command and filter by the metadata. */
  #encode(
    { transaction, original }: OutgoingMessage,
    send: CommandSend,
    metadata: MessageMetadata,
    payload: Uint8Array | BatchPayload,
  ): Uint8Array {
    return transaction === undefined
      ? this.#encodeFrame(send, metadata, payload, original)
      : this.#encodeFrame({ ...send, ...transaction }, { ...metadata, ...transaction }, payload, original);
  }

  #checkSize(entryBytes: number): void {
    if (entryBytes > this.maxEntryBytes) throw this.tooBigError(entryBytes);
  }
}

function singleOp(
  frame: Uint8Array,
  message: OutgoingMessage,
  sequenceId: Int64,
  startedAtMs: number,
): SendOp<MessageId> {
  return inTransaction(message, {
    frame,
    sequenceId,
    highestSequenceId: sequenceId,
    startedAtMs,
    memoryBytes: message.sizeBytes,
    resolves: [message.resolve],
    rejects: [message.reject],
    isBatch: false,
    chunked: undefined,
    memory: undefined,
    writes: 0,
    writtenUpTo: 0,
    serial: 0,
  });
}

function inTransaction({ transaction }: OutgoingMessage, op: SendOp<MessageId>): SendOp<MessageId> {
  return transaction === undefined ? op : { ...op, transaction };
}

/** Returns the offset of the stored part of a SEND frame, after the two sizes and the command. */
export function entryStart(frame: Uint8Array): number {
  const commandSize = ((frame[4] ?? 0) << 24) | ((frame[5] ?? 0) << 16) | ((frame[6] ?? 0) << 8) | (frame[7] ?? 0);
  return 8 + commandSize;
}

/** Returns the size of the stored part of a SEND frame. */
export function entrySize(frame: Uint8Array): number {
  return frame.length - entryStart(frame);
}

/** Whether the entry still matches its checksum. */
export function isIntact(frame: Uint8Array): boolean {
  try {
    verifyChecksum(frame, readPayloadPart(frame, entryStart(frame), frame.length));
    return true;
  } catch {
    return false;
  }
}
