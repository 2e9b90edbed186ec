import { type Clock, MAX_TIMER_MS, type TimeSlice, untilAborted } from "@pulsewire/protocol/internal";
import { type PulsarError, TimeoutError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { ResolvedBatchReceivePolicy } from "./batch-receive-policy.ts";
import type { Incoming } from "./incoming.ts";

/**
 * Implements `batchReceive()`. Concurrent calls are served in order. Messages stay in the receiver queue until the batch
 * is complete, so they cannot time out or be acknowledged before the application has them, and a seek drops them.
 */
export class BatchReceiver<T> {
  readonly #incoming: Incoming<T>;
  readonly #slice: TimeSlice;
  readonly #policy: ResolvedBatchReceivePolicy;
  readonly #clock: Clock;
  readonly #timeoutError: TimeoutError = new TimeoutError("batch receive timed out");
  #last: Promise<unknown> = Promise.resolve();

  constructor(incoming: Incoming<T>, slice: TimeSlice, policy: ResolvedBatchReceivePolicy, clock: Clock) {
    this.#incoming = incoming;
    this.#slice = slice;
    this.#policy = policy;
    this.#clock = clock;
  }

  /**
   * Collects messages until the policy is met. On abort, resolves with a partial batch, or rejects if it is empty.
   * Rejects if the queue closes.
   *
   * @param timeoutMs replaces the policy's. Unlike there, 0 does not wait.
   */
  receive(signal: AbortSignal | undefined, timeoutMs?: number): Promise<Message<T>[]> {
    const deadlineMs = this.#clock.monotonicNow() + (timeoutMs ?? (this.#policy.timeoutMs || Infinity));
    const before = this.#last;
    const collect = (): Promise<Message<T>[]> => this.#collect(deadlineMs, signal);
    const batch = this.#untilTurn(before, signal, timeoutMs).then((isTurn) => {
      if (!isTurn) return [];
      return this.#slice.mustYield() ? this.#slice.afterYield(collect) : collect();
    });
    // Wait for `before` too, so that aborting a queued call keeps the order. Drop the results to avoid retaining them.
    this.#last = Promise.allSettled([before, batch]).then(() => {});
    return batch;
  }

  /** Resolves to false if an earlier call still waits after this call's own timeout. */
  #untilTurn(before: Promise<unknown>, signal: AbortSignal | undefined, timeoutMs = Infinity): Promise<boolean> {
    const turn = untilAborted(signal, () => before).then(() => true);
    if (timeoutMs > MAX_TIMER_MS) return turn;
    return new Promise((resolve, reject) => {
      const timer = this.#clock.setTimeout(() => resolve(false), Math.max(timeoutMs, 0));
      void turn.then(resolve, reject).then(() => this.#clock.clearTimeout(timer));
    });
  }

  async #collect(deadlineMs: number, signal: AbortSignal | undefined): Promise<Message<T>[]> {
    const { queue } = this.#incoming;
    const onTimeout = (): PulsarError => this.#timeoutError;
    try {
      for (;;) {
        if (queue.closedWith !== undefined) throw queue.closedWith;
        const leftMs = deadlineMs < Infinity ? deadlineMs - this.#clock.monotonicNow() : undefined;
        if (leftMs !== undefined && leftMs <= 0) break;
        if (this.#hasFullBatch()) break;
        const queued = queue.untilQueued({ timeoutMs: leftMs, signal, onTimeout });
        for (const partition of this.#incoming.partitions()) partition.prefetchMore();
        await queued;
        this.#slice.renew();
      }
    } catch (error) {
      const batch = this.#take();
      if (batch.length === 0 && error !== this.#timeoutError) throw error;
      return batch;
    }
    // Also for an empty batch, or a loop that never waits would keep messages from arriving.
    this.#slice.start();
    return this.#take();
  }

  /** Stops counting early, so that a batch costs no more with thousands of partitions. */
  #hasFullBatch(): boolean {
    let count = 0;
    let bytes = 0;
    for (const { queuedMessages, queuedBytes } of this.#incoming.partitions()) {
      count += queuedMessages;
      bytes += queuedBytes;
      if (this.#isFull(count, bytes)) return true;
    }
    return false;
  }

  #take(): Message<T>[] {
    const { queue, interception } = this.#incoming;
    const batch: Message<T>[] = [];
    for (let bytes = 0; !this.#isFull(batch.length, bytes);) {
      const message = queue.tryTake();
      if (message === undefined) break;
      bytes += message.data.length;
      batch.push(interception?.beforeConsume(message) ?? message);
    }
    if (batch.length > 0) this.#slice.start();
    return batch;
  }

  #isFull(count: number, bytes: number): boolean {
    const { maxNumMessages, maxNumBytes } = this.#policy;
    return (maxNumMessages > 0 && count >= maxNumMessages) || (maxNumBytes > 0 && bytes >= maxNumBytes);
  }
}
