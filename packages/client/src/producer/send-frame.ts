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
import type { ValueEncryptionFields } from "../crypto/encrypted-value.ts";
import type { FrameEncryption } from "../crypto/frame-encryption.ts";
import { MessageTooBigError } from "../errors.ts";
import type { Batch } from "./batch-container.ts";
import { batchMemory } from "./batch-memory.ts";
import { encodeChunkFrames } from "./chunk-frames.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { ChunkedMessage, SendOp } from "./send-op.ts";

/**
 * Bytes of the broker's maximum message size that an entry must leave free. The store adds its own head to each entry
 * (70 to 79 bytes with Apache Pulsar 4.0.7) and the broker its entry metadata (up to 24); an entry that just fits into
 * the limit is accepted by the broker and then refused by the store for ever, and with it everything behind it.
 */
export const STORE_OVERHEAD_BYTES = 128;

/** What a producer's frames have in common. */
export interface SendFrameOptions {
  readonly topic: string;
  readonly producerId: number;
  /** Undefined for no compression. */
  readonly codec: CompressionCodec | undefined;
  /** Level of the codec; its own default where undefined. */
  readonly compressionLevel: number | undefined;
  /** Most bytes of payload in a chunk; undefined for no chunking. */
  readonly chunkMaxBytes?: number | undefined;
  /** Undefined for no encryption. */
  readonly encryption?: FrameEncryption | undefined;
}

/**
 * Makes the SEND frames of one producer: compresses, writes the metadata, and refuses what the broker would not take.
 * The settable fields come from the broker and are known before the first message is let in.
 */
export class SendFrameEncoder {
  readonly #options: SendFrameOptions;
  readonly #compression: number | undefined;
  readonly #encodeFrame: FrameEncryption["encodeFrame"];
  /** As the broker gave or confirmed it. */
  producerName = "";
  /** Version of the producer's schema; undefined where there is none. */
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

  /** Bytes that metadata and payload of an entry may take together. */
  get maxEntryBytes(): number {
    return this.maxMessageSizeBytes - STORE_OVERHEAD_BYTES;
  }

  /** Bytes that metadata and container of a batch may take together before the encryption. */
  get maxContainerBytes(): number {
    return this.maxEntryBytes - (this.#options.encryption?.overheadBytes ?? 0);
  }

  /**
   * Encodes a message that goes by itself: as one entry or, with chunking, as many as it needs. Its payload is copied.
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
    // Without this, compressing would be tried on any size.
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
   * Encodes a batch, in its own memory unless it is compressed. A batch of one goes as a plain message, as Java sends it.
   *
   * @throws MessageTooBigError
   */
  encodeBatch(batch: Batch): SendOp<MessageId> {
    const { resolves, rejects, firstSequenceId, lastSequenceId, startedAtMs, memoryBytes } = batch;
    const isBatch = resolves.length > 1;
    const frame = isBatch ? this.#encodeContainer(batch) : this.#encodeLone(batch);
    const { memory } = batch.writer;
    const isInPlace = frame.buffer === memory.buffer;
    if (!isInPlace) batchMemory.giveBack(memory);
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

  /** The refusal of an entry of this size. */
  tooBigError(entryBytes: number): MessageTooBigError {
    const { topic } = this.#options;
    const message = `${entryBytes} bytes with metadata exceed the ${this.maxEntryBytes} that the broker can store`;
    return new MessageTooBigError(message, { topic, producerName: this.producerName });
  }

  #encodeLone(batch: Batch): Uint8Array {
    // The container ends with the payload: the application's own buffer may have changed since.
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

  /** @throws MessageTooBigError: what was encrypted as a whole cannot be cut */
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

  /** Nothing is gained on an empty payload, and other clients cannot read it: C++ fails on ZLIB, Go on LZ4 and SNAPPY. */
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

  /** Version of what the message is written with. */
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

  /** An entry belongs to the transaction of its first message: brokers go by the command, and filter by the metadata. */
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

/** Where the part of a SEND frame begins that the broker stores: after two sizes and the command. */
export function entryStart(frame: Uint8Array): number {
  const commandSize = ((frame[4] ?? 0) << 24) | ((frame[5] ?? 0) << 16) | ((frame[6] ?? 0) << 8) | (frame[7] ?? 0);
  return 8 + commandSize;
}

/** Bytes of that part. */
export function entrySize(frame: Uint8Array): number {
  return frame.length - entryStart(frame);
}

/** Whether the entry in this frame still has its checksum. */
export function isIntact(frame: Uint8Array): boolean {
  try {
    verifyChecksum(frame, readPayloadPart(frame, entryStart(frame), frame.length));
    return true;
  } catch {
    return false;
  }
}
