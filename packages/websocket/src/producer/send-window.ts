import {
  type Clock,
  Deferred,
  LinkedQueue,
  SEND_HEAP_IS_FULL,
  SendAccount,
  type Timer,
} from "@pulsewire/protocol/internal";
import { ProducerQueueIsFullError, type PulsarError } from "../errors.ts";

/** The heap that a message takes beside its text, as measured on 64-bit Node. So does a listener for its signal. */
export const MESSAGE_HEAP_BYTES = 800;

const QUEUE_IS_FULL = "maxPendingMessages or maxPendingBytes exceeded; raise it, or set blockIfQueueFull";

/** A message awaiting its receipt. */
export class OutgoingMessage {
  /** A per-producer counter that the receipt echoes. */
  readonly context: string;
  readonly text: string;
  /** Send deadline on the monotonic clock. */
  readonly deadline: number;
  readonly outcome: Deferred<string>;
  /** Sequence id that the service assigns, if known. */
  sequenceId: bigint | undefined;
  heapBytes: number;
  wasSent = false;
  /** True if its promise was rejected before a receipt arrived. */
  isCancelled = false;

  constructor(context: string, text: string, deadline: number, outcome?: Deferred<string>) {
    this.context = context;
    this.text = text;
    this.deadline = deadline;
    // One such character, as in a key, makes the whole string take two bytes for each.
    this.heapBytes = MESSAGE_HEAP_BYTES + text.length * (/[\u0100-\uffff]/.test(text) ? 2 : 1);
    this.outcome = outcome ?? new Deferred<string>().ignoreRejection();
  }
}

export interface SendWindowLimits {
  readonly maxPendingMessages: number;
  readonly maxPendingBytes: number;
  readonly blockIfQueueFull: boolean;
}

export interface SendWindowEvents {
  /** A message entered the window, and is held. */
  readonly onAdmitted: () => void;
  /** The oldest message has reached its deadline. */
  readonly onTimeout: () => void;
  /** Keeps abandoned messages in the window once sent, because they have used a sequence id. */
  readonly keepsSlots: boolean;
}

/**
 * A producer's pending messages in send order, followed by those blocked on a full queue. One timer tracks the oldest
 * deadline.
 */
export class SendWindow {
  /** The pending messages that the current connection has not written yet. The producer takes them from the front. */
  readonly held: LinkedQueue<OutgoingMessage> = new LinkedQueue();
  readonly account: SendAccount = new SendAccount();
  readonly #limits: SendWindowLimits;
  readonly #events: SendWindowEvents;
  readonly #clock: Clock;
  readonly #pending: Map<string, OutgoingMessage> = new Map();
  readonly #waiting: LinkedQueue<OutgoingMessage> = new LinkedQueue();
  /** The latest flush in progress, and the messages that it does not cover. The next flush need not look at the others. */
  #flush: { readonly done: Promise<unknown>; readonly later: LinkedQueue<OutgoingMessage> } | undefined;
  #pendingBytes = 0;
  #refusal: PulsarError | undefined;
  #timer: Timer | undefined;

  constructor(limits: SendWindowLimits, events: SendWindowEvents, clock: Clock) {
    this.#limits = limits;
    this.#events = events;
    this.#clock = clock;
  }

  /** Oldest first. */
  get pending(): ReadonlyMap<string, OutgoingMessage> {
    return this.#pending;
  }

  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  get waitingCount(): number {
    return this.#waiting.length;
  }

  /** Resolves when every message up to context `last` has settled. */
  async settled(last: number): Promise<void> {
    const later = this.#flush?.later ?? new LinkedQueue<OutgoingMessage>();
    if (this.#flush === undefined) for (const message of this.#open()) later.push(message);
    const awaited = this.#flush === undefined ? [] : [this.#flush.done];
    for (let next = later.peek(); next !== undefined && Number(next.context) <= last; next = later.peek()) {
      later.shift();
      awaited.push(next.outcome.promise);
    }
    const flush = { done: Promise.allSettled(awaited).then(() => {}), later };
    this.#flush = flush;
    await flush.done;
    if (this.#flush === flush) this.#flush = undefined;
  }

  /** Adds a message. If the window is full, blocks or rejects it according to `blockIfQueueFull`. */
  add(message: OutgoingMessage, hasHeap: boolean = this.account.admits(message.heapBytes)): void {
    const fits = this.#waiting.length === 0 && this.#fits(message);
    if (!hasHeap || !(fits || this.#limits.blockIfQueueFull)) {
      message.outcome.reject(this.refusal(hasHeap ? QUEUE_IS_FULL : SEND_HEAP_IS_FULL));
      return;
    }
    this.account.add(message.heapBytes);
    if (fits) this.#admit(message);
    else this.#waiting.push(message);
    this.#flush?.later.push(message);
    if (this.#timer === undefined) this.#watch(message.deadline);
  }

  /** Refusals share an error. A burst would otherwise fill the heap with stack traces. */
  refusal(reason: string): PulsarError {
    if (this.#refusal?.message !== reason) this.#refusal = new ProducerQueueIsFullError(reason);
    return this.#refusal;
  }

  /** Removes the message for a receipt and frees its slot. Returns undefined for an unknown context. */
  take(context: string): OutgoingMessage | undefined {
    const message = this.#pending.get(context);
    if (message !== undefined) this.#remove(message);
    return message;
  }

  /** Rejects one message. If it was already in the window, it may have been published. */
  cancel(message: OutgoingMessage, error: unknown): void {
    message.outcome.reject(error);
    message.isCancelled = true;
    if (this.#events.keepsSlots && message.wasSent) return;
    if (this.#waiting.remove(message)) this.#release(message);
    else if (this.#pending.has(message.context)) this.#remove(message);
  }

  /** Rejects every message that has not been rejected yet, and returns their number. */
  cancelAll(error: PulsarError): number {
    const open = this.#open();
    // Newest first, so that a blocked message is not admitted into a slot that was just freed.
    for (const message of open.reverse()) this.cancel(message, error);
    return open.length;
  }

  /** Rejects all messages, and stops the timer. */
  close(error: PulsarError): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    const all = [...this.#pending.values(), ...this.#waiting];
    this.#pending.clear();
    this.#waiting.drain();
    this.held.drain();
    this.#pendingBytes = 0;
    for (const { outcome, heapBytes } of all) {
      this.account.add(-heapBytes);
      outcome.reject(error);
    }
  }

  #fits({ text }: OutgoingMessage): boolean {
    const { maxPendingMessages, maxPendingBytes } = this.#limits;
    if (this.#pending.size === 0) return true;
    return this.#pending.size < maxPendingMessages && this.#pendingBytes + text.length <= maxPendingBytes;
  }

  #admit(message: OutgoingMessage): void {
    this.#pending.set(message.context, message);
    this.#pendingBytes += message.text.length;
    this.held.push(message);
    this.#events.onAdmitted();
  }

  #remove(message: OutgoingMessage): void {
    this.#pending.delete(message.context);
    this.held.remove(message);
    this.#pendingBytes -= message.text.length;
    this.#release(message);
  }

  /** Gives the room of a removed message to the blocked ones. */
  #release({ heapBytes }: OutgoingMessage): void {
    this.account.add(-heapBytes);
    this.#refusal = undefined;
    for (let next = this.#waiting.peek(); next !== undefined; next = this.#waiting.peek()) {
      if (!this.#fits(next)) return;
      this.#waiting.remove(next);
      this.#admit(next);
    }
  }

  #watch(deadline: number): void {
    if (deadline === Number.POSITIVE_INFINITY) return;
    const waitMs = Math.max(1, deadline - this.#clock.monotonicNow());
    this.#timer = this.#clock.setTimeout(() => this.#expire(), waitMs);
  }

  /** Relies on deadlines increasing in queue order. */
  #expire(): void {
    this.#timer = undefined;
    const [oldest] = this.#open();
    if (oldest === undefined) return;
    if (oldest.deadline > this.#clock.monotonicNow()) this.#watch(oldest.deadline);
    else this.#events.onTimeout();
  }

  #open(): OutgoingMessage[] {
    return [...this.#pending.values(), ...this.#waiting].filter(({ isCancelled }) => !isCancelled);
  }
}
