import { ProtocolError } from "../errors.ts";
import type { SingleMessageMetadata } from "../gen/pulsar-api.js";
import { checkDecodedSize, HEAP_BYTES } from "../limits/decoded-size.ts";
import { ProtoReader } from "../protobuf/proto-reader.ts";
import { readUint32 } from "../protobuf/raw-bytes.ts";
import { readSingleMessageMetadata } from "./single-message-metadata.ts";

/** An empty property takes six bytes and decodes to an object. */
const HEAP_BYTES_PER_METADATA_BYTE = 8;

/**
 * Iterates over a batch container without copying (see BatchWriter for the layout). The current payload spans
 * `payloadStart` to `payloadEnd` in `container`.
 *
 * ```ts
 * const batch = new BatchReader(container, metadata.numMessagesInBatch);
 * for (let single = batch.next(); single !== undefined; single = batch.next()) use(single, batch.payload());
 * ```
 */
export class BatchReader {
  readonly container: Buffer;
  /** Index of the current message, or -1 before the first call to {@link next}. */
  index = -1;
  /** Where the current message's metadata starts in the container. It ends at `payloadStart`. @internal */
  metadataStart = 0;
  /** Bounds of the current payload in the container. */
  payloadStart = 0;
  payloadEnd = 0;
  readonly #numMessages: number;
  readonly #reader = new ProtoReader();
  #heapBytes: number;

  /**
   * @param container the entry's uncompressed payload
   * @param numMessages `numMessagesInBatch` from the entry's metadata
   * @throws ProtocolError `INVALID_BATCH` if the count is invalid or too large for the container
   */
  constructor(container: Uint8Array, numMessages: number) {
    // A message takes at least its size field and a payload size: six bytes.
    if (!Number.isInteger(numMessages) || numMessages < 0 || numMessages > container.length / 6) {
      const reason = `a batch of ${container.length} bytes cannot hold ${numMessages} messages`;
      throw new ProtocolError("INVALID_BATCH", reason, { offset: 0 });
    }
    this.#reader.reset(container, 0, container.length);
    this.container = this.#reader.buffer;
    this.#numMessages = numMessages;
    this.#heapBytes = numMessages * HEAP_BYTES.message;
  }

  /**
   * Advances to the next message and returns its metadata, or undefined at the end.
   *
   * @throws ProtocolError `INVALID_BATCH` if the container is truncated or has invalid sizes
   * @throws RangeError if the messages would not fit in memory
   */
  next(): SingleMessageMetadata | undefined {
    return this.#advance(false);
  }

  /** Like {@link next}, but faster, because it leaves out the key, the ordering key and the properties. @internal */
  skim(): Omit<SingleMessageMetadata, "partitionKey" | "orderingKey" | "properties"> | undefined {
    return this.#advance(true);
  }

  /** Returns the metadata of a message that {@link skim} has passed. @internal */
  static metadataAt(
    container: Uint8Array,
    metadataStart: number,
    payloadStart: number,
    skipsProperties: boolean = false,
  ): SingleMessageMetadata {
    return readSingleMessageMetadata(
      new ProtoReader().reset(container, metadataStart, payloadStart),
      false,
      skipsProperties,
    );
  }

  #advance(skipsKeys: boolean): SingleMessageMetadata | undefined {
    if (this.index + 1 >= this.#numMessages) return undefined;
    const reader = this.#reader;
    const limit = this.container.length;
    const start = this.payloadEnd;
    if (limit - start < 4) throw this.#invalid(`message ${this.index + 1} is missing`, start);
    const metadataStart = start + 4;
    const metadataSize = readUint32(this.container, start);
    if (metadataSize > limit - metadataStart) {
      throw this.#invalid(`metadata of ${metadataSize} bytes runs past the end`, start);
    }
    this.#heapBytes += metadataSize * HEAP_BYTES_PER_METADATA_BYTE;
    checkDecodedSize("the batch", this.#heapBytes);
    reader.pos = metadataStart;
    reader.end = metadataStart + metadataSize;
    const metadata = this.#readMetadata(metadataStart, skipsKeys);
    const payloadStart = metadataStart + metadataSize;
    if (metadata.payloadSize < 0 || metadata.payloadSize > limit - payloadStart) {
      throw this.#invalid(`payload of ${metadata.payloadSize} bytes runs past the end`, metadataStart);
    }
    this.index++;
    this.metadataStart = metadataStart;
    this.payloadStart = payloadStart;
    this.payloadEnd = payloadStart + metadata.payloadSize;
    return metadata;
  }

  /** Returns a view of the current message's payload. */
  payload(): Buffer {
    return this.container.subarray(this.payloadStart, this.payloadEnd);
  }

  #readMetadata(offset: number, skipsKeys: boolean): SingleMessageMetadata {
    try {
      return readSingleMessageMetadata(this.#reader, skipsKeys);
    } catch (cause) {
      if (!ProtocolError.isProtocolError(cause)) throw cause;
      const reason = `metadata of message ${this.index + 1}: ${cause.reason}`;
      throw new ProtocolError("INVALID_BATCH", reason, { offset: cause.offset ?? offset, cause });
    }
  }

  #invalid(reason: string, offset: number): ProtocolError {
    return new ProtocolError("INVALID_BATCH", reason, { offset });
  }
}
