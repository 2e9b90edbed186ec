import {
  type CommandMessage,
  decodeMessageMetadata,
  type Int64,
  type MessageMetadata,
  readPayloadPart,
  verifyChecksum,
} from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/protocol/internal";
import { MESSAGE_OVERHEAD_BYTES, PrefetchShare } from "./prefetch-budget.ts";
import { type QueueLimits, QueueSize, type WorkerQueue } from "./queue-size.ts";

/** Smoothing factor applied per entry when the size estimate falls. Increases apply immediately. */
const SMOOTHING_FACTOR = 1 / 8;

/** The share of `receiverQueueSizeBytes` that a grown queue may fill. Permits cannot be taken back if sizes rise. */
const GROWN_BYTES_SHARE = 1 / 8;

/**
 * A queue with only a part of the limit assumes this much of the largest size until its first message. It would
 * otherwise start with very few permits, and Apache Pulsar reads past delayed messages in steps of them.
 */
const FIRST_SIZE_SHARE = 1 / 4;

/** A smaller frame is not worth a second read, so a worker keeps it. Its queue grows only as far as such frames fit. */
export const MIN_EVICTED_BYTES = 4096;

/**
 * Tracks a consumer's flow control permits. Each permit lets the broker send one message.
 *
 * The first FLOW after SUBSCRIBE grants the whole receiver queue. Each received or dropped message releases its permit,
 * and a FLOW is due once half the queue is free. A zero-size queue grants one permit per pending receive.
 *
 * {@link QueueSize} decides how many messages the queue holds, within the byte limit. Permits ignore size, so that limit
 * uses an estimate from recent messages, starting at the broker's maximum. No queue grants permits while its messages
 * exceed the limit, whatever the estimate.
 *
 * Methods return the number of permits to send now. Never send 0: the broker would close the connection.
 */
export class Permits {
  /** A server's limit for this queue. */
  memory: { readonly prefetchBytes: number } | undefined;
  /** Set on a retry topic, whose queued bytes include the retries that are not due. */
  holdsEarlyRetries = false;
  readonly #options: QueueLimits;
  /** Undefined if the queue has its limit to itself. */
  readonly #share: PrefetchShare | undefined;
  readonly #wanted: QueueSize;
  readonly #queuedBytes: () => number;
  readonly #isWorker: boolean;
  /** Estimated message size. 0 until first connected. */
  #messageBytes = 0;
  #largestMessageBytes = 0;
  #hasSeenMessage = false;
  #hasSeenChunk = false;
  #isDetached = false;
  #queueSize: number;
  #threshold: number;
  /** Negative for a zero-size queue while the broker holds permits for pending receives. */
  #returned = 0;
  #isPaused = false;

  constructor(
    options: QueueLimits,
    clock: Pick<Clock, "monotonicNow">,
    queuedBytes: () => number = () => 0,
    worker?: WorkerQueue,
  ) {
    this.#options = options;
    this.#share = options.prefetchBudget && new PrefetchShare(options.prefetchBudget);
    this.#wanted = new QueueSize(options, clock, worker);
    this.#queuedBytes = queuedBytes;
    this.#isWorker = worker !== undefined;
    this.#queueSize = this.#wanted.size;
    this.#threshold = Math.max(1, this.#queueSize >> 1);
  }

  /** The current number of messages to prefetch. */
  get targetSize(): number {
    const { receiverQueueSize, receiverQueueSizeBytes } = this.#options;
    const { limitBytes } = this;
    const fitting = Math.max(1, this.#fittingIn(limitBytes));
    const grown = Math.min(
      (receiverQueueSizeBytes * GROWN_BYTES_SHARE) / this.#largestMessageBytes,
      this.#isWorker ? limitBytes / MIN_EVICTED_BYTES : Number.POSITIVE_INFINITY,
    );
    return Math.floor(Math.min(this.#wanted.size, fitting, Math.max(receiverQueueSize, grown)));
  }

  get limitBytes(): number {
    const share = this.#share;
    if (share === undefined) return this.#ownLimitBytes;
    if (this.#options.autoScaledReceiverQueueSizeEnabled) return Math.min(this.#ownLimitBytes, share.onDemandBytes);
    // Apache Pulsar's Shared dispatcher stalls on chunks if its consumers have only a few permits.
    return Math.min(this.#ownLimitBytes, Math.max(share.fixedBytes, this.#hasSeenChunk ? share.onDemandBytes : 0));
  }

  /** The limit for messages that have already arrived. A share can shrink after its permits were sent. */
  get roomBytes(): number {
    return Math.max(this.limitBytes, Math.min(this.#ownLimitBytes, this.#share?.unusedBytes ?? 0));
  }

  get #ownLimitBytes(): number {
    const { receiverQueueSizeBytes } = this.#options;
    return Math.min(receiverQueueSizeBytes, this.memory?.prefetchBytes ?? receiverQueueSizeBytes);
  }

  get #hasFixedShare(): boolean {
    return this.#share !== undefined && !this.#options.autoScaledReceiverQueueSizeEnabled;
  }

  #fittingIn(limitBytes: number): number {
    const bytes = this.#messageBytes;
    if (!this.#hasFixedShare) return limitBytes / bytes;
    const assumedBytes = this.#hasSeenMessage ? bytes + MESSAGE_OVERHEAD_BYTES : bytes * FIRST_SIZE_SHARE;
    return Math.min(this.#ownLimitBytes / bytes, limitBytes / assumedBytes);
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
    if (this.#hasSeenMessage) return;
    this.#messageBytes = largestMessageBytes * (this.memory === undefined ? 1 : FIRST_SIZE_SHARE);
  }

  onDetached(): void {
    this.#isDetached = true;
    this.#share?.setQueued(0);
    this.#share?.setReserved(0);
  }

  /** @param isLast whether this entry used the broker's last permit */
  onEntry(bytes: number, messages: number, isLast: boolean): void {
    this.#wanted.onReceived(messages, isLast);
    this.#share?.onEntry(bytes, messages);
    const size = bytes / messages;
    this.#largestMessageBytes = Math.max(this.#largestMessageBytes, size);
    const isLarger = size >= this.#messageBytes || !this.#hasSeenMessage;
    this.#messageBytes = isLarger ? size : this.#messageBytes + (size - this.#messageBytes) * SMOOTHING_FACTOR;
    this.#hasSeenMessage = true;
  }

  /** Call before {@link resize}. */
  onChunk(): void {
    this.#hasSeenChunk = true;
    this.#wanted.onChunk();
  }

  /** See `IncomingPartition.shrinkPrefetch`. */
  shrink(size: number): boolean {
    const hasShrunk = this.#wanted.shrink(size);
    if (hasShrunk) this.#applySize();
    return hasShrunk;
  }

  /** Called when a receive starts waiting. @param waiting number of pending receives */
  onWaiting(waiting: number): number {
    this.#wanted.onWaiting();
    return this.#queueSize === 0 ? this.#demand(waiting) : this.resize();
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
    if (this.#share !== undefined && this.#hasSeenMessage && !this.#isDetached) {
      const queuedBytes = this.#queuedBytes();
      const grownBytes = queueSize > this.#options.receiverQueueSize ? queueSize * MIN_EVICTED_BYTES : 0;
      // The broker keeps its permits when the queue shrinks.
      const permits = Math.max(queueSize, this.inUse);
      const messageBytes = this.#messageBytes + (this.#hasFixedShare ? MESSAGE_OVERHEAD_BYTES : 0);
      this.#share.setQueued(queuedBytes);
      this.#share.setReserved(Math.max(queuedBytes, Math.ceil(permits * messageBytes), grownBytes));
    }
    return change !== 0;
  }

  /**
   * Resets for a new SUBSCRIBE, which voids earlier permits.
   *
   * @param waiting number of pending receives
   * @param kept number of queued messages that still hold a permit
   */
  restart(waiting = 0, kept = 0): number {
    this.#isDetached = false;
    this.#returned = this.#queueSize - kept;
    this.#applySize();
    if (this.#queueSize === 0) return this.#demand(waiting);
    return this.#grant();
  }

  release(count: number, waiting = 0): number {
    this.#returned += count;
    this.#share?.setQueued(this.#queuedBytes());
    return this.#queueSize === 0 ? this.#demand(waiting) : this.#grant();
  }

  /** Reverts {@link release}, for messages that join the queue after their permits were released. */
  takeBack(count: number): void {
    this.#returned -= count;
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
    // A consumer starts paused, and has added its other queues since.
    if (this.#share !== undefined) this.#applySize();
    return this.#queueSize === 0 ? this.#demand(waiting) : this.#grant();
  }

  #grant(): number {
    if (this.#returned < this.#threshold || this.#isPaused) return 0;
    // Early retries can wait for hours. A share that is small for a moment must not hold up the later ones that long.
    const limitBytes = this.holdsEarlyRetries && this.#hasFixedShare ? this.#ownLimitBytes : this.limitBytes;
    if (this.#queuedBytes() > limitBytes) return 0;
    if (this.#wanted.onFlow()) this.#applySize();
    const granted = Math.max(0, this.#returned);
    this.#returned -= granted;
    return granted;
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
