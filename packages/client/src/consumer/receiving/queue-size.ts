import type { Clock } from "@pulsewire/protocol/internal";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";

export type QueueLimits = Pick<
  ResolvedConsumerOptions<never>,
  | "receiverQueueSize"
  | "receiverQueueSizeBytes"
  | "autoScaledReceiverQueueSizeEnabled"
  | "growsReceiverQueue"
  | "prefetchBudget"
>;

/** The settings of a worker's auto-scaled queue. */
export interface WorkerQueue {
  /**
   * The queue's share of the worker's `concurrency`. That is divided among its topics and partitions, and its retry
   * topic gets as many. With `topicsPattern`, each partition has one.
   */
  readonly slots: number;
  /** See `MessageTaker.growsQueue`. */
  readonly grows: boolean;
  /** The round trip that the queue should hide. */
  readonly roundTripMs: () => number;
}

/** A fast turnover of an auto-scaled queue. */
const FAST_MS = 250;
/** A fast turnover of a consumer's default queue. One that lasts longer already covers the broker's next read. */
const DEFAULT_QUEUE_FAST_MS = 50;
/** An auto-scaled queue halves if a turnover takes this long. */
const SLOW_MS = 1000;
/** From this many messages a second, a small queue slows Apache Pulsar's Shared dispatcher severalfold. */
const HIGH_RATE = 2000;

/** Apache Pulsar's Shared dispatcher stalls on chunks if its consumers have only a few permits. */
const MIN_SIZE_FOR_CHUNKS = 32;
/** A small queue stays within its byte limit with messages of this size. */
const LARGE_MESSAGE_BYTES = 1024 * 1024;
const MAX_GROWN_SIZE = 8000;

/**
 * Decides how many messages a receiver queue should hold. A larger queue hides the round trip to the broker. But permits
 * cannot be taken back, so it also takes more messages if they suddenly get larger or slower. A turnover is the time in
 * which a whole queue of messages arrives.
 *
 * - A fixed queue starts at `receiverQueueSize`, and an auto-scaled one at 1. Until its first message, a worker's holds one
 *   message for each slot, because Apache Pulsar reads past delayed messages in steps of the permits.
 * - A queue doubles if the application waits after a fast turnover, or after the broker has used all its permits. Only a
 *   default queue grows past `receiverQueueSize`, and only on a fast turnover.
 * - An auto-scaled queue halves on a slow turnover.
 * - A worker's queue is small, 64 by default, unless its rate is high. A small queue allows fewer messages a second the
 *   further away the broker is, so the rate that counts as high falls with the round trip.
 */
export class QueueSize {
  #size: number;
  readonly #options: QueueLimits;
  readonly #clock: Pick<Clock, "monotonicNow">;
  readonly #worker: WorkerQueue | undefined;
  readonly #smallSize: number;
  readonly #maxSize: number;
  #minSize = 1;
  #hasReceived = false;
  #isExhausted = false;
  #turnover = { sinceMs: Number.NEGATIVE_INFINITY, messages: 0 };
  #rate = { sinceMs: Number.NEGATIVE_INFINITY, messages: 0, isHigh: false };
  #lastFlowMs = Number.POSITIVE_INFINITY;

  constructor(options: QueueLimits, clock: Pick<Clock, "monotonicNow">, worker?: WorkerQueue) {
    this.#options = options;
    this.#clock = clock;
    this.#worker = worker;
    const { receiverQueueSize, receiverQueueSizeBytes, autoScaledReceiverQueueSizeEnabled: isAutoScaled } = options;
    const fitting = Math.floor(receiverQueueSizeBytes / LARGE_MESSAGE_BYTES);
    this.#smallSize = Math.max(MIN_SIZE_FOR_CHUNKS, fitting, worker?.slots ?? 0);
    this.#maxSize = Math.max(receiverQueueSize, (worker?.grows ?? options.growsReceiverQueue) ? MAX_GROWN_SIZE : 0);
    this.#size = isAutoScaled ? Math.min(1, receiverQueueSize) : receiverQueueSize;
  }

  get size(): number {
    if (this.#hasReceived || this.#worker === undefined) return this.#size;
    return Math.max(this.#size, Math.min(this.#worker.slots, this.#options.receiverQueueSize));
  }

  /** @param isLast whether these messages used the broker's last permit */
  onReceived(messages: number, isLast: boolean): void {
    this.#hasReceived = true;
    this.#isExhausted ||= isLast && this.#options.autoScaledReceiverQueueSizeEnabled;
    this.#turnover.messages += messages;
    if (this.#worker === undefined) return;
    // The broker's own time for each message, and two round trips for each small queue.
    const highRate = 1000 / (1000 / HIGH_RATE + (2 * this.#worker.roundTripMs()) / this.#smallSize);
    if (!this.#measureRate(messages, highRate)) this.#size = Math.min(this.#size, this.#smallSize);
  }

  onChunk(): void {
    this.#minSize = MIN_SIZE_FOR_CHUNKS;
    this.#growTo(MIN_SIZE_FOR_CHUNKS);
  }

  /** Called when a receive starts waiting. */
  onWaiting(): void {
    if (this.#turnedOverFast()) this.#growTo(this.#size * 2);
    else if (this.#isExhausted) this.#growTo(Math.min(this.#size * 2, this.#options.receiverQueueSize));
    this.#isExhausted = false;
  }

  /** Called before each FLOW, which follows half a turnover. Returns whether the queue has shrunk. */
  onFlow(): boolean {
    if (!this.#options.autoScaledReceiverQueueSizeEnabled || this.#size <= MIN_SIZE_FOR_CHUNKS) return false;
    const lastMs = this.#lastFlowMs;
    this.#lastFlowMs = this.#clock.monotonicNow();
    if (this.#lastFlowMs - lastMs < SLOW_MS / 2) return false;
    this.#size = Math.max(MIN_SIZE_FOR_CHUNKS, this.#size >> 1);
    return true;
  }

  /** See `IncomingPartition.shrinkPrefetch`. */
  shrink(size: number): boolean {
    if (!this.#options.autoScaledReceiverQueueSizeEnabled || this.#size <= Math.max(size, this.#minSize)) return false;
    this.#size = this.#minSize;
    this.#isExhausted = false;
    return true;
  }

  #growTo(size: number): void {
    const isSmall = this.#worker !== undefined && !this.#rate.isHigh;
    this.#size = Math.min(Math.max(this.#size, isSmall ? Math.min(size, this.#smallSize) : size), this.#maxSize);
  }

  #turnedOverFast(): boolean {
    const { sinceMs, messages } = this.#turnover;
    if (messages < this.#size || this.#size === this.#maxSize) return false;
    this.#turnover = { sinceMs: this.#clock.monotonicNow(), messages: 0 };
    const fastMs = this.#options.growsReceiverQueue === true ? DEFAULT_QUEUE_FAST_MS : FAST_MS;
    // No turnover is faster than a round trip.
    return this.#turnover.sinceMs - sinceMs < Math.max(fastMs, 2 * (this.#worker?.roundTripMs() ?? 0));
  }

  /** Returns whether the rate is high. A burst counts as soon as it has a second's worth of messages. */
  #measureRate(messages: number, highRate: number): boolean {
    const nowMs = this.#clock.monotonicNow();
    const seconds = (nowMs - this.#rate.sinceMs) / 1000;
    if (seconds < 1) this.#rate.messages += messages;
    else this.#rate = { sinceMs: nowMs, messages, isHigh: this.#rate.messages / seconds >= highRate };
    this.#rate.isHigh ||= this.#rate.messages >= highRate;
    return this.#rate.isHigh;
  }
}
