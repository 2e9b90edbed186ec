import {
  type CommandMessage,
  decodeMessageMetadata,
  type Int64,
  type MessageMetadata,
  readPayloadPart,
  verifyChecksum,
} from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/protocol/internal";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";

type QueueLimits = Pick<
  ResolvedConsumerOptions<never>,
  | "receiverQueueSize"
  | "receiverQueueSizeBytes"
  | "autoScaledReceiverQueueSizeEnabled"
  | "growsReceiverQueue"
  | "prefetchBudget"
>;

/** Smoothing factor applied per entry when the size estimate falls. Increases apply immediately. */
const SMOOTHING_FACTOR = 1 / 8;

/** An auto-scaled queue that turns over within this time is too small, if the application still has to wait. */
const FAST_TURNOVER_MS = 250;

/** The same for the default queue. One that lasts longer already covers the broker's next read. */
const DEFAULT_QUEUE_TURNOVER_MS = 50;

/** An auto-scaled queue that takes this long between two FLOWs has more permits than it needs. */
const SLOW_FLOW_MS = 500;

/** A fast application empties the default queue before the broker has read more, so that queue may grow to this size. */
const MAX_GROWN_SIZE = 8000;

/** The share of `receiverQueueSizeBytes` that a grown queue may fill. Permits cannot be taken back if sizes rise. */
const GROWN_BYTES_SHARE = 1 / 8;

/** A smaller frame is not worth a second read, so a worker keeps it. Its queue grows only as far as such frames fit. */
export const MIN_EVICTED_BYTES = 4096;

/** Apache Pulsar's Shared dispatcher stalls on chunks if its consumers have only a few permits. */
const MIN_SIZE_FOR_CHUNKS = 32;

/** A worker leaves no more permits with the broker than messages of this size fit its byte limit. */
const LARGE_MESSAGE_BYTES = 1024 * 1024;

/** That limit is lifted from this many messages a second, because it slows Apache Pulsar's Shared dispatcher severalfold. */
const HIGH_RATE = 2000;

/**
 * Tracks a consumer's flow control permits. Each permit lets the broker send one message.
 *
 * The first FLOW after SUBSCRIBE grants the whole receiver queue. Each received or dropped message releases its permit,
 * and a FLOW is due once half the queue is free. A zero-size queue grants one permit per pending receive.
 *
 * Permits ignore size, so the byte limit uses an estimate from recent messages, starting at the broker's maximum. An
 * auto-scaled queue starts at 1 and doubles whenever the application waits after the broker has used all its permits.
 * An application that keeps up hides that, by releasing each permit before the next frame is read, so a fast turnover
 * counts too. With `growsReceiverQueue`, the queue starts at `receiverQueueSize` and only a fast turnover counts.
 *
 * Permits cannot be taken back when sizes jump. So an auto-scaled queue halves again when it turns over slowly, and no
 * queue grants permits while its messages exceed the byte limit, whatever the estimate.
 *
 * Methods return the number of permits to send now. Never send 0: the broker would close the connection.
 */
export class Permits {
  /** A server's limit for this queue. */
  memory: { readonly prefetchBytes: number } | undefined;
  readonly #options: QueueLimits;
  readonly #clock: Pick<Clock, "monotonicNow">;
  readonly #maxSize: number;
  readonly #queuedBytes: () => number;
  readonly #prefetched: (() => number) | undefined;
  #rate = { sinceMs: Number.NEGATIVE_INFINITY, messages: 0, isHigh: false };
  #scaled: number;
  #minSize = 1;
  #lastFlowMs = Number.POSITIVE_INFINITY;
  /** Messages received since `#turnoverStartMs`. */
  #received = 0;
  #turnoverStartMs = Number.NEGATIVE_INFINITY;
  /** Estimated message size. 0 until first connected. */
  #messageBytes = 0;
  #largestMessageBytes = 0;
  #hasSeenMessage = false;
  #isExhausted = false;
  #queueSize: number;
  #threshold: number;
  /** Negative for a zero-size queue while the broker holds permits for pending receives. */
  #returned = 0;
  #isPaused = false;

  /**
   * @param prefetched counts the queued messages. If given, a large queue is filled in small steps.
   * @param grows whether a fast turnover lets the queue exceed `receiverQueueSize`
   */
  constructor(
    options: QueueLimits,
    clock: Pick<Clock, "monotonicNow">,
    queuedBytes: () => number = () => 0,
    prefetched?: () => number,
    grows: boolean = options.growsReceiverQueue === true,
  ) {
    this.#prefetched = prefetched;
    this.#queuedBytes = queuedBytes;
    this.#clock = clock;
    this.#options = options;
    const { receiverQueueSize, autoScaledReceiverQueueSizeEnabled: isAutoScaled } = options;
    this.#maxSize = Math.max(receiverQueueSize, grows ? MAX_GROWN_SIZE : 0);
    this.#scaled = isAutoScaled ? Math.min(1, receiverQueueSize) : receiverQueueSize;
    this.#queueSize = this.#scaled;
    this.#threshold = Math.max(1, this.#scaled >> 1);
  }

  /** The current number of messages to prefetch. */
  get targetSize(): number {
    const { receiverQueueSize, receiverQueueSizeBytes } = this.#options;
    const { limitBytes } = this;
    const fitting = Math.max(1, limitBytes / this.#messageBytes);
    const grown = Math.min(
      (receiverQueueSizeBytes * GROWN_BYTES_SHARE) / this.#largestMessageBytes,
      this.#prefetched === undefined ? MAX_GROWN_SIZE : limitBytes / MIN_EVICTED_BYTES,
    );
    return Math.floor(Math.min(this.#scaled, fitting, Math.max(receiverQueueSize, grown)));
  }

  get limitBytes(): number {
    const { receiverQueueSizeBytes, prefetchBudget } = this.#options;
    const limit = Math.min(receiverQueueSizeBytes, this.memory?.prefetchBytes ?? receiverQueueSizeBytes);
    return Math.min(limit, prefetchBudget?.availableTo(this) ?? limit);
  }

  /** Permits held by the broker or by queued messages. */
  get inUse(): number {
    return this.#queueSize - this.#returned;
  }

  /** Permits released but not yet granted. */
  get returned(): number {
    return this.#returned;
  }

  onAttached(largestMessageBytes: number): void {
    // A gateway session has a quarter of the default limit, and would otherwise start with only three permits.
    if (!this.#hasSeenMessage) this.#messageBytes = largestMessageBytes / (this.memory === undefined ? 1 : 4);
  }

  onDetached(): void {
    this.#options.prefetchBudget?.reserve(this, 0);
  }

  /** @param isLast whether this entry used the broker's last permit */
  onEntry(bytes: number, messages: number, isLast: boolean): void {
    this.#isExhausted ||= isLast && this.#options.autoScaledReceiverQueueSizeEnabled;
    this.#received += messages;
    if (this.#prefetched !== undefined) this.#measureRate(messages);
    const size = bytes / messages;
    this.#largestMessageBytes = Math.max(this.#largestMessageBytes, size);
    const isLarger = size >= this.#messageBytes || !this.#hasSeenMessage;
    this.#messageBytes = isLarger ? size : this.#messageBytes + (size - this.#messageBytes) * SMOOTHING_FACTOR;
    this.#hasSeenMessage = true;
  }

  /** Call before {@link resize}. */
  onChunk(): void {
    this.#minSize = MIN_SIZE_FOR_CHUNKS;
    this.#growTo(MIN_SIZE_FOR_CHUNKS);
  }

  /** See `IncomingPartition.shrinkPrefetch`. */
  shrink(size: number): boolean {
    if (!this.#options.autoScaledReceiverQueueSizeEnabled || this.#scaled <= Math.max(size, this.#minSize))
      return false;
    this.#scaled = this.#minSize;
    this.#isExhausted = false;
    this.#applySize();
    return true;
  }

  /** Called when a receive starts waiting. @param waiting number of pending receives */
  onWaiting(waiting: number): number {
    if (this.#turnedOverFast()) this.#growTo(this.#scaled * 2);
    else if (this.#isExhausted) this.#growTo(Math.min(this.#scaled * 2, this.#options.receiverQueueSize));
    this.#isExhausted = false;
    return this.#queueSize === 0 ? this.#demand(waiting) : this.resize();
  }

  #growTo(size: number): void {
    this.#scaled = Math.min(Math.max(this.#scaled, size), this.#maxSize);
  }

  #turnedOverFast(): boolean {
    if (this.#received < this.#scaled || this.#scaled === this.#maxSize) return false;
    const startMs = this.#turnoverStartMs;
    this.#turnoverStartMs = this.#clock.monotonicNow();
    this.#received = 0;
    const limitMs = this.#options.growsReceiverQueue === true ? DEFAULT_QUEUE_TURNOVER_MS : FAST_TURNOVER_MS;
    return this.#turnoverStartMs - startMs < limitMs;
  }

  /** Applies {@link targetSize}. After shrinking, excess permits are withheld as they are released. */
  resize(): number {
    return this.#applySize() ? this.#grant() : 0;
  }

  /** Returns whether the size changed. */
  #applySize(): boolean {
    const queueSize = this.targetSize;
    const change = queueSize - this.#queueSize;
    this.#returned += change;
    this.#queueSize = queueSize;
    this.#threshold = Math.max(1, queueSize >> 1);
    if (this.#hasSeenMessage) {
      const grownBytes = queueSize > this.#options.receiverQueueSize ? queueSize * MIN_EVICTED_BYTES : 0;
      const bytes = Math.max(this.#queuedBytes(), Math.ceil(queueSize * this.#messageBytes), grownBytes);
      this.#options.prefetchBudget?.reserve(this, bytes);
    }
    return change !== 0;
  }

  /** Resets for a new SUBSCRIBE, which voids earlier permits. @param waiting number of pending receives */
  restart(waiting = 0): number {
    this.#applySize();
    this.#returned = this.#queueSize;
    if (this.#queueSize === 0) return this.#demand(waiting);
    return this.#grant();
  }

  release(count: number, waiting = 0): number {
    this.#returned += count;
    return this.#queueSize === 0 ? this.#demand(waiting) : this.#grant();
  }

  /** Grants permits for pending receives on a zero-size queue. */
  #demand(waiting: number): number {
    if (this.#isPaused || waiting === 0) return 0;
    // A batch may have overdrawn the permits, so cover that deficit too.
    const missing = Math.max(0, waiting + this.#returned);
    this.#returned -= missing;
    return missing;
  }

  /** Grants nothing until {@link resume}. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(waiting = 0): number {
    this.#isPaused = false;
    return this.#queueSize === 0 ? this.#demand(waiting) : this.#grant();
  }

  #grant(): number {
    if (this.#returned < this.#threshold || this.#isPaused || this.#queuedBytes() > this.limitBytes) return 0;
    const step = this.#nextStep();
    if (step === 0) return 0;
    if (this.#options.autoScaledReceiverQueueSizeEnabled && this.#scaled > MIN_SIZE_FOR_CHUNKS) this.#shrinkIfSlow();
    const granted = Math.max(0, Math.min(step, this.#returned));
    this.#returned -= granted;
    return granted;
  }

  #measureRate(messages: number): void {
    const nowMs = this.#clock.monotonicNow();
    const seconds = (nowMs - this.#rate.sinceMs) / 1000;
    if (seconds < 1) this.#rate.messages += messages;
    else this.#rate = { sinceMs: nowMs, messages, isHigh: this.#rate.messages / seconds >= HIGH_RATE };
    this.#rate.isHigh ||= this.#rate.messages >= HIGH_RATE;
  }

  /** Returns the most permits to grant now. */
  #nextStep(): number {
    if (this.#prefetched === undefined || this.#rate.isHigh) return Number.POSITIVE_INFINITY;
    const max = Math.max(MIN_SIZE_FOR_CHUNKS, Math.floor(this.#options.receiverQueueSizeBytes / LARGE_MESSAGE_BYTES));
    const atBroker = this.inUse - this.#prefetched();
    return atBroker > max / 2 ? 0 : max - atBroker;
  }

  #shrinkIfSlow(): void {
    const lastMs = this.#lastFlowMs;
    this.#lastFlowMs = this.#clock.monotonicNow();
    if (this.#lastFlowMs - lastMs < SLOW_FLOW_MS) return;
    this.#scaled = Math.max(MIN_SIZE_FOR_CHUNKS, this.#scaled >> 1);
    this.#applySize();
  }
}

/** Returns the permits an entry used: one per message, except those acknowledged in its `ack_set`. */
export function permitsOf(metadata: MessageMetadata, ackSet: readonly Int64[] | undefined): number {
  const { numMessagesInBatch } = metadata;
  if (numMessagesInBatch === undefined || numMessagesInBatch < 1) return 1;
  return ackSet === undefined ? numMessagesInBatch : countOnes(ackSet, numMessagesInBatch);
}

/** Returns the permits an undecoded entry used, or 1 if its metadata is unreadable. */
export function permitsOfRawEntry(message: CommandMessage, buffer: Uint8Array, start: number, end: number): number {
  try {
    const part = readPayloadPart(buffer, start, end);
    const metadata = decodeMessageMetadata(buffer, part.metadataStart, part.metadataEnd);
    const permits = permitsOf(metadata, message.ackSet);
    // An uncompressed batch needs at least six bytes per message. The broker charges even an implausible count, unless
    // it was corrupted in transit, in which case the checksum fails.
    if (metadata.compression === undefined && permits > (end - start) / 6) verifyChecksum(buffer, part);
    return permits;
  } catch {
    return 1;
  }
}

function countOnes(words: readonly Int64[], limit: number): number {
  let count = 0;
  words.forEach((word, place) => {
    const size = Math.min(64, limit - place * 64);
    if (size > 0) for (let bits = BigInt.asUintN(size, BigInt(word)); bits !== 0n; bits &= bits - 1n) count += 1;
  });
  return count;
}
