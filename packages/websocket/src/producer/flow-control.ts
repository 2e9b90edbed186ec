import { allowedReplyMs, type Clock } from "@pulsewire/protocol/internal";

/** Large enough that a fast link rarely waits before it has been measured. */
const INITIAL_BYTES = 1024 * 1024;
/** Two seconds of a link with 64 kbit/s. */
const MIN_BYTES = 16 * 1024;
/** Per round trip. A traffic shaper passes a first burst at full speed, so one sample can be far too fast. */
const MAX_GROWTH = 8;

/**
 * Limits the bytes that a producer has written and the service has not read yet. They cannot be taken back, so on a
 * narrow link, retries would wait behind timed-out messages and time out too. The binary client's `UploadWindow` sets its
 * limit in the same way.
 *
 * It measures the link by the replies, because `bufferedAmount` omits the kernel's buffer and browsers have no drain event.
 *
 * A fast link raises the limit. After a timeout or an abort, it falls to what the link carries in about a third of
 * `sendTimeoutMs`. Without a send timeout, a slow link does not lower it.
 */
export class FlowControl {
  readonly #clock: Clock;
  /** By context: the frame's end in the stream, the bytes up to it that were unread, and the time of its write. */
  readonly #frames: Map<string, readonly [end: number, bytesAhead: number, startMs: number]> = new Map();
  #written = 0;
  #read = 0;
  #limit = INITIAL_BYTES;
  #connectStartMs = 0;
  #allowedMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  onConnecting(): void {
    this.#connectStartMs = this.#clock.monotonicNow();
  }

  /** Keeps the limit, because a narrow link often drops its connections. */
  onConnected(sendTimeoutMs: number): void {
    this.#frames.clear();
    this.#read = this.#written;
    this.#allowedMs = allowedReplyMs(this.#clock.monotonicNow() - this.#connectStartMs, sendTimeoutMs);
  }

  get isFull(): boolean {
    return this.#written - this.#read >= this.#limit;
  }

  awaitsReply(context: string): boolean {
    return this.#frames.has(context);
  }

  onWrite(context: string, bytes: number): void {
    this.#written += bytes;
    this.#frames.set(context, [this.#written, this.#written - this.#read, this.#clock.monotonicNow()]);
  }

  /**
   * A reply shows that the service has read its frame and all earlier ones.
   *
   * @param isLate whether its message has timed out or was aborted. Only that lowers the limit.
   */
  onReply(context: string, isLate: boolean): void {
    const frame = this.#frames.get(context);
    if (frame === undefined) return;
    const [end, bytesAhead, startMs] = frame;
    this.#frames.delete(context);
    this.#read = Math.max(this.#read, end);
    const growth = Math.min(MAX_GROWTH, this.#allowedMs / (this.#clock.monotonicNow() - startMs));
    this.#limit = Math.max(isLate ? MIN_BYTES : this.#limit, bytesAhead * growth);
  }
}
