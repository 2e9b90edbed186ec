import { type Clock, systemClock, type Timer } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import type { Message } from "../message.ts";

/** Another replica's reply is kept at least this long, in case that replica is reconnecting. */
const KEEP_MS = 5000;

type Reply = Message<Uint8Array>;
type Acknowledger = Pick<Consumer<Uint8Array>, "acknowledgeCumulative">;

/** Acknowledges the replies on a reply topic's durable subscription. */
export class ReplyBacklog {
  readonly #consumer: Acknowledger;
  readonly #clock: Clock;
  /** The replies that the timer will acknowledge. */
  #due: readonly Reply[] = [];
  /** The last held reply of each partition since the timer started. */
  readonly #latest: Map<string, Reply> = new Map();
  /** Monotonic time before which an acknowledgement could cover another replica's reply too early. */
  #keepUntilMs = Number.NEGATIVE_INFINITY;
  #timer: Timer | undefined;

  constructor(consumer: Acknowledger, clock: Clock = systemClock) {
    this.#consumer = consumer;
    this.#clock = clock;
  }

  /**
   * Call for each reply on the replica's own subscription. A replica that is alone keeps no backlog, even if it exits
   * before the broker has made it the active Failover consumer.
   */
  add(reply: Reply, isOwn: boolean): void {
    const nowMs = this.#clock.monotonicNow();
    if (!isOwn) this.#keepUntilMs = nowMs + KEEP_MS;
    if (nowMs < this.#keepUntilMs) this.hold(reply);
    else this.#acknowledge([reply]);
  }

  /** Acknowledges a reply and all earlier ones after one or two periods of `KEEP_MS`. */
  hold(reply: Reply): void {
    this.#latest.set(reply.topic, reply);
    if (this.#timer === undefined) this.#startTimer();
  }

  /** Acknowledges the held replies at once. */
  close(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#acknowledge([...this.#due, ...this.#latest.values()]);
  }

  #startTimer(): void {
    this.#timer = this.#clock.setTimeout(() => {
      this.#acknowledge(this.#due);
      this.#due = [...this.#latest.values()];
      this.#latest.clear();
      this.#timer = undefined;
      if (this.#due.length > 0) this.#startTimer();
    }, KEEP_MS);
  }

  /** A later acknowledgement covers one that fails. */
  #acknowledge(replies: readonly Reply[]): void {
    for (const { messageId } of replies) this.#consumer.acknowledgeCumulative(messageId).catch(() => {});
  }
}
