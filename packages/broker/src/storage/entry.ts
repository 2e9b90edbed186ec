import { decodeMessageMetadata, type MessageMetadata, readPayloadPart } from "@pulsewire/protocol";
import type { Position } from "../position/position.ts";

/** A stored message, batch, chunk or marker, exactly as it was published. */
export class Entry {
  readonly position: Position;
  /** The SEND frame's payload part: optional checksum, metadata size, metadata and payload. */
  readonly bytes: Buffer;
  /** Encoded BrokerEntryMetadata (timestamp and last message index), if enabled. */
  readonly brokerEntryMetadata: Buffer | undefined;
  #metadata: MessageMetadata | undefined;

  constructor(position: Position, bytes: Buffer, brokerEntryMetadata: Buffer | undefined, metadata?: MessageMetadata) {
    this.position = position;
    this.bytes = bytes;
    this.brokerEntryMetadata = brokerEntryMetadata;
    this.#metadata = metadata;
  }

  /** Decoded lazily. It was validated on publish. */
  get metadata(): MessageMetadata {
    if (this.#metadata === undefined) {
      const part = readPayloadPart(this.bytes, 0, this.bytes.length);
      this.#metadata = decodeMessageMetadata(this.bytes, part.metadataStart, part.metadataEnd);
    }
    return this.#metadata;
  }

  /** The batch size, or 1 if the entry is not a batch. */
  get messageCount(): number {
    return this.metadata.numMessagesInBatch ?? 1;
  }

  /** True even for a batch of one. */
  get isBatch(): boolean {
    return this.metadata.numMessagesInBatch !== undefined;
  }
}

/** Reads entries in order, from a topic's ledgers or its compacted view. */
export interface EntryReader {
  /**
   * Returns the first confirmed entry at or after `from`, if any.
   *
   * @throws BrokerError STORAGE_IO or STORAGE_CORRUPT if the entry cannot be read
   */
  readFrom(from: Position): Entry | undefined;
}
