import { allowedReplyMs, type Clock } from "@pulsewire/protocol/internal";

/** Two seconds of a link with 64 kbit/s. */
const INITIAL_BYTES = 16 * 1024;
/** Per round trip. A traffic shaper passes a first burst at full speed, so one sample can be far too fast. */
const MAX_GROWTH = 8;
/** Many probes keep a distant link busy, and the count of unread bytes accurate. */
const PROBES_PER_WINDOW = 16;

/**
 * Limits the bytes that the broker has not read yet, for a connection's producers that have had a send time out. Written
 * bytes cannot be taken back, so abandoned entries would fill a narrow link, and their retries would time out behind them.
 *
 * A PONG shows how far and how fast the broker has read. Receipts would let one topic with stalled storage block the others.
 */
export class UploadWindow {
  readonly #clock: Pick<Clock, "monotonicNow">;
  readonly #roundTripMs: number;
  readonly #ping: (onPong: () => void) => void;
  readonly #waiting: (() => void)[] = [];
  #sizeBytes = INITIAL_BYTES;
  #unreadBytes = 0;
  /** The unread bytes that no PING follows yet. */
  #unprobedBytes = 0;

  /** @param roundTripMs of the idle connection */
  constructor(clock: Pick<Clock, "monotonicNow">, roundTripMs: number, ping: (onPong: () => void) => void) {
    this.#clock = clock;
    this.#roundTripMs = roundTripMs;
    this.#ping = ping;
  }

  get isFull(): boolean {
    return this.#unreadBytes >= this.#sizeBytes;
  }

  /** A batch should be no larger, because a full one may need longer than the send timeout. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Call after writing an entry. It may be larger than the window. */
  onWritten(bytes: number, sendTimeoutMs: number): void {
    this.#unreadBytes += bytes;
    this.#unprobedBytes += bytes;
    this.#probeIfDue(sendTimeoutMs);
  }

  /** Nothing else shrinks the window. If the link was not the cause, the next PONG restores it. */
  onTimeout(sendTimeoutMs: number): void {
    this.#sizeBytes = INITIAL_BYTES;
    this.#probeIfDue(sendTimeoutMs);
  }

  /** Call only while full. Producers get their turns in the order of these calls. */
  onceOpen(callback: () => void): void {
    this.#waiting.push(callback);
  }

  #probeIfDue(sendTimeoutMs: number): void {
    const bytes = this.#unprobedBytes;
    if (bytes < this.#sizeBytes / PROBES_PER_WINDOW) return;
    this.#unprobedBytes = 0;
    const bytesAhead = this.#unreadBytes;
    const allowedMs = allowedReplyMs(this.#roundTripMs, sendTimeoutMs);
    const startMs = this.#clock.monotonicNow();
    this.#ping(() => {
      const growth = Math.min(MAX_GROWTH, allowedMs / (this.#clock.monotonicNow() - startMs));
      this.#sizeBytes = Math.max(this.#sizeBytes, bytesAhead * growth);
      this.#unreadBytes -= bytes;
      while (!this.isFull && this.#waiting.length > 0) this.#waiting.shift()?.();
    });
  }
}
