import { ProtoWriter } from "../protobuf/proto-writer.ts";
import { writeUint32 } from "../protobuf/raw-bytes.ts";
import { type SingleMessageFields, writeSingleMessageMetadata } from "./single-message-metadata.ts";

/**
 * A batch container ready for framing. The frame encoder writes its header into the `headroom` bytes before `start`,
 * which avoids copying the messages again.
 */
export interface BatchPayload {
  readonly buffer: Buffer;
  readonly start: number;
  readonly end: number;
  readonly headroom: number;
}

/** Fits a typical frame header: sizes, SEND, checksum, producer name, key and ids. */
const HEADROOM_BYTES = 512;

/**
 * Packs messages into a batch container. Each message is laid out as:
 *
 * | size | meaning               |
 * | ---- | --------------------- |
 * | 4    | metadata size         |
 * | n    | SingleMessageMetadata |
 * | n    | payload               |
 *
 * Compression and encryption apply to the whole container. A writer builds one batch. The frame shares its buffer, so
 * reuse the buffer only once the frame is no longer needed.
 */
export class BatchWriter {
  readonly #writer: ProtoWriter;
  #count = 0;

  /**
   * @param capacity initial size in bytes (default 16 KiB), or the {@link BatchWriter.memory} of a finished writer to
   * reuse. The buffer doubles as needed.
   */
  constructor(capacity: number | Buffer = 16_384) {
    const isUsable = typeof capacity !== "number" && capacity.length > HEADROOM_BYTES;
    this.#writer = new ProtoWriter(
      isUsable ? capacity : HEADROOM_BYTES + (typeof capacity === "number" ? capacity : 0),
    );
    this.#writer.pos = HEADROOM_BYTES;
  }

  /** The underlying buffer, including headroom. */
  get memory(): Buffer {
    return this.#writer.buffer;
  }

  /** Number of messages in the batch. */
  get count(): number {
    return this.#count;
  }

  /** Size of the container so far, in bytes. */
  get sizeBytes(): number {
    return this.#writer.pos - HEADROOM_BYTES;
  }

  /** Copies a message into the batch. */
  add(fields: SingleMessageFields, payload: Uint8Array): void {
    const writer = this.#writer;
    writer.ensure(4);
    const sizeAt = writer.pos;
    writer.pos += 4;
    writeSingleMessageMetadata(writer, fields, payload.length);
    writeUint32(writer.buffer, sizeAt, writer.pos - sizeAt - 4);
    writer.bytes(payload);
    this.#count++;
  }

  /** Returns the container for in-place framing. Do not add messages afterwards. */
  payload(): BatchPayload {
    const { buffer, pos } = this.#writer;
    return { buffer, start: HEADROOM_BYTES, end: pos, headroom: HEADROOM_BYTES };
  }

  /** Returns a view of the container for compression or encryption. */
  bytes(): Buffer {
    return this.#writer.buffer.subarray(HEADROOM_BYTES, this.#writer.pos);
  }
}
