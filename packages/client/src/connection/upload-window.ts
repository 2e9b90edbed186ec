/** Two seconds of a link with 64 kbit/s. */
const INITIAL_BYTES = 16 * 1024;
/** The window grows by this share of what the broker reads, so the next timeout abandons at most that share of the link's time. */
const GROWTH = 1 / 8;
/** Several probes keep a distant link busy while the oldest is answered. */
const PROBES_PER_WINDOW = 4;

/**
 * Limits the bytes that the broker has not read yet, for a connection's producers that have had a send time out. Written
 * bytes cannot be taken back, so abandoned entries would fill a narrow link, and their retries would time out behind them.
 *
 * A PONG shows how far the broker has read. Receipts would let one topic with stalled storage block the others.
 */
export class UploadWindow {
  readonly #ping: (onPong: () => void) => void;
  readonly #waiting: (() => void)[] = [];
  #sizeBytes = INITIAL_BYTES;
  #unreadBytes = 0;
  /** The unread bytes that no PING follows yet. */
  #unprobedBytes = 0;

  constructor(ping: (onPong: () => void) => void) {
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
  onWritten(bytes: number): void {
    this.#unreadBytes += bytes;
    this.#unprobedBytes += bytes;
    this.#probeIfDue();
  }

  /** Call when a send times out. */
  reset(): void {
    this.#sizeBytes = INITIAL_BYTES;
    this.#probeIfDue();
  }

  /** Call only while full. Producers get their turns in the order of these calls. */
  onceOpen(callback: () => void): void {
    this.#waiting.push(callback);
  }

  #probeIfDue(): void {
    const bytes = this.#unprobedBytes;
    if (bytes < this.#sizeBytes / PROBES_PER_WINDOW) return;
    this.#unprobedBytes = 0;
    this.#ping(() => {
      this.#unreadBytes -= bytes;
      this.#sizeBytes += bytes * GROWTH;
      while (!this.isFull && this.#waiting.length > 0) this.#waiting.shift()?.();
    });
  }
}
