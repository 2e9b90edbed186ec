import { nextTick, queueMicrotask } from "@pulsewire/protocol/internal";
import type { Transport } from "./dialer.ts";

// Backpressure threshold, large enough for several full batches.
const HIGH_WATER_BYTES = 1024 * 1024;
// Sending this at once lets the broker work while the next frames are encoded. Smaller writes cost both sides more.
const FLUSH_BYTES = 64 * 1024;

/** Coalesces the small frames of one tick into a single system call and signals backpressure. */
export class WriteQueue {
  readonly #transport: Transport;
  readonly #onWrite: (() => void) | undefined;
  #isCorked = false;
  #corkedBytes = 0;
  #isClosed = false;
  #waiting: (() => void)[] = [];

  /** @param onWrite called once for all the frames that share a system call */
  constructor(transport: Transport, onWrite?: () => void) {
    this.#transport = transport;
    this.#onWrite = onWrite;
  }

  /** Bytes not yet flushed to the operating system. */
  get queuedBytes(): number {
    return this.#transport.queuedBytes;
  }

  /** Whether the queue has reached the high-water mark. */
  get isFull(): boolean {
    return this.#transport.queuedBytes >= HIGH_WATER_BYTES;
  }

  /** Queues a frame, or drops it after {@link close}. Returns false at the high-water mark. */
  write(frame: Uint8Array, isUrgent = false): boolean {
    if (this.#isClosed) return true;
    if (!this.#isCorked) {
      this.#isCorked = true;
      this.#onWrite?.();
      this.#transport.cork();
      // Runs after the current callback and its promise reactions, so all replies to one chunk share a write.
      nextTick(this.#uncork);
    }
    this.#transport.write(frame);
    this.#corkedBytes += frame.length;
    if (isUrgent || this.#corkedBytes >= FLUSH_BYTES) this.#uncork();
    return !this.isFull;
  }

  /** Calls back once the transport drains, or in a microtask if it has room now. Does nothing after {@link close}. */
  onceDrained(callback: () => void): void {
    if (this.#isClosed) return;
    if (this.isFull) this.#waiting.push(callback);
    else queueMicrotask(callback);
  }

  onDrain(): void {
    const callbacks = this.#waiting;
    if (callbacks.length === 0) return;
    this.#waiting = [];
    for (const callback of callbacks) queueMicrotask(callback);
  }

  /** Flushes the writes of the current tick and drops later ones. */
  close(): void {
    if (this.#isClosed) return;
    this.#uncork();
    this.#isClosed = true;
    this.#waiting = [];
  }

  readonly #uncork = (): void => {
    if (!this.#isCorked) return;
    this.#isCorked = false;
    this.#corkedBytes = 0;
    this.#transport.uncork();
  };
}
