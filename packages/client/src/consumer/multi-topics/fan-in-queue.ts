import type { Clock } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import { RingQueue } from "../../util/ring-queue.ts";
import { AsyncQueue } from "../receiving/async-queue.ts";
import type { TakeOptions } from "../receiving/waiters.ts";

export interface MessageSource<M> {
  readonly queuedMessages: number;
  tryReceive(accepts?: (message: M) => boolean): M | undefined;
}

/**
 * Reads from several queues round-robin. Messages stay in their source queue, which owns the permits and drops them on
 * a redelivery or seek. Only non-empty queues are in the rotation, so none blocks another and a take is O(1).
 */
export class FanInQueue<M, S extends MessageSource<M> = MessageSource<M>> {
  /** Maps each source to whether it is in the rotation. */
  readonly #sources: Map<S, boolean> = new Map();
  readonly #rotation: RingQueue<S> = new RingQueue();
  /** Holds pending receives only, never messages. */
  readonly #callers: AsyncQueue<M>;

  /** @param onWaiting called when a receive starts waiting */
  constructor(clock: Clock, onWaiting?: () => void) {
    this.#callers = new AsyncQueue(clock, () => {}, onWaiting);
  }

  get length(): number {
    let total = 0;
    for (const { queuedMessages } of this.#sources.keys()) total += queuedMessages;
    return total;
  }

  /** The sources that may have a message. */
  *active(): Iterable<S> {
    for (let index = 0; index < this.#rotation.length; index++) {
      const source = this.#rotation.at(index) as S;
      if (this.#sources.has(source)) yield source;
    }
  }

  /** Undefined while open. */
  get closedWith(): PulsarError | undefined {
    return this.#callers.closedWith;
  }

  get interruptions(): readonly PulsarError[] {
    return this.#callers.interruptions;
  }

  /** Rejects the oldest pending receive, or else the next one. */
  interrupt(error: PulsarError): void {
    this.#callers.interrupt(error);
  }

  withdrawInterruptions(test: (error: PulsarError) => boolean): readonly PulsarError[] {
    return this.#callers.withdrawInterruptions(test);
  }

  add(source: S): void {
    this.#sources.set(source, false);
    this.onAvailable(source);
  }

  remove(source: S): void {
    this.#sources.delete(source);
  }

  /** @param accepts can refuse the oldest message of each source */
  tryTake(accepts?: (message: M) => boolean): M | undefined {
    if (this.#callers.closedWith !== undefined || this.#callers.isInterrupted) return undefined;
    for (let left = this.#rotation.length; left > 0; left--) {
      const source = this.#rotation.shift() as S;
      if (!this.#sources.has(source)) continue;
      const message = source.tryReceive(accepts);
      if (source.queuedMessages > 0) this.#rotation.push(source);
      else this.#sources.set(source, false);
      // The source may have dropped its messages since it joined the rotation.
      if (message !== undefined) return message;
    }
    return undefined;
  }

  /** Takes the next message, waiting if necessary. */
  take(options: TakeOptions): Promise<M> {
    const isRefused = this.#callers.closedWith !== undefined || options.signal?.aborted === true;
    const message = isRefused ? undefined : this.tryTake();
    return message === undefined ? this.#callers.take(options) : Promise.resolve(message);
  }

  /** Waits until a source has another message, without taking it. */
  untilQueued(options: TakeOptions): Promise<void> {
    return this.#callers.untilQueued(options);
  }

  /** Called when a source has a message. Unregistered sources are ignored. */
  onAvailable(source: S): void {
    if (this.#sources.get(source) === false && source.queuedMessages > 0) {
      this.#sources.set(source, true);
      this.#rotation.push(source);
    }
    this.#callers.notifyQueued();
    while (this.#callers.takers > 0) {
      const message = this.tryTake();
      if (message === undefined) return;
      this.#callers.push(message);
    }
  }

  /** Rejects pending and future receives. */
  close(error: PulsarError): void {
    this.#callers.close(error);
  }
}
