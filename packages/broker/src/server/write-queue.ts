import { nextTick, queueMicrotask } from "@pulsewire/protocol/internal";

export interface FrameSink {
  readonly writableLength: number;
  write(chunk: Uint8Array, onWritten: () => void): boolean;
  cork(): void;
  uncork(): void;
}

/** Up to this size, copying is cheaper than writing a separate chunk. */
const COPIED_BYTES = 4096;
/** Blocks start at this size and double up to the maximum. */
const FIRST_BLOCK_BYTES = COPIED_BYTES;
const MAX_BLOCK_BYTES = 65_536;
const NO_BLOCK: Buffer = Buffer.alloc(0);

/**
 * Coalesces each tick's output into one socket write, copying small chunks and passing large ones through. Tracks the
 * buffered size and notifies senders when it drains.
 */
export class WriteQueue {
  readonly #sink: FrameSink;
  readonly #highWaterMarkBytes: number;
  readonly #onWritten: () => void;
  #pieces: Buffer[] = [];
  /** Holds the copied chunks. Bytes before `#runStart` have been handed off and must not change. */
  #block = NO_BLOCK;
  #runStart = 0;
  #runEnd = 0;
  #bytes = 0;
  #isScheduled = false;
  #isHeld = false;
  #isClosed = false;
  #waiting: (() => void)[] = [];

  /** @param onWritten called after each chunk is written */
  constructor(sink: FrameSink, highWaterMarkBytes: number, onWritten: () => void) {
    this.#sink = sink;
    this.#highWaterMarkBytes = highWaterMarkBytes;
    this.#onWritten = onWritten;
  }

  /** Bytes buffered here and in the socket. */
  get queuedBytes(): number {
    return this.#bytes + this.#sink.writableLength;
  }

  get isWritable(): boolean {
    return this.queuedBytes < this.#highWaterMarkBytes;
  }

  /** Queues all or part of a frame. Do not modify the bytes afterwards. No-op after {@link close}. */
  push(bytes: Buffer): void {
    if (this.#isClosed) return;
    this.#bytes += bytes.length;
    if (bytes.length > COPIED_BYTES) {
      this.#endRun();
      this.#pieces.push(bytes);
    } else {
      if (this.#runEnd + bytes.length > this.#block.length) this.#startBlock();
      this.#block.set(bytes, this.#runEnd);
      this.#runEnd += bytes.length;
    }
    if (this.#isScheduled || this.#isHeld) return;
    this.#isScheduled = true;
    // Flush after the current callback, so that all responses to one input chunk share a write.
    nextTick(this.flush);
  }

  /** Buffers all output until {@link release}. */
  hold(): void {
    this.#isHeld = true;
  }

  release(): void {
    if (!this.#isHeld) return;
    this.#isHeld = false;
    this.flush();
  }

  /** Calls the listener once, asynchronously, when the queue is writable or closed. */
  onceWritable(listener: () => void): void {
    if (this.#isClosed || this.isWritable) queueMicrotask(listener);
    else this.#waiting.push(listener);
  }

  /** Flushes the queue and ignores further writes. */
  close(): void {
    if (this.#isClosed) return;
    this.#isHeld = false;
    this.flush();
    this.#isClosed = true;
    this.#notify();
  }

  readonly flush = (): void => {
    this.#isScheduled = false;
    if (this.#isHeld || this.#isClosed || this.#bytes === 0) return;
    this.#endRun();
    const pieces = this.#pieces;
    this.#pieces = [];
    this.#bytes = 0;
    const isSeveral = pieces.length > 1;
    if (isSeveral) this.#sink.cork();
    for (const piece of pieces) this.#sink.write(piece, this.#onChunkWritten);
    if (isSeveral) this.#sink.uncork();
  };

  /** Queues the bytes copied since the last chunk as one chunk. */
  #endRun(): void {
    if (this.#runEnd === this.#runStart) return;
    this.#pieces.push(this.#block.subarray(this.#runStart, this.#runEnd));
    this.#runStart = this.#runEnd;
  }

  #startBlock(): void {
    this.#endRun();
    const size = Math.min(Math.max(this.#block.length * 2, FIRST_BLOCK_BYTES), MAX_BLOCK_BYTES);
    this.#block = Buffer.allocUnsafeSlow(size);
    this.#runStart = 0;
    this.#runEnd = 0;
  }

  readonly #onChunkWritten = (): void => {
    if (this.#waiting.length > 0 && this.isWritable) this.#notify();
    this.#onWritten();
  };

  #notify(): void {
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    // The first sender may fill the queue, and all then wait again in the same order. Rotating gives each its turn.
    waiting.push(...waiting.splice(0, 1));
    for (const listener of waiting) queueMicrotask(listener);
  }
}
