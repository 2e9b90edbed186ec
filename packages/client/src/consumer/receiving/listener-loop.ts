import { AsyncLocalStorage } from "node:async_hooks";
import type { TypedEmitter } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import type { Consumer, ConsumerEvents } from "../consumer.ts";
import { callListener } from "../diagnostics.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { MessageQueue } from "./async-queue.ts";
import { type MessageListener, mayClose } from "./message-listener.ts";

/** The loop whose listener is running. A listener that closes its own consumer must not wait for itself. */
const running: AsyncLocalStorage<object> = new AsyncLocalStorage();

/**
 * Calls the listener with bounded concurrency, preserving per-key order on Key_Shared subscriptions. Messages stay in
 * the queue until a slot is free, which applies backpressure to the broker.
 */
export class ListenerLoop<T> {
  readonly #queue: MessageQueue<Message<T>>;
  readonly #listener: MessageListener<T>;
  readonly #consumer: Consumer<T>;
  readonly #emitter: TypedEmitter<ConsumerEvents>;
  readonly #stop: AbortController = new AbortController();
  /** Messages queued behind a running call with the same key. */
  readonly #waiting: Map<string, Message<T>[]> = new Map();
  readonly #concurrency: number;
  readonly #hasKeyOrder: boolean;
  /** Messages being processed or waiting for their key. */
  #held = 0;
  #taking: Promise<void> = Promise.resolve();
  #onFreed: (() => void) | undefined;
  #stopped: Promise<void> | undefined;

  constructor(
    queue: MessageQueue<Message<T>>,
    listener: MessageListener<T>,
    consumer: Consumer<T>,
    emitter: TypedEmitter<ConsumerEvents>,
    { listenerConcurrency, subscriptionType }: ResolvedConsumerOptions<T>,
  ) {
    this.#queue = queue;
    this.#listener = listener;
    this.#consumer = consumer;
    this.#emitter = emitter;
    this.#concurrency = listenerConcurrency;
    this.#hasKeyOrder = listenerConcurrency > 1 && subscriptionType === "Key_Shared";
  }

  /** Runs until stopped or the queue closes. */
  start(): void {
    this.#taking = this.#run();
  }

  /** Stops taking messages and waits for those in progress, unless called from the listener itself. */
  stop(): Promise<void> {
    this.#stop.abort();
    if (running.getStore() === this) return Promise.resolve();
    this.#stopped ??= this.#untilIdle();
    return this.#stopped;
  }

  async #untilIdle(): Promise<void> {
    // A message may have just left the queue without being counted in `#held` yet.
    await this.#taking;
    while (this.#held > 0) await this.#freed();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      if (this.#held >= this.#concurrency) {
        await this.#freed();
        continue;
      }
      const message = this.#queue.tryTake() ?? (await this.#queue.take({ signal }).catch(() => undefined));
      // Closed or stopped. No message was consumed.
      if (message === undefined) return;
      this.#held += 1;
      this.#handle(message);
    }
  }

  /** Resolves when the next listener call finishes. */
  #freed(): Promise<void> {
    return new Promise((resolve) => {
      const before = this.#onFreed;
      this.#onFreed = () => {
        before?.();
        resolve();
      };
    });
  }

  #handle(message: Message<T>): void {
    const key = this.#hasKeyOrder ? keyOf(message) : undefined;
    if (key === undefined) {
      this.#call(message, () => {});
      return;
    }
    const waiting = this.#waiting.get(key);
    if (waiting !== undefined) waiting.push(message);
    else {
      this.#waiting.set(key, []);
      this.#callInOrder(key, message);
    }
  }

  #callInOrder(key: string, message: Message<T>): void {
    this.#call(message, () => {
      const next = this.#waiting.get(key)?.shift();
      if (next === undefined) this.#waiting.delete(key);
      else this.#callInOrder(key, next);
    });
  }

  /** Avoids allocating a promise for a synchronous listener. */
  #call(message: Message<T>, then: () => void): void {
    let outcome: void | Promise<void>;
    try {
      outcome = mayClose(this.#listener)
        ? running.run(this, callListener, this.#listener, message, this.#consumer)
        : callListener(this.#listener, message, this.#consumer);
    } catch (error) {
      this.#onError(message, error);
      this.#done(then);
      return;
    }
    if (outcome === undefined) {
      this.#done(then);
      return;
    }
    // `finally` would add three promises to every message.
    const release = (): void => this.#done(then);
    void Promise.resolve(outcome).then(release, (error: unknown) => {
      try {
        this.#onError(message, error);
      } finally {
        release();
      }
    });
  }

  #onError(message: Message<T>, error: unknown): void {
    this.#consumer.negativeAcknowledge(message);
    this.#emitter.emit("listenerError", { messageId: message.messageId, topic: message.topic, error });
  }

  #done(then: () => void): void {
    this.#held -= 1;
    then();
    const onFreed = this.#onFreed;
    this.#onFreed = undefined;
    onFreed?.();
  }
}

/** Returns the key that determines the message's order, if any. */
function keyOf<T>({ orderingKey, key }: Message<T>): string | undefined {
  return orderingKey === undefined ? key : `o${orderingKey.toString("latin1")}`;
}
