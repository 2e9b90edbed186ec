import type { Clock } from "@pulsewire/protocol/internal";

/** Less than this is never held back. */
const MIN_UNREAD_BYTES = 65_536;
/** The longest that a message should wait in the connection's buffers. */
const MAX_QUEUE_MS = 5000;
/** Per round trip. A traffic shaper passes a first burst at full speed, so one sample can be far too fast. */
const MAX_GROWTH = 8;

/**
 * Limits the bytes that one connection has written and the service has not read yet. They cannot be taken back, so on a
 * narrow link, retries would wait behind timed-out messages and time out too.
 *
 * It measures the link by the replies, because `bufferedAmount` omits the kernel's buffer and browsers have no drain event.
 */
export class FlowControl {
  readonly #clock: Clock;
  /** By context: the frame's end in the stream, and the values of `#read` and `#readAt` when it was written. */
  readonly #frames: Map<string, readonly [end: number, read: number, readAt: number]> = new Map();
  #written = 0;
  #read = 0;
  #readAt = 0;
  /** The latest sample: the service read this many bytes in this time. */
  #sampleBytes = 0;
  #sampleMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether the link can carry the unread bytes in half the time until a message's deadline. */
  allows(deadline: number): boolean {
    const unread = this.#written - this.#read;
    if (unread < MIN_UNREAD_BYTES) return true;
    const queueMs = Math.min(MAX_QUEUE_MS, (deadline - this.#clock.monotonicNow()) / 2);
    return unread < this.#sampleBytes * Math.min(MAX_GROWTH, queueMs / this.#sampleMs);
  }

  awaitsReply(context: string): boolean {
    return this.#frames.has(context);
  }

  onWrite(context: string, bytes: number): void {
    // Idle time says nothing about the link.
    if (this.#written === this.#read) this.#readAt = this.#clock.monotonicNow();
    this.#written += bytes;
    this.#frames.set(context, [this.#written, this.#read, this.#readAt]);
  }

  /** A reply shows that the service has read its frame and all earlier ones. */
  onReply(context: string): void {
    const [end, read, readAt] = this.#frames.get(context) ?? [0, 0, 0];
    this.#frames.delete(context);
    if (end <= this.#read) return;
    this.#read = end;
    this.#readAt = this.#clock.monotonicNow();
    this.#sampleBytes = end - read;
    this.#sampleMs = this.#readAt - readAt;
  }
}
