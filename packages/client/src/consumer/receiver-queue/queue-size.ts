export interface QueueSizeOptions {
  /** In messages. 0 disables prefetching. */
  readonly receiverQueueSize: number;
  readonly receiverQueueSizeBytes: number;
  readonly autoScaledReceiverQueueSizeEnabled: boolean;
}

/** Smoothing factor applied per entry when the size estimate falls. Increases apply immediately. */
const SMOOTHING_FACTOR = 1 / 8;

/**
 * Computes how many messages to prefetch within the count and byte limits. Permits ignore size, so it is estimated from
 * recent messages, starting at the broker's maximum. An auto-scaled queue starts at 1 and doubles whenever the
 * application waits after the broker has used all its permits.
 */
export class QueueSize {
  readonly #options: QueueSizeOptions;
  #scaled: number;
  /** Estimated message size. 0 until first connected. */
  #messageBytes = 0;
  #hasSeenMessage = false;
  #isExhausted = false;

  constructor(options: QueueSizeOptions) {
    this.#options = options;
    const { receiverQueueSize, autoScaledReceiverQueueSizeEnabled } = options;
    this.#scaled = autoScaledReceiverQueueSizeEnabled ? Math.min(1, receiverQueueSize) : receiverQueueSize;
  }

  /** The current number of messages to prefetch. */
  get messages(): number {
    const { receiverQueueSizeBytes } = this.#options;
    if (this.#messageBytes * this.#scaled <= receiverQueueSizeBytes) return this.#scaled;
    return Math.max(1, Math.floor(receiverQueueSizeBytes / this.#messageBytes));
  }

  onAttached(largestMessageBytes: number): void {
    if (!this.#hasSeenMessage) this.#messageBytes = largestMessageBytes;
  }

  /** @param isLast whether this entry used the broker's last permit */
  onEntry(bytes: number, messages: number, isLast: boolean): void {
    this.#isExhausted ||= isLast;
    const size = bytes / messages;
    const isLarger = size >= this.#messageBytes || !this.#hasSeenMessage;
    this.#messageBytes = isLarger ? size : this.#messageBytes + (size - this.#messageBytes) * SMOOTHING_FACTOR;
    this.#hasSeenMessage = true;
  }

  /** Called when a receive starts waiting. */
  onWaiting(): void {
    if (!this.#isExhausted) return;
    this.#isExhausted = false;
    this.#scaled = Math.min(this.#scaled * 2, this.#options.receiverQueueSize);
  }
}
