import type { Clock } from "@pulsewire/protocol/internal";
import { rejected } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import { RingQueue } from "../../util/ring-queue.ts";
import { type TakeOptions, Waiters } from "./waiters.ts";

export type MessageQueue<M> = Pick<AsyncQueue<M>, "tryTake" | "take" | "closedWith">;

export type Interruptible = Pick<AsyncQueue<unknown>, "interruptions" | "interrupt" | "withdrawInterruptions">;

export type MessageStore<M> = Pick<RingQueue<M>, "length" | "push" | "peek" | "shift" | "at" | "clear">;

/**
 * Matches messages with pending receives in FIFO order. At most one of the two is non-empty. A cancelled receive is
 * removed synchronously, so it never consumes a message.
 *
 * Only permits bound the queue, because the broker may exceed them by a batch and none of it may be dropped.
 */
export class AsyncQueue<M> {
  readonly #onTaken: (message: M) => void;
  readonly #onWaiting: () => void;
  readonly #onQueued: (() => void) | undefined;
  readonly #messages: MessageStore<M>;
  readonly #waiters: Waiters<M>;
  readonly #watchers: Waiters<void>;
  #closedWith: PulsarError | undefined;
  /** Each rejects one receive, before any message is delivered. */
  #interruptions: PulsarError[] | undefined;

  /**
   * @param onTaken called as each message is delivered
   * @param onWaiting called when a receive starts waiting
   * @param onQueued called when a message is queued because no receive is pending
   */
  constructor(
    clock: Clock,
    onTaken: (message: M) => void,
    onWaiting: () => void = () => {},
    onQueued?: () => void,
    messages: MessageStore<M> = new RingQueue(),
  ) {
    this.#messages = messages;
    this.#waiters = new Waiters(clock);
    this.#watchers = new Waiters(clock);
    this.#onTaken = onTaken;
    this.#onWaiting = onWaiting;
    this.#onQueued = onQueued;
  }

  get length(): number {
    return this.#messages.length;
  }

  /** Number of pending {@link take} calls. */
  get takers(): number {
    return this.#waiters.size;
  }

  /** Number of calls that wait for a message. */
  get waiting(): number {
    return this.#waiters.size + this.#watchers.size;
  }

  /** Undefined while open. */
  get closedWith(): PulsarError | undefined {
    return this.#closedWith;
  }

  /** Whether the next receive rejects. */
  get isInterrupted(): boolean {
    return this.#interruptions !== undefined;
  }

  get interruptions(): readonly PulsarError[] {
    return this.#interruptions ?? [];
  }

  /** Rejects the oldest pending receive, or else the next one. */
  interrupt(error: PulsarError): void {
    if (this.#waiters.size > 0) this.#waiters.rejectFirst(error);
    else this.#interruptions = [...(this.#interruptions ?? []), error];
  }

  withdrawInterruptions(test: (error: PulsarError) => boolean): readonly PulsarError[] {
    const errors = this.interruptions;
    const others = errors.filter((error) => !test(error));
    this.#interruptions = others.length > 0 ? others : undefined;
    return errors.filter(test);
  }

  peek(): M | undefined {
    return this.#messages.peek();
  }

  peekLast(): M | undefined {
    return this.length === 0 ? undefined : this.#messages.at(this.length - 1);
  }

  forEach(visit: (message: M) => void): void {
    for (let index = 0; index < this.#messages.length; index++) visit(this.#messages.at(index) as M);
  }

  /** Resolves the oldest pending receive, or queues the message. Drops it if the queue is closed. */
  push(message: M): void {
    if (this.#waiters.size > 0) {
      this.#waiters.resolveFirst(message);
      this.#onTaken(message);
      return;
    }
    if (this.#closedWith !== undefined) return;
    this.#messages.push(message);
    this.notifyQueued();
    if (this.#onQueued !== undefined) this.#onQueued();
  }

  /** @param accepts can refuse the oldest message, which then stays */
  tryTake(accepts?: (message: M) => boolean): M | undefined {
    if (this.#interruptions !== undefined) return undefined;
    if (accepts !== undefined && this.length > 0 && !accepts(this.peek() as M)) return undefined;
    const message = this.#messages.shift();
    if (message !== undefined) this.#onTaken(message);
    return message;
  }

  /** Takes the next message, waiting if necessary. */
  take(options: TakeOptions): Promise<M> {
    const { signal } = options;
    if (this.#closedWith !== undefined) return rejected(this.#closedWith);
    if (signal?.aborted) return rejected(signal.reason);
    if (this.#interruptions !== undefined) {
      const [first, ...others] = this.#interruptions;
      this.#interruptions = others.length > 0 ? others : undefined;
      return rejected(first);
    }
    const message = this.tryTake();
    if (message !== undefined) return Promise.resolve(message);
    const taken = this.#waiters.add(options);
    this.#onWaiting();
    return taken;
  }

  /** Waits until another message is queued, without taking it. Rejects like {@link take}. */
  untilQueued(options: TakeOptions): Promise<void> {
    if (this.#closedWith !== undefined) return rejected(this.#closedWith);
    if (options.signal?.aborted) return rejected(options.signal.reason);
    const queued = this.#watchers.add(options);
    this.#onWaiting();
    return queued;
  }

  /** Resolves the oldest {@link untilQueued} call. */
  notifyQueued(): void {
    this.#watchers.resolveFirst();
  }

  /** Drops the queued messages and returns their count. Pending receives keep waiting. */
  clear(): number {
    const count = this.#messages.length;
    this.#messages.clear();
    return count;
  }

  /** Drops matching messages, preserving order, and returns their count. */
  removeWhere(test: (message: M) => boolean): number {
    const before = this.#messages.length;
    for (let turn = 0; turn < before; turn++) {
      const message = this.#messages.shift();
      if (message !== undefined && !test(message)) this.#messages.push(message);
    }
    return before - this.#messages.length;
  }

  /** Rejects pending and future receives, and drops the queued messages. */
  close(error: PulsarError): void {
    this.#closedWith ??= error;
    this.clear();
    this.#waiters.rejectAll(error);
    this.#watchers.rejectAll(error);
  }
}
