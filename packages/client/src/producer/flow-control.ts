import type { PulsarErrorContext } from "../errors.ts";
import { MemoryBufferIsFullError, ProducerQueueIsFullError } from "../errors.ts";
import type { Limiter } from "../util/limiter.ts";
import { RingQueue } from "../util/ring-queue.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

/** A blocked message, or a flush marker that must follow the messages before it. */
type Waiting =
  | { readonly kind: "message"; readonly message: OutgoingMessage }
  | { readonly kind: "mark"; readonly reached: () => void };

/** A pending memory reservation for the first blocked message. */
interface Acquisition {
  readonly abort: AbortController;
  readonly entry: Waiting;
}

export interface FlowControlOptions {
  /** 0 for no limit. */
  readonly maxPendingMessages: number;
  /** The memory limit shared by the client's producers. */
  readonly memory: Limiter;
  /** Receives a message once it is unblocked. Must not throw. */
  readonly accept: (message: OutgoingMessage) => void;
  /** Called when a flush is stuck behind blocked messages. Sending the open batch frees capacity. */
  readonly onFlushBlocked: () => void;
}

/**
 * Limits a producer's pending messages and bytes, and queues blocked sends.
 *
 * No message overtakes a blocked one, so messages are published in `send()` order. Every accepted message must be
 * passed to {@link release} exactly once, whatever its outcome. Blocked messages hold no capacity.
 */
export class FlowControl {
  readonly #options: FlowControlOptions;
  #maxPendingMessages: number;
  readonly #waiting: RingQueue<Waiting> = new RingQueue();
  #acquisition: Acquisition | undefined;
  #isDraining = false;
  #marks = 0;
  #pendingMessages = 0;
  #pendingBytes = 0;

  constructor(options: FlowControlOptions) {
    this.#options = options;
    this.#maxPendingMessages = options.maxPendingMessages;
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
    return this.#waiting.length - this.#marks;
  }

  /** Reserves capacity for a message. Returns false if there is none, or if other messages are waiting. */
  tryAcquire(bytes: number): boolean {
    if (this.#waiting.length > 0 || !this.#hasSlot() || !this.#options.memory.tryAcquire(bytes)) return false;
    this.#pendingMessages += 1;
    this.#pendingBytes += bytes;
    return true;
  }

  /** Creates the error for a non-blocking send that exceeds a limit. */
  fullError(context: PulsarErrorContext): ProducerQueueIsFullError | MemoryBufferIsFullError {
    if (!this.#hasSlot()) {
      return new ProducerQueueIsFullError(
        `the producer queue is full: ${this.#pendingMessages} messages are pending`,
        context,
      );
    }
    return new MemoryBufferIsFullError(
      `pending messages have reached the client's memory limit of ${this.#options.memory.limit} bytes`,
      context,
    );
  }

  wait(message: OutgoingMessage): void {
    this.#waiting.push({ kind: "message", message });
    this.#drain();
  }

  /** Calls back once every currently blocked message is accepted or withdrawn. */
  afterWaiting(reached: () => void): void {
    if (this.#waiting.length === 0) {
      reached();
      return;
    }
    this.#waiting.push({ kind: "mark", reached });
    this.#marks += 1;
    this.#options.onFlushBlocked();
  }

  /** Removes a blocked message. Returns false if it was already accepted or settled. */
  withdraw(message: OutgoingMessage): boolean {
    for (let index = 0; index < this.#waiting.length; index++) {
      const entry = this.#waiting.at(index);
      if (entry?.kind !== "message" || entry.message !== message) continue;
      this.#remove(entry);
      this.#drain();
      return true;
    }
    return false;
  }

  /** Removes and returns the matching blocked messages, oldest first. */
  takeIf(condition: (message: OutgoingMessage) => boolean): OutgoingMessage[] {
    const messages: OutgoingMessage[] = [];
    const taken = this.#waiting.takeIf((entry) => {
      if (entry.kind !== "message" || !condition(entry.message)) return false;
      messages.push(entry.message);
      return true;
    });
    if (this.#acquisition !== undefined && taken.includes(this.#acquisition.entry)) this.#cancelAcquisition();
    this.#drain();
    return messages;
  }

  /** Returns the `send()` time of the oldest blocked message, if any. */
  oldestWaitingMs(): number | undefined {
    for (let index = 0; index < this.#waiting.length; index++) {
      const entry = this.#waiting.at(index);
      if (entry?.kind === "message") return entry.message.startedAtMs;
    }
    return undefined;
  }

  /** Removes and returns the leading blocked messages submitted at or before this time. */
  takeExpired(startedAtMs: number): OutgoingMessage[] {
    const expired: OutgoingMessage[] = [];
    for (let next = this.#waiting.peek(); next !== undefined; next = this.#waiting.peek()) {
      if (next.kind === "message") {
        if (next.message.startedAtMs > startedAtMs) break;
        expired.push(next.message);
      }
      this.#remove(next);
      if (next.kind === "mark") this.#reach(next.reached);
    }
    // The new head may need its own memory reservation.
    this.#drain();
    return expired;
  }

  /** Removes and returns all blocked messages, and fires the flush markers. */
  takeAll(): OutgoingMessage[] {
    this.#cancelAcquisition();
    const messages: OutgoingMessage[] = [];
    for (const entry of this.#waiting.drain()) {
      if (entry.kind === "message") messages.push(entry.message);
      else this.#reach(entry.reached);
    }
    return messages;
  }

  /** Releases the capacity of settled messages and unblocks waiting ones. */
  release(messages: number, bytes: number): void {
    this.#pendingMessages -= messages;
    this.#pendingBytes -= bytes;
    this.#options.memory.release(bytes);
    if (this.#waiting.length > 0) this.#drain();
  }

  #hasSlot(): boolean {
    const maxPendingMessages = this.#maxPendingMessages;
    return maxPendingMessages === 0 || this.#pendingMessages < maxPendingMessages;
  }

  #drain(): void {
    // Accepting a message can settle others and re-enter this method. The outer loop handles them.
    if (this.#isDraining) return;
    this.#isDraining = true;
    try {
      for (let next = this.#waiting.peek(); next !== undefined; next = this.#waiting.peek()) {
        if (next.kind === "mark") {
          this.#waiting.shift();
          this.#reach(next.reached);
          continue;
        }
        if (this.#acquisition !== undefined) return;
        if (!this.#hasSlot()) {
          if (this.#marks > 0) this.#options.onFlushBlocked();
          // Check again: a batch that failed to encode frees its slots.
          if (!this.#hasSlot()) return;
        }
        if (!this.#options.memory.tryAcquire(next.message.sizeBytes)) {
          this.#acquire(next, next.message.sizeBytes);
          if (this.#marks > 0) this.#options.onFlushBlocked();
          return;
        }
        this.#accept(next.message);
      }
    } finally {
      this.#isDraining = false;
    }
  }

  #acquire(entry: Waiting, bytes: number): void {
    const acquisition: Acquisition = { abort: new AbortController(), entry };
    this.#acquisition = acquisition;
    const { memory } = this.#options;
    memory.acquire(bytes, acquisition.abort.signal).then(
      () => {
        if (this.#acquisition !== acquisition) {
          memory.release(bytes);
          return;
        }
        this.#acquisition = undefined;
        if (entry.kind === "message") this.#accept(entry.message);
        this.#drain();
      },
      () => {},
    );
  }

  #accept(message: OutgoingMessage): void {
    this.#waiting.shift();
    this.#pendingMessages += 1;
    this.#pendingBytes += message.sizeBytes;
    this.#options.accept(message);
  }

  #reach(reached: () => void): void {
    this.#marks -= 1;
    reached();
  }

  #remove(entry: Waiting): void {
    if (this.#acquisition?.entry === entry) this.#cancelAcquisition();
    this.#waiting.remove(entry);
  }

  #cancelAcquisition(): void {
    const acquisition = this.#acquisition;
    this.#acquisition = undefined;
    acquisition?.abort.abort();
  }
}
