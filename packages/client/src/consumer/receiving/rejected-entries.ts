import {
  crc32c,
  decodeMessageMetadata,
  type Entry,
  encodeSendFrame,
  type MessageMetadata,
  readPayloadPart,
  ValidationError,
} from "@pulsewire/protocol";
import { seal } from "../../security/crypto/wrapped-data-key.ts";
import type { AckTracker } from "../acknowledgement/ack-tracker.ts";
import type { Discard } from "../acknowledgement/discard.ts";
import { EntryMap } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import { type ChunkCollector, type CollectedMessage, isChunk } from "./chunk-collector.ts";
import type { EntrySink, MessageFrame } from "./entry-decoder.ts";
import { permitsOfRawEntry } from "./permits.ts";
import { type ReceivedEntry, ReceivedMessage } from "./received-message.ts";
import { toUnreadable, type UnreadableEntry } from "./unreadable-entry.ts";

const MAX_DAMAGED = 10_000;
const NO_METADATA: MessageMetadata = { producerName: "", sequenceId: 0, publishTime: 0 };

/**
 * Decides what happens to an entry that cannot be delivered. Another client may be able to decode it, so it stays on the
 * subscription until a dead letter has its bytes.
 */
export class RejectedEntries<T> {
  readonly #partition: PartitionContext<T>;
  readonly #acks: AckTracker;
  readonly #discard: Discard;
  readonly #chunks: ChunkCollector;
  readonly #sink: EntrySink<T>;
  /** The checksum of the bytes with which each damaged entry last arrived. */
  readonly #damaged: EntryMap<number> = new EntryMap(MAX_DAMAGED);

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
  }

  /**
   * Handles an entry whose decoding threw. Returns a promise if this frame and the later ones must wait.
   *
   * @param entry undefined if the checksum or metadata is invalid
   */
  onError(frame: MessageFrame, cause: unknown, entry?: Entry, whole?: CollectedMessage): Promise<never> | undefined {
    const { source, taker, deadLetters, autoAcknowledge } = this.#partition;
    const { message, buffer, start, end } = frame;
    const unreadable = toUnreadable(message, cause, permitsOfRawEntry(message, buffer, start, end), source.topic);
    const isStorable = unreadable.validationError !== undefined && deadLetters !== undefined;
    // A reader's acknowledgement only moves its own cursor.
    const rejected = autoAcknowledge ? unreadable : { ...unreadable, validationError: undefined };
    if (isStorable && entry === undefined && this.#mayBeIntact(frame)) return this.#readAgain(rejected);
    const raw = isStorable ? this.#toRawMessage(frame, rejected, entry, whole) : undefined;
    // A worker settles it like a message that its schema rejects, so the same order and limits apply.
    if (raw && taker) this.#sink.onDecoded([raw], Math.max(0, rejected.permits - 1));
    else {
      if (raw) deadLetters?.onUndecodable(raw);
      this.skip(rejected, entry, whole);
    }
    return undefined;
  }

  /** Discards an entry or leaves it on the subscription, along with the other chunks of its message. */
  skip(unreadable: UnreadableEntry, decoded: Entry | undefined, whole?: CollectedMessage): void {
    const { ledger, entry, validationError } = unreadable;
    if (validationError === undefined) {
      this.#acks.unseen?.add({ ledger, entry });
      const mayBeChunk = decoded === undefined || decoded.metadata.uuid !== undefined;
      if (mayBeChunk && whole === undefined) this.#chunks.onUnreadable({ ledger, entry }, decoded?.metadata);
    } else {
      const reason = validationError === ValidationError.DecryptionError ? "undecryptable" : "corrupt";
      for (const chunk of whole?.chunks.slice(0, -1) ?? []) void this.#discard(reason, chunk);
      void this.#discard(reason, unreadable);
    }
    this.#sink.onUnreadable({ ...unreadable, publishTime: decoded?.metadata.publishTime }, whole?.chunks);
  }

  /**
   * The damage may have happened in transit, until the same bytes have arrived twice. So a durable consumer first
   * resubscribes if the checksum or metadata is invalid.
   */
  #mayBeIntact({ message: { messageId }, buffer, start, end }: MessageFrame): boolean {
    if (!this.#partition.isPersistent || !this.#partition.isDurable) return false;
    const checksum = crc32c(buffer, start, end);
    const previous = this.#damaged.get(messageId.ledgerId, messageId.entryId);
    this.#damaged.set(messageId.ledgerId, messageId.entryId, checksum);
    return checksum !== previous;
  }

  /** Unlike a redelivery request, resubscribing keeps the order on every subscription type, and uses up no attempt. */
  #readAgain(unreadable: UnreadableEntry): Promise<never> {
    // Deferred, because the receiver queue is still decoding this entry.
    queueMicrotask(() => {
      this.#acks.flush();
      if (!this.#partition.signal.aborted) this.#partition.resubscribe("resubscribing to read a damaged entry again");
    });
    this.#sink.reportUnreadable(unreadable);
    // The disconnect drops the waiting frames.
    return new Promise(() => {});
  }

  /** Returns a message whose payload is the whole entry, or undefined if a dead letter could not replace the entry. */
  #toRawMessage(
    frame: MessageFrame,
    unreadable: UnreadableEntry,
    entry: Entry | undefined,
    whole: CollectedMessage | undefined,
  ): ReceivedMessage<T> | undefined {
    const { source } = this.#partition;
    const metadata = entry?.metadata ?? unverifiedMetadataOf(frame);
    // Removing one chunk would orphan the others.
    if (whole === undefined && isChunk(metadata)) return undefined;
    const payload = whole ? this.#join(metadata, whole) : Buffer.from(frame.buffer.subarray(frame.start, frame.end));
    if (payload === undefined) return undefined;
    const received: ReceivedEntry<T> = {
      source,
      positionEpoch: source.positionEpoch,
      ledger: unreadable.ledger,
      entry: unreadable.entry,
      batchSize: 0,
      ackSet: undefined,
      redeliveryCount: (whole ?? unreadable).redeliveryCount,
      // An encrypted entry is still ciphertext, so its dead letter needs no encryption.
      metadata: { ...metadata, encryptionKeys: undefined, schemaVersion: entry?.metadata.schemaVersion },
      brokerEntryMetadata: entry?.brokerEntryMetadata,
      payload,
      writer: undefined,
      chunks: whole?.chunks,
      batchAcks: undefined,
      decodeError: unreadable.error,
    };
    return new ReceivedMessage(received, -1, false, 0, 0, payload.length);
  }

  /** Encodes a chunked message as one entry. Its chunks were decrypted, so it is encrypted again with the same key. */
  #join(last: MessageMetadata, { payload }: CollectedMessage): Buffer | undefined {
    const { uuid: _uuid, chunkId: _id, numChunksFromMsg: _count, totalChunkMsgSize: _size, ...metadata } = last;
    const { encryptionKeys = [] } = last;
    let joined = { metadata, payload };
    if (encryptionKeys.length > 0) {
      const secret = this.#partition.options.dataKeys?.get(encryptionKeys);
      if (secret === undefined) return undefined;
      joined = seal({ secret, encryptionKeys }, metadata, payload);
    }
    const frame = encodeSendFrame({ producerId: 0, sequenceId: 0 }, joined.metadata, joined.payload);
    // The entry follows the two sizes and the command.
    return frame.subarray(8 + frame.readUInt32BE(4));
  }
}

/** The metadata of an entry with a wrong checksum is usually intact. */
function unverifiedMetadataOf({ buffer, start, end }: MessageFrame): MessageMetadata {
  try {
    const { metadataStart, metadataEnd } = readPayloadPart(buffer, start, end);
    return decodeMessageMetadata(buffer, metadataStart, metadataEnd);
  } catch {
    return NO_METADATA;
  }
}
