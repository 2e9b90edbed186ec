import { rejectedLater, type TimeSlice } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import type { MessageQueue } from "./async-queue.ts";
import type { TakeOptions } from "./waiters.ts";

/**
 * A queue as the application sees it. A call that must wait for the event loop takes its message only afterwards, so a
 * close, seek or abort in between finds the message still queued.
 */
export class YieldingQueue<M> implements MessageQueue<M> {
  readonly #queue: MessageQueue<M>;
  readonly #slice: TimeSlice;

  constructor(queue: MessageQueue<M>, slice: TimeSlice) {
    this.#queue = queue;
    this.#slice = slice;
  }

  get closedWith(): PulsarError | undefined {
    return this.#queue.closedWith;
  }

  /** Also returns undefined if the event loop must run first. */
  tryTake(): M | undefined {
    return this.#slice.mustYield() ? undefined : this.#takeQueued();
  }

  take(options: TakeOptions): Promise<M> {
    const refusal = refusalOf(this.#queue, options.signal);
    if (refusal !== undefined) return refusal;
    if (this.#slice.mustYield()) return this.#slice.afterYield(() => this.take(options));
    const message = this.#takeQueued();
    if (message !== undefined) return Promise.resolve(message);
    const taken = this.#queue.take(options);
    taken.then(this.#slice.renew, () => {});
    return taken;
  }

  #takeQueued(): M | undefined {
    const message = this.#queue.tryTake();
    if (message !== undefined) this.#slice.start();
    return message;
  }
}

/** Returns the result of a call that a close or an abort has already decided. */
export function refusalOf(
  { closedWith }: Pick<MessageQueue<unknown>, "closedWith">,
  signal: AbortSignal | undefined,
): Promise<never> | undefined {
  if (closedWith !== undefined) return rejectedLater(closedWith);
  return signal?.aborted === true ? rejectedLater(signal.reason) : undefined;
}
