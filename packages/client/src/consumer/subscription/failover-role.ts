import type { CommandMessage } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/protocol/internal";
import type { Deliveries } from "../acknowledgement/deliveries.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { ReceiverQueue } from "../receiving/receiver-queue.ts";

/** The broker tells both consumers of a change at once. In this time, the old one's last acknowledgements arrive. */
const TAKEOVER_MS = 100;

/** Passes one connection's messages to the receiver queue, and rewinds where a change of the Failover role needs it. */
export class FailoverRole<T> {
  readonly #partition: PartitionContext<T>;
  readonly #deliveries: Deliveries<T>;
  readonly #queue: ReceiverQueue<T>;
  #isStandby = false;
  #hasDelivered = false;
  /** Set during a takeover. */
  #timer: Timer | undefined;
  #withheld: Parameters<ReceiverQueue<T>["onMessage"]>[] = [];

  constructor(partition: PartitionContext<T>, deliveries: Deliveries<T>, queue: ReceiverQueue<T>) {
    this.#partition = partition;
    this.#deliveries = deliveries;
    this.#queue = queue;
  }

  onChange(isActive: boolean): void {
    const { taker, clock, isPersistent } = this.#partition;
    this.#isStandby = !isActive;
    if (!isActive) this.#queue.dropEarlyRetries();
    if (taker === undefined || !isPersistent) return;
    if (!isActive) this.#deliveries.invalidate("standby");
    // The broker rewinds even if the role has come back to the same consumer.
    else if (this.#hasDelivered) this.#deliveries.redeliverAll();
    this.#hasDelivered = false;
    if (!isActive || !taker.keepsOrder) return;
    clock.clearTimeout(this.#timer);
    this.#timer = clock.setTimeout(() => this.#endTakeover(), TAKEOVER_MS);
  }

  onMessage(message: CommandMessage, buffer: Uint8Array, start: number, end: number): void {
    if (message.consumerEpoch !== undefined) {
      if (this.#timer !== undefined) return void this.#withheld.push([message, buffer, start, end]);
      // Apache Pulsar can dispatch to a promoted standby before it rewinds the cursor, which skips what the previous
      // consumer left unacknowledged. A new epoch drops such messages.
      if (this.#isStandby) this.#deliveries.redeliverAll();
      this.#isStandby = false;
      this.#hasDelivered = true;
    }
    this.#queue.onMessage(message, buffer, start, end);
  }

  /** Call when the connection ends. */
  reset(): void {
    this.#partition.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#withheld = [];
    this.#isStandby = false;
    this.#hasDelivered = false;
  }

  /** Repeating a message whose successor has since been acknowledged would apply an old update last. */
  #endTakeover(): void {
    this.#timer = undefined;
    if (this.#withheld.length === 0 || this.#partition.connection === undefined) return;
    this.#deliveries.redeliverAll();
    // They are from the old epoch, so the queue only releases their permits.
    for (const frame of this.#withheld.splice(0)) this.#queue.onMessage(...frame);
  }
}
