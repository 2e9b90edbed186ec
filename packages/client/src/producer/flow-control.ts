import { queueMicrotask, SEND_HEAP_IS_FULL, type SendAccount } from "@pulsewire/protocol/internal";
import type { PulsarErrorContext } from "../errors.ts";
import { MemoryBufferIsFullError, ProducerQueueIsFullError } from "../errors.ts";
import { BusyMap } from "../util/busy-map.ts";
import type { Limiter } from "../util/limiter.ts";
import { RingQueue } from "../util/ring-queue.ts";
import { SEND_COST_BYTES } from "./heap-costs.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import { oldestOf } from "./send-timer.ts";

/** A blocked message, or a flush marker that must follow the messages before it. */
type Waiting = OutgoingMessage | (() => void);

/** A tenant may hold this many times the free memory, so a lone one gets three quarters of the limit. */
const SHARE_OF_FREE = 3;

const OR_WAIT = "or set blockIfQueueFull to wait for room";
const HEAP_IS_FULL = `${SEND_HEAP_IS_FULL}; with blockIfQueueFull, sendMany() to one topic waits for room`;

const isHalfOf = (limit: number, used: number): boolean => limit > 0 && 2 * used >= limit;

/**
 * Limits a producer's pending messages and bytes, and queues blocked sends.
 *
 * No message overtakes a blocked one, so messages are published in `send()` order. Every accepted message must be
 * passed to {@link release} exactly once, whatever its outcome. Blocked messages hold no capacity, but they
 * count against the heap like the accepted ones.
 */
export class FlowControl {
  /** Called when a blocked message has been accepted. It must not send. */
  onAccepted: (() => void) | undefined = undefined;
  /** Set for a tenant's topic. If it is stuck, it must not take all of the memory that the other tenants need. */
  leavesMemory = false;
  /** Counts the messages against the heap. Unset if the owner does that. */
  account: SendAccount | undefined = undefined;
  /** Returns the number of entries, plus that of the accepted messages that are not in one yet. */
  countEntries: () => number = () => this.#pendingMessages;
  readonly #memory: Limiter;
  readonly #onUnblocked: (message: OutgoingMessage) => void;
  readonly #onFlushBlocked: () => void;
  #maxPendingMessages: number;
  /** May still contain withdrawn messages, because removing one from the middle takes linear time. */
  readonly #waiting: RingQueue<Waiting> = new RingQueue();
  /** The messages in `#waiting` that have not been withdrawn. */
  readonly #blocked: BusyMap<OutgoingMessage, OutgoingMessage> = new BusyMap();
  /** A pending memory reservation for the first blocked message. */
  #acquisition: { readonly abort: AbortController; readonly message: OutgoingMessage } | undefined;
  #isDraining = false;
  #flushMarkers = 0;
  #pendingMessages = 0;
  #pendingBytes = 0;
  #pendingHeapBytes = 0;
  #blockedHeapBytes = 0;
  /** This queue's part of the account. */
  #countedBytes = 0;
  /** Shared by refusals in a row. A burst would otherwise fill the heap with stack traces. */
  #refusal: ProducerQueueIsFullError | MemoryBufferIsFullError | undefined;

  /**
   * @param memory the limit shared by the client's producers
   * @param maxPendingMessages 0 for no limit
   * @param onUnblocked receives a blocked message once it has capacity. Must not throw.
   * @param onFlushBlocked called when a flush is stuck behind blocked messages. Sending the open batch frees capacity.
   */
  constructor(
    memory: Limiter,
    maxPendingMessages: number,
    onUnblocked: (message: OutgoingMessage) => void,
    onFlushBlocked: () => void,
  ) {
    this.#memory = memory;
    this.#maxPendingMessages = maxPendingMessages;
    this.#onUnblocked = onUnblocked;
    this.#onFlushBlocked = onFlushBlocked;
  }

  /** Lowering the limit does not affect messages already accepted. */
  setMaxPendingMessages(limit: number): void {
    this.#maxPendingMessages = limit;
    if (this.#waiting.length > 0) this.#drain();
  }

  /** Messages that are accepted but not yet settled. */
  get pendingMessages(): number {
    return this.#pendingMessages;
  }

  /** Memory charged for the pending messages. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** Messages blocked waiting for capacity. */
  get waitingMessages(): number {
    return this.#blocked.size;
  }

  /** Whether half of the pending messages or of the client's memory is in use. */
  get isHalfFull(): boolean {
    return isHalfOf(this.#maxPendingMessages, this.#pendingMessages) || isHalfOf(this.#memory.limit, this.#memory.used);
  }

  /** Reserves capacity for a message. Returns false if there is none, or if other messages are waiting. */
  tryAcquire(message: OutgoingMessage): boolean {
    if (this.#waiting.length > 0 || !this.#hasSlot() || this.account?.admits(message.heapBytes) === false) return false;
    if (!this.#memory.tryAcquire(message.sizeBytes)) return false;
    this.#addPending(message);
    return true;
  }

  /** Whether the heap has room for the message to {@link wait}. */
  mayWait(message: OutgoingMessage): boolean {
    return this.account?.admits(message.waitingHeapBytes) !== false;
  }

  /** Returns the error for a send that is neither accepted nor may wait. */
  fullError(
    context: PulsarErrorContext,
    isHeapFull: boolean = this.account?.isRefusing === true,
  ): ProducerQueueIsFullError | MemoryBufferIsFullError {
    const isQueueFull = !isHeapFull && !this.#hasSlot() && !this.#hasItsShare();
    const text = isHeapFull ? HEAP_IS_FULL : this.#describeLimit(isQueueFull);
    if (this.#refusal?.message !== text)
      this.#refusal = new (isQueueFull ? ProducerQueueIsFullError : MemoryBufferIsFullError)(text, context);
    return this.#refusal;
  }

  #describeLimit(isQueueFull: boolean): string {
    if (isQueueFull)
      return `the producer queue is full: ${this.#pendingMessages} messages are pending; raise maxPendingMessages, ${OR_WAIT}`;
    const problem = this.#hasItsShare()
      ? `hold ${this.#pendingBytes} bytes, which is their tenant's share of the client's memory limit`
      : `have reached the client's memory limit of ${this.#memory.limit} bytes`;
    return `pending messages ${problem}; raise memoryLimitBytes, ${OR_WAIT}`;
  }

  wait(message: OutgoingMessage): void {
    this.#waiting.push(message);
    this.#blocked.set(message, message);
    this.#blockedHeapBytes += message.waitingHeapBytes;
    this.#recount();
    this.#drain();
  }

  /** Calls back once every currently blocked message is accepted or withdrawn. */
  whenUnblocked(reached: () => void): void {
    if (this.#waiting.length === 0) {
      reached();
      return;
    }
    this.#waiting.push(reached);
    this.#flushMarkers += 1;
    this.#onFlushBlocked();
  }

  /** Removes a message if it is still blocked, and returns whether it was. The caller must then reject it. */
  withdraw(message: OutgoingMessage): boolean {
    if (!this.#unblock(message)) return false;
    if (this.#acquisition?.message === message) this.#cancelAcquisition();
    if (this.#waiting.length > 2 * (this.#blocked.size + this.#flushMarkers)) {
      this.#waiting.takeIf((entry) => typeof entry !== "function" && !this.#blocked.has(entry));
    }
    // Deferred, so that a message that is about to be withdrawn too, e.g. by the same signal, is not sent first.
    queueMicrotask(() => this.#drain());
    return true;
  }

  /** Removes and returns the matching blocked messages, oldest first. */
  takeIf(condition: (message: OutgoingMessage) => boolean): OutgoingMessage[] {
    return [...this.#blocked.values()].filter((message) => condition(message) && this.withdraw(message));
  }

  /** The `send()` time of the oldest blocked message, or Infinity. */
  get oldestMs(): number {
    return oldestOf(this.#blocked.values());
  }

  /** Rejects all blocked messages and fires the flush markers, in order. */
  rejectAll(error: unknown): void {
    this.#cancelAcquisition();
    for (const entry of this.#waiting.drain()) {
      if (typeof entry === "function") this.#fireMarker(entry);
      else if (this.#unblock(entry)) entry.reject(error);
    }
  }

  /** Releases the capacity of settled messages and unblocks waiting ones. */
  release(messages: number, bytes: number): void {
    // Entries do not record their messages' heap, so each message releases the mean.
    if (messages > 0) this.#pendingHeapBytes -= Math.round(this.#pendingHeapBytes * (messages / this.#pendingMessages));
    this.#pendingMessages -= messages;
    this.#pendingBytes -= bytes;
    this.#refusal = undefined;
    this.#recount();
    this.#memory.release(bytes);
    if (this.#waiting.length > 0) this.#drain();
  }

  /** Unblocks no message until `action` returns. Otherwise one could overtake those that `action` is still sending. */
  deferUnblocking(action: () => void): void {
    const wasDraining = this.#isDraining;
    this.#isDraining = true;
    try {
      action();
    } finally {
      this.#isDraining = wasDraining;
    }
    this.#drain();
  }

  #hasSlot(): boolean {
    const maxPendingMessages = this.#maxPendingMessages;
    return (maxPendingMessages === 0 || this.#pendingMessages < maxPendingMessages) && !this.#hasItsShare();
  }

  /** Only true while messages are pending, so their release ends the wait. */
  #hasItsShare(): boolean {
    if (!this.leavesMemory || this.#pendingBytes === 0) return false;
    const { limit, used } = this.#memory;
    return limit > 0 && this.#pendingBytes >= SHARE_OF_FREE * (limit - used);
  }

  #drain(): void {
    // Accepting a message can settle others and re-enter this method. The outer loop handles them.
    if (this.#isDraining) return;
    this.#isDraining = true;
    try {
      for (let next = this.#waiting.peek(); next !== undefined; next = this.#waiting.peek()) {
        if (typeof next === "function" || !this.#blocked.has(next)) {
          this.#waiting.shift();
          if (typeof next === "function") this.#fireMarker(next);
          continue;
        }
        if (this.#acquisition !== undefined) return;
        if (!this.#hasSlot()) {
          if (this.#flushMarkers > 0) this.#onFlushBlocked();
          // Check again: a batch that failed to encode frees its slots.
          if (!this.#hasSlot()) return;
        }
        if (!this.#memory.tryAcquire(next.sizeBytes)) {
          this.#acquire(next);
          if (this.#flushMarkers > 0) this.#onFlushBlocked();
          return;
        }
        this.#accept(next);
      }
    } finally {
      this.#isDraining = false;
    }
  }

  #acquire(message: OutgoingMessage): void {
    const acquisition = { abort: new AbortController(), message };
    this.#acquisition = acquisition;
    this.#memory.acquire(message.sizeBytes, acquisition.abort.signal).then(
      () => {
        if (this.#acquisition !== acquisition) {
          this.#memory.release(message.sizeBytes);
          return;
        }
        this.#acquisition = undefined;
        this.deferUnblocking(() => this.#accept(message));
      },
      () => {},
    );
  }

  #accept(message: OutgoingMessage): void {
    this.#waiting.shift();
    this.#unblock(message);
    this.#addPending(message);
    this.#onUnblocked(message);
    this.onAccepted?.();
  }

  #addPending(message: OutgoingMessage): void {
    this.#pendingMessages += 1;
    this.#pendingBytes += message.sizeBytes;
    this.#pendingHeapBytes += message.heapBytes;
    this.#recount();
  }

  /** Returns whether the message was blocked. */
  #unblock(message: OutgoingMessage): boolean {
    if (!this.#blocked.delete(message)) return false;
    this.#blockedHeapBytes -= message.waitingHeapBytes;
    this.#recount();
    return true;
  }

  #recount(): void {
    const entries = this.#pendingMessages === 0 ? 0 : this.countEntries();
    const bytes = this.#pendingHeapBytes + entries * SEND_COST_BYTES.entry + this.#blockedHeapBytes;
    this.account?.add(bytes - this.#countedBytes);
    this.#countedBytes = bytes;
  }

  #fireMarker(reached: () => void): void {
    this.#flushMarkers -= 1;
    reached();
  }

  #cancelAcquisition(): void {
    const acquisition = this.#acquisition;
    this.#acquisition = undefined;
    acquisition?.abort.abort();
  }
}
