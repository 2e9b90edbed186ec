import type { DeliveryWindow } from "./delivery-window.ts";

/** Limit on tracked ids that have timed out and await redelivery. */
const MAX_EXPIRED = 10_000;

/**
 * Push mode: limits the number of unacknowledged messages. A message takes one slot however often it is delivered, and
 * frees it on ack timeout, so redeliveries cannot block the window permanently.
 *
 * As in Pulsar's WebSocket service, ids are not validated: acknowledging an unknown id frees the oldest slot.
 *
 * Brokers send redeliveries first, so a client that never acknowledges receives the same messages repeatedly.
 */
export class PushWindow implements DeliveryWindow {
  readonly #size: number;
  readonly #ackTimeoutMs: number;
  readonly #onOpened: () => void;
  /** Send time by message id, oldest first. Messages without an id are keyed by a counter. */
  readonly #slots: Map<string | number, number> = new Map();
  readonly #expired: Set<string | number> = new Set();
  #timer: NodeJS.Timeout | undefined;
  #anonymous = 0;

  /**
   * @param ackTimeoutMs 0 disables the timeout
   * @param onOpened called when a timeout reopens the window
   */
  constructor(size: number, ackTimeoutMs: number, onOpened: () => void) {
    this.#size = size;
    this.#ackTimeoutMs = ackTimeoutMs;
    this.#onOpened = onOpened;
  }

  get isOpen(): boolean {
    return this.#slots.size < this.#size;
  }

  get trackedIds(): number {
    return this.#slots.size + this.#expired.size;
  }

  onDelivered(id: string | undefined): void {
    const slot = id ?? ++this.#anonymous;
    if (this.#ackTimeoutMs === 0) {
      this.#slots.set(slot, 0);
      return;
    }
    this.#expired.delete(slot);
    // Reinsert to keep the map ordered by send time.
    this.#slots.delete(slot);
    this.#slots.set(slot, performance.now());
    this.#arm(this.#ackTimeoutMs);
  }

  /** Handles both positive and negative acknowledgements. */
  onAcknowledged(id: string): void {
    if (this.#slots.delete(id) || this.#expired.delete(id)) return;
    this.#freeOldest();
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #freeOldest(): void {
    for (const slot of this.#slots.keys()) {
      this.#slots.delete(slot);
      return;
    }
  }

  #arm(delayMs: number): void {
    this.#timer ??= setTimeout(() => this.#expire(), delayMs).unref();
  }

  #expire(): void {
    this.#timer = undefined;
    const now = performance.now();
    const wasOpen = this.isOpen;
    for (const [slot, sentAt] of this.#slots) {
      const remainingMs = sentAt + this.#ackTimeoutMs - now;
      if (remainingMs > 0) {
        this.#arm(remainingMs);
        break;
      }
      this.#slots.delete(slot);
      if (this.#expired.size < MAX_EXPIRED) this.#expired.add(slot);
    }
    if (!wasOpen && this.isOpen) this.#onOpened();
  }
}
