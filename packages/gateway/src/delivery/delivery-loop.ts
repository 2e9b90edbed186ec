import type { Message } from "@pulsewire/client";
import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { Peer } from "../peer/peer.ts";
import { type DefinedReading, payloadOf } from "../topics/defined-reading.ts";
import type { DeliveryWindow } from "./delivery-window.ts";
import { encodeDelivery } from "./encode-delivery.ts";

export interface DeliveryLoopOptions {
  readonly peer: Peer;
  readonly window: DeliveryWindow;
  readonly receive: () => Promise<Message<Uint8Array>>;
  readonly hasQueued?: (() => boolean) | undefined;
  /** Whether the client asked for `isNull`. */
  readonly reportsNull: boolean;
  readonly reading?: DefinedReading | undefined;
  /** Called with each message before it is sent. */
  readonly onMessage?: ((message: Message<Uint8Array>, id: string) => void) | undefined;
  /** Called when receiving fails permanently. */
  readonly onFailed: (error: unknown) => void;
}

/** Sends a consumer's messages to a client, respecting its delivery window and socket backpressure. */
export class DeliveryLoop {
  readonly #options: DeliveryLoopOptions;
  /** The partitions whose latest delivery was not the last of its batch. */
  readonly #openBatches: Set<string> = new Set();
  #isRunning = false;
  #isStopped = false;
  #delivered = 0;

  constructor(options: DeliveryLoopOptions) {
    this.#options = options;
  }

  /** Number of messages sent, including redeliveries. */
  get delivered(): number {
    return this.#delivered;
  }

  get isWithinBatch(): boolean {
    // A redelivered batch may lack its last messages.
    return this.#openBatches.size > 0 && this.#options.hasQueued?.() === true;
  }

  /** Resumes delivery. Call whenever the window may have opened. */
  run(): void {
    if (this.#isRunning || !this.#options.window.isOpen) return;
    this.#isRunning = true;
    // `#isRunning` stays true after an error, so a failed loop never restarts.
    this.#deliver().catch(this.#options.onFailed);
  }

  /**
   * Ends delivery after the current batch, since a broker without batch index acknowledgement would repeat all of it. A
   * receive that is already waiting still delivers its message, whose ack timeout would run otherwise.
   */
  stop(): void {
    this.#isStopped = true;
  }

  async #deliver(): Promise<void> {
    const { peer, window, receive } = this.#options;
    // A variable here would keep the last message alive while the session is idle.
    while (window.isOpen && peer.isOpen && (!this.#isStopped || this.isWithinBatch)) await receive().then(this.#send);
    this.#isRunning = false;
  }

  readonly #send = (message: Message<Uint8Array>): Promise<void> | undefined => {
    const { peer, window, onMessage, reportsNull, reading } = this.#options;
    const { messageId, topic } = message;
    const id = messageId.toBase64();
    onMessage?.(message, id);
    window.onDelivered(isNonPersistent(topic) ? undefined : id);
    if (messageId.batchIndex + 1 < messageId.batchSize) this.#openBatches.add(topic);
    else this.#openBatches.delete(topic);
    this.#delivered += 1;
    const isNull = (reportsNull && message.isNull) || undefined;
    return peer.deliver(encodeDelivery(message, id, payloadOf(message, reading), { isNull }));
  };
}
