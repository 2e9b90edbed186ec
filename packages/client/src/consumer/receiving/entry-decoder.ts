import {
  AckSet,
  BatchReader,
  type CommandMessage,
  type CompressionCodec,
  compressionRegistry,
  compressionTypeFromWire,
  decodeEntry,
  decompressPayload,
  type Entry,
  type MessageId,
  type MessageMetadata,
} from "@pulsewire/protocol";
import { asBuffer, checkDecodedSize, HEAP_BYTES, maxDecodedBytes } from "@pulsewire/protocol/internal";
import { expectedSizeOf } from "../../compression/expected-size.ts";
import { largePayloads } from "../../compression/off-thread.ts";
import { ResumableDecompression } from "../../compression/resumable-decompression.ts";
import type { WriterSchema } from "../../schema/writer-schemas.ts";
import { EntryDecryption } from "../../security/crypto/entry-decryption.ts";
import { sleep } from "../../util/sleep.ts";
import { AckSetCheck, type AckSetUse } from "../acknowledgement/ack-set-check.ts";
import type { AckTracker } from "../acknowledgement/ack-tracker.ts";
import type { Discard } from "../acknowledgement/discard.ts";
import { type ResolvedRedeliveryBackoff, redeliveryDelayMs } from "../options/redelivery-backoff.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { StartFilter } from "../subscription/start-position.ts";
import { type ChunkCollector, type CollectedMessage, isChunk } from "./chunk-collector.ts";
import { permitsOf } from "./permits.ts";
import type { QueueMemory } from "./queue-memory.ts";
import { entriesOf, type ReceivedEntry, ReceivedMessage } from "./received-message.ts";
import { RejectedEntries } from "./rejected-entries.ts";
import { toUndecryptable, type UnreadableEntry } from "./unreadable-entry.ts";

export interface EntrySink<T> {
  readonly memory?: QueueMemory | undefined;
  /** Each message holds one permit. `permits` counts the entry's remaining permits, which can be released. */
  onDecoded(messages: readonly ReceivedMessage<T>[], permits: number): void;
  onChunk(): void;
  reportUnreadable(entry: UnreadableEntry): void;
  onUnreadable(entry: UnreadableEntry, chunks: readonly MessageId[] | undefined): void;
}

/** A MESSAGE command and the range of its payload. The buffer is safe to retain. */
export interface MessageFrame {
  readonly message: CommandMessage;
  readonly buffer: Uint8Array;
  readonly start: number;
  readonly end: number;
  /** {@link AckSetCheck.started} when the frame arrived, or later. */
  checksBefore?: number;
  keyFailures?: number;
  /** Kept between calls while a large payload is decompressed. `payload` stays undefined if that fails. */
  large?: { readonly whole: CollectedMessage | undefined; readonly payload?: Uint8Array | undefined };
}

/** A server encodes keys and properties as JSON, which can take twelve times their size. */
const MAX_SERVED_METADATA_BYTES = 5 * 1024 * 1024;

const NOTHING: readonly never[] = [];

/**
 * Decodes MESSAGE frames: checksum, metadata, markers, duplicates, decryption, start position, chunks, decompression
 * and batches. Never throws, even on malformed input.
 *
 * Each of an entry's permits is either held by a message or released. Indexes excluded by `ack_set` use no permit.
 */
export class EntryDecoder<T> {
  readonly decryption: EntryDecryption;
  readonly decompression: ResumableDecompression;
  readonly ackSetCheck: AckSetCheck;
  readonly #partition: PartitionContext<T>;
  readonly #acks: AckTracker;
  readonly #discard: Discard;
  readonly #chunks: ChunkCollector;
  readonly #sink: EntrySink<T>;
  readonly #rejected: RejectedEntries<T>;

  constructor(
    partition: PartitionContext<T>,
    acks: AckTracker,
    discard: Discard,
    chunks: ChunkCollector,
    sink: EntrySink<T>,
  ) {
    this.#partition = partition;
    this.#acks = acks;
    this.#discard = discard;
    this.#chunks = chunks;
    this.#sink = sink;
    this.#rejected = new RejectedEntries(partition, acks, discard, chunks, sink);
    this.ackSetCheck = new AckSetCheck(partition);
    const { options, context, signal } = partition;
    this.decryption = new EntryDecryption({ ...options, requestOptions: { ...context, signal } });
    this.decompression = new ResumableDecompression(context.clock, signal);
  }

  /**
   * Decodes one frame into the sink.
   *
   * @param loadFailure the rejection of the previous call's promise
   * @returns a promise if a codec, key or writer schema must load first, an `ack_set` is being checked, or a large
   * payload is being decompressed. Call again once it settles.
   */
  decode(frame: MessageFrame, filter: StartFilter | undefined, loadFailure?: Error): Promise<unknown> | undefined {
    const { message, buffer, start, end } = frame;
    const { source, taker } = this.#partition;
    let entry: Entry | undefined;
    let whole = frame.large?.whole;
    try {
      entry = decodeEntry(buffer, start, end);
      this.#partition.history?.seen.onEntry(message.messageId, entry.metadata);
      if (loadFailure !== undefined) throw loadFailure;
      const permits = permitsOf(entry.metadata, message.ackSet);
      if (this.#shouldSkip(message, entry.metadata, permits)) return undefined;
      const ackSetUse = this.#ackSetUseOf(frame, entry.metadata);
      if (typeof ackSetUse !== "string") return ackSetUse;
      // `message.value` is synchronous, so the writer schema must be loaded before delivery.
      const writer = source.writers?.ofEntry(entry.metadata);
      if (writer?.loading !== undefined) return writer.loading;
      const { encryptionKeys } = entry.metadata;
      if (encryptionKeys !== undefined && encryptionKeys.length > 0) {
        const opened = this.decryption.open(entry, encryptionKeys);
        if (opened.kind === "waiting") return opened.until;
        if (opened.kind === "refused") {
          const unreadable = toUndecryptable(message, opened, permits, source.topic);
          if (opened.lacksKey && !opened.isDiscarded && taker?.keepsOrder) return this.#waitForKey(frame, unreadable);
          this.#rejected.skip(unreadable, entry);
          return undefined;
        }
        entry = opened.entry;
      }
      const type = compressionTypeFromWire(entry.metadata.compression ?? 0);
      const codec = compressionRegistry.get(type);
      if (codec === undefined) return compressionRegistry.load(type);
      const room = this.#sink.memory && this.#reserve(entry);
      if (room !== undefined) return room;
      if (isChunk(entry.metadata)) {
        const { ledgerId, entryId } = message.messageId;
        this.#acks.unseen?.add({ ledger: ledgerId, entry: entryId });
        this.#sink.onChunk();
        whole ??= this.#chunks.add(message, entry.metadata, entry.payload);
        if (whole === undefined) {
          this.#sink.memory?.recount();
          filter?.onChunk(ledgerId, entryId);
          this.#sink.onDecoded(NOTHING, 1);
          return undefined;
        }
        if (whole.error !== undefined) throw whole.error;
        entry = { ...entry, payload: asBuffer(whole.payload) };
      }
      if (frame.large === undefined && type !== "NONE" && this.#isLarge(entry)) {
        frame.large = { whole };
        const maxSize = this.#maxSizeOf(entry);
        const decompressing = this.decompression
          .run(codec, entry.payload, entry.metadata.uncompressedSize ?? 0, maxSize)
          .then((payload) => {
            frame.large = { whole, payload };
          });
        this.#partition.options.memoryAccount?.waitsFor?.(decompressing);
        return decompressing;
      }
      this.#decodePayload(frame, entry, codec, filter, whole === undefined ? permits : 1, ackSetUse, writer, whole);
    } catch (error) {
      return this.#rejected.onError(frame, error, entry, whole);
    }
    return undefined;
  }

  /** A skipped entry would return after later updates. The whole partition waits, because a batch hides its message keys. */
  async #waitForKey(frame: MessageFrame, unreadable: UnreadableEntry): Promise<void> {
    const { options, clock, signal } = this.#partition;
    const { keyFailures = 0 } = frame;
    frame.keyFailures = keyFailures + 1;
    this.#sink.reportUnreadable(unreadable);
    const backoff = options.negativeAckRedeliveryBackoff as ResolvedRedeliveryBackoff;
    await sleep(redeliveryDelayMs(backoff, keyFailures), clock, signal);
    this.decryption.forgetFailures();
  }

  /** Only acknowledgements that this consumer does not know of need a check. */
  #ackSetUseOf(frame: MessageFrame, { numMessagesInBatch = 0 }: MessageMetadata): AckSetUse | Promise<void> {
    const { ackSet, messageId } = frame.message;
    if (ackSet === undefined || ackSet.length === 0 || numMessagesInBatch <= 1) return "skip";
    const known = this.#acks.openBatch(messageId.ledgerId, messageId.entryId);
    if (known?.set.clone().ackWords(ackSet) === 0) return "skip";
    frame.checksBefore ??= this.ackSetCheck.started;
    return this.ackSetCheck.useOf(messageId, frame.checksBefore);
  }

  /**
   * Returns a promise if a server has no room yet for the decoded entry.
   *
   * @throws RangeError if it never will, because the caller would be evicted at this entry every time
   */
  #reserve(entry: Entry): Promise<void> | undefined {
    const { metadata, payload } = entry;
    if (isChunk(metadata)) {
      checkDecodedSize("the chunked message", metadata.totalChunkMsgSize ?? 0, maxDecodedBytes() / 2);
      if ((metadata.chunkId ?? 0) + 1 !== metadata.numChunksFromMsg) return undefined;
    }
    const maxSize = this.#maxSizeOf(entry);
    const size = expectedSizeOf(entry, maxSize);
    if (size > maxSize) return undefined;
    // The count may be false. A message takes at least six bytes.
    const messages = Math.min(Math.max(0, metadata.numMessagesInBatch ?? 0), Math.floor((size || payload.length) / 6));
    const bytes = size + messages * HEAP_BYTES.message;
    checkDecodedSize("the entry", bytes + payload.length);
    return bytes === 0 ? undefined : this.#sink.memory?.reserve(bytes);
  }

  #isLarge(entry: Entry): boolean {
    const maxSize = this.#maxSizeOf(entry);
    const size = expectedSizeOf(entry, maxSize);
    return size >= largePayloads.minBytes && size <= maxSize;
  }

  /** For an entry without a declared size, a server may have to reserve the whole limit, so that must fit its heap. */
  #maxSizeOf({ metadata }: Entry): number {
    const { maxDecompressedSizeBytes } = this.#partition.options;
    if (metadata.uncompressedSize || this.#sink.memory === undefined) return maxDecompressedSizeBytes;
    return Math.min(maxDecompressedSizeBytes, Math.floor(maxDecodedBytes() / 2));
  }

  /** Skips markers, and duplicates that have a pending acknowledgement. */
  #shouldSkip(message: CommandMessage, metadata: MessageMetadata, permits: number): boolean {
    const { ledgerId, entryId } = message.messageId;
    if (metadata.markerType !== undefined) {
      void this.#discard("marker", { ledger: ledgerId, entry: entryId });
      this.#sink.onDecoded(NOTHING, permits);
      return true;
    }
    if (this.#acks.isAcknowledged(ledgerId, entryId)) {
      this.#sink.onDecoded(NOTHING, permits);
      return true;
    }
    return false;
  }

  #decodePayload(
    { message, large }: MessageFrame,
    entry: Entry,
    codec: CompressionCodec,
    filter: StartFilter | undefined,
    permits: number,
    ackSetUse: AckSetUse,
    writer: WriterSchema<T> | undefined,
    collected?: CollectedMessage,
  ): void {
    const { source, acknowledgesSkipped } = this.#partition;
    const maxSize = this.#maxSizeOf(entry);
    const { metadata } = entry;
    const chunks = collected?.chunks;
    const { ledgerId, entryId } = message.messageId;
    const firstIndex = filter?.firstIndexOf(ledgerId, entryId, metadata.publishTime) ?? 0;
    if (firstIndex === Number.POSITIVE_INFINITY) {
      for (const position of entriesOf({ ledger: ledgerId, entry: entryId, chunks })) {
        // A durable subscription would keep skipped messages forever.
        if (acknowledgesSkipped) void this.#discard("beforeSeekTarget", position);
        else this.#acks.unseen?.release(position.ledger, position.entry);
      }
      this.#sink.onDecoded(NOTHING, permits);
      return;
    }
    const size = metadata.uncompressedSize ?? 0;
    if (size > maxSize && codec.type !== "NONE") {
      throw new RangeError(`its decompressed size of ${size} bytes exceeds maxDecompressedSizeBytes (${maxSize})`);
    }
    if (message.ackSet !== undefined && message.ackSet.length > 0) this.#acks.sendBatchIndexes();
    const received: ReceivedEntry<T> = {
      source,
      positionEpoch: source.positionEpoch,
      ledger: ledgerId,
      entry: entryId,
      batchSize: metadata.numMessagesInBatch ?? 0,
      ackSet: ackSetUse === "repeat" ? undefined : message.ackSet,
      redeliveryCount: collected?.redeliveryCount ?? message.redeliveryCount ?? 0,
      metadata,
      brokerEntryMetadata: entry.brokerEntryMetadata,
      payload: asBuffer(large?.payload ?? decompressPayload(codec, entry.payload, size, maxSize)),
      writer,
      chunks,
      batchAcks: undefined,
    };
    const messages =
      metadata.numMessagesInBatch === undefined
        ? [new ReceivedMessage(received, -1, metadata.nullValue === true, 0, 0, received.payload.length)]
        : this.#readBatch(received, firstIndex);
    if (ackSetUse === "merge" && message.ackSet !== undefined) this.#acks.merge(received, message.ackSet);
    // Negative for repeated messages, which release permits that the broker did not charge.
    this.#sink.onDecoded(messages, permits - messages.length);
  }

  #readBatch(entry: ReceivedEntry<T>, firstIndex: number): ReceivedMessage<T>[] {
    const { acknowledgesSkipped } = this.#partition;
    const { batchSize, ackSet } = entry;
    const wanted = ackSet === undefined ? undefined : AckSet.fromWords(ackSet, batchSize);
    this.#acks.onBatchDelivered(entry.ledger, entry.entry);
    const open = this.#acks.openBatch(entry.ledger, entry.entry);
    const reader = new BatchReader(entry.payload, batchSize);
    const messages: ReceivedMessage<T>[] = [];
    for (let single = reader.skim(); single !== undefined; single = reader.skim()) {
      const { index } = reader;
      if (wanted !== undefined && !wanted.isUnacknowledged(index)) continue;
      if (open !== undefined && !open.set.isUnacknowledged(index)) continue;
      if (single.compactedOut === true || index < firstIndex) {
        const reason = single.compactedOut === true ? "compactedOut" : "beforeSeekTarget";
        if (acknowledgesSkipped) void this.#discard(reason, { batch: entry, index });
        continue;
      }
      const { metadataStart, payloadStart, payloadEnd } = reader;
      if (this.#sink.memory !== undefined) {
        checkDecodedSize("the metadata", payloadStart - metadataStart, MAX_SERVED_METADATA_BYTES);
      }
      messages.push(
        new ReceivedMessage(entry, index, single.nullValue === true, metadataStart, payloadStart, payloadEnd),
      );
    }
    return messages;
  }
}
