import { ProtocolError } from "../errors.ts";
import { asBuffer } from "../internal/as-buffer.ts";
import { readUint32 } from "../protobuf/raw-bytes.ts";
import { DEFAULT_MAX_MESSAGE_SIZE_BYTES, FRAME_OVERHEAD_BYTES } from "./limits.ts";

const EMPTY: Buffer = Buffer.alloc(0);
/**
 * Largest initial buffer for a partial frame, unless four times the bytes received is more. The buffer grows as data
 * arrives, so a peer cannot reserve memory just by declaring a large frame.
 */
const INITIAL_BUFFER_BYTES = 64 * 1024;
/**
 * Consecutive frames up to this size share one copy, because a copy's cost hardly depends on its size. A retained frame
 * keeps no more alive than Node's buffer pool would.
 */
const SHARED_COPY_BYTES = 4000;

/**
 * The offsets of a frame's parts. The decoder reuses this object, so it is valid only during the callback.
 *
 * | offset       | size         | meaning                                           |
 * | ------------ | ------------ | ------------------------------------------------- |
 * | 0            | 4            | total size, excluding these four bytes            |
 * | 4            | 4            | command size                                      |
 * | commandStart | command size | BaseCommand                                       |
 * | commandEnd   | the rest     | payload part (SEND and MESSAGE only), up to `end` |
 */
export interface FrameView {
  readonly buffer: Buffer;
  readonly commandStart: number;
  readonly commandEnd: number;
  /** End of the frame. Equals `commandEnd` if there is no payload part. */
  readonly end: number;
}

/** Options for a {@link FrameDecoder}. */
export interface FrameDecoderOptions {
  /** The payload limit from CONNECTED. Frames may be 10 KiB larger. Default 5 MiB. */
  readonly maxMessageSizeBytes?: number;
  /**
   * Set this if the caller reuses a chunk's buffer after {@link FrameDecoder.decode} returns. Frames with a payload are
   * then copied. Default false: they may be views of the chunk.
   */
  readonly reusesChunks?: boolean;
}

/**
 * Splits a byte stream into frames, buffering at most one partial frame. It does not parse commands.
 *
 * Sizes are validated before allocating, so memory use stays within the frame limit for any input. After a
 * ProtocolError the frame boundaries are lost: the decoder rejects further input and the caller must close the
 * connection.
 */
export class FrameDecoder {
  /** May be changed between chunks, e.g. after CONNECTED. */
  maxMessageSizeBytes: number;
  readonly #reusesChunks: boolean;
  readonly #view = { buffer: EMPTY, commandStart: 0, commandEnd: 0, end: 0 };
  /** Buffers the two size fields when they are split across chunks. */
  readonly #head = Buffer.alloc(8);
  #headBytes = 0;
  /** Buffers a frame that continues in the next chunk. */
  #partial: Buffer | undefined;
  #partialBytes = 0;
  /** Full length of the partial frame. */
  #partialTotal = 0;
  #streamOffset = 0;
  #failure: ProtocolError | undefined;

  constructor(options: FrameDecoderOptions = {}) {
    this.maxMessageSizeBytes = options.maxMessageSizeBytes ?? DEFAULT_MAX_MESSAGE_SIZE_BYTES;
    this.#reusesChunks = options.reusesChunks ?? false;
  }

  /** Bytes received of the current partial frame. */
  get bufferedBytes(): number {
    return this.#partial === undefined ? this.#headBytes : this.#partialBytes;
  }

  /** Bytes allocated for the current partial frame, bounded by the frame limit. */
  get allocatedBytes(): number {
    return this.#head.length + (this.#partial?.length ?? 0);
  }

  /**
   * Consumes a chunk and calls `onFrame` for each completed frame, in order.
   *
   * @throws ProtocolError `FRAME_TOO_LARGE` or `INVALID_SIZE` with the stream offset, or any error from `onFrame`.
   * Either way, the decoder rejects further input.
   */
  decode(chunk: Uint8Array, onFrame: (frame: FrameView) => void): void {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      this.#decode(asBuffer(chunk), onFrame);
    } catch (error) {
      this.#failure = ProtocolError.isProtocolError(error)
        ? error
        : new ProtocolError("INVALID_ARGUMENT", "the frame decoder is unusable because onFrame threw", {
            cause: error,
          });
      this.#partial = undefined;
      throw error;
    }
  }

  #decode(chunk: Buffer, onFrame: (frame: FrameView) => void): void {
    let pos = this.#partial !== undefined || this.#headBytes > 0 ? this.#resume(chunk, onFrame) : 0;
    let copy = EMPTY;
    let copyStart = 0;
    while (chunk.length - pos >= 8) {
      const total = this.#checkedTotal(readUint32(chunk, pos), readUint32(chunk, pos + 4), pos);
      if (chunk.length - pos < total) break;
      if (this.#reusesChunks && pos >= copyStart + copy.length && 8 + readUint32(chunk, pos + 4) < total) {
        copy = copyFrames(chunk, pos, pos + total);
        copyStart = pos;
      }
      if (pos < copyStart + copy.length) this.#emit(copy, pos - copyStart, total, onFrame);
      else this.#emit(chunk, pos, total, onFrame);
      pos += total;
    }
    if (pos < chunk.length) this.#keep(chunk, pos);
    this.#streamOffset += chunk.length;
  }

  /** Continues a partial frame and returns the number of bytes consumed. */
  #resume(chunk: Buffer, onFrame: (frame: FrameView) => void): number {
    let pos = 0;
    if (this.#partial === undefined) {
      pos = Math.min(8 - this.#headBytes, chunk.length);
      chunk.copy(this.#head, this.#headBytes, 0, pos);
      this.#headBytes += pos;
      if (this.#headBytes < 8) return pos;
      this.#begin(this.#head, 0, pos - 8, 4 * chunk.length);
      this.#headBytes = 0;
    }
    if (this.#partial === undefined) return pos;
    const total = this.#partialTotal;
    const taken = Math.min(total - this.#partialBytes, chunk.length - pos);
    const frame = this.#ensureCapacity(this.#partial, this.#partialBytes + taken);
    chunk.copy(frame, this.#partialBytes, pos, pos + taken);
    this.#partialBytes += taken;
    if (this.#partialBytes === total) {
      this.#partial = undefined;
      this.#emit(frame, 0, frame.length, onFrame);
    }
    return pos + taken;
  }

  /** Buffers the partial frame that starts at `pos`. */
  #keep(chunk: Buffer, pos: number): void {
    const rest = chunk.length - pos;
    if (rest < 8) {
      chunk.copy(this.#head, 0, pos);
      this.#headBytes = rest;
      return;
    }
    const frame = this.#begin(chunk, pos, pos, 4 * rest);
    chunk.copy(frame, 8, pos + 8);
    this.#partialBytes = rest;
  }

  /** Allocates room for up to `bytes` of the frame at `pos` and copies its two size fields. */
  #begin(source: Buffer, pos: number, chunkOffset: number, bytes: number): Buffer {
    const total = this.#checkedTotal(readUint32(source, pos), readUint32(source, pos + 4), chunkOffset);
    // Counted down from the total, so that growing copies at most a third of the frame.
    let size = total;
    while (size > Math.max(INITIAL_BUFFER_BYTES, bytes)) size = Math.ceil(size / 4);
    const frame = Buffer.allocUnsafeSlow(size);
    source.copy(frame, 0, pos, pos + 8);
    this.#partial = frame;
    this.#partialBytes = 8;
    this.#partialTotal = total;
    return frame;
  }

  /** Grows the buffer at least fourfold if `bytes` does not fit, up to the frame's length. */
  #ensureCapacity(frame: Buffer, bytes: number): Buffer {
    if (bytes <= frame.length) return frame;
    const larger = Buffer.allocUnsafeSlow(Math.min(this.#partialTotal, Math.max(4 * frame.length, bytes)));
    frame.copy(larger, 0, 0, this.#partialBytes);
    this.#partial = larger;
    return larger;
  }

  /** Validates both size fields and returns the frame length, including the four-byte prefix. */
  #checkedTotal(totalSize: number, commandSize: number, chunkOffset: number): number {
    const offset = this.#streamOffset + chunkOffset;
    const limit = this.maxMessageSizeBytes + FRAME_OVERHEAD_BYTES;
    if (totalSize > limit) {
      const reason = `frame of ${totalSize} bytes exceeds the limit of ${limit}`;
      throw new ProtocolError("FRAME_TOO_LARGE", reason, { offset });
    }
    if (totalSize < 4) {
      throw new ProtocolError("INVALID_SIZE", `frame of ${totalSize} bytes is too short for the command size field`, {
        offset,
      });
    }
    if (commandSize > totalSize - 4) {
      const reason = `command of ${commandSize} bytes does not fit in a frame of ${totalSize} bytes`;
      throw new ProtocolError("INVALID_SIZE", reason, { offset: offset + 4 });
    }
    return totalSize + 4;
  }

  #emit(buffer: Buffer, start: number, length: number, onFrame: (frame: FrameView) => void): void {
    const view = this.#view;
    view.buffer = buffer;
    view.commandStart = start + 8;
    view.commandEnd = start + 8 + readUint32(buffer, start + 4);
    view.end = start + length;
    onFrame(view);
  }
}

/** Copies the frame at `start`, and the whole frames after it that fit. The caller validates their sizes later. */
function copyFrames(chunk: Buffer, start: number, firstEnd: number): Buffer {
  const limit = Math.min(chunk.length, start + SHARED_COPY_BYTES);
  let end = firstEnd;
  while (end + 8 <= limit) {
    const next = end + 4 + readUint32(chunk, end);
    if (next > limit) break;
    end = next;
  }
  const copy = Buffer.allocUnsafe(end - start);
  copy.set(chunk.subarray(start, end));
  return copy;
}
