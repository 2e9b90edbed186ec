import { PulsarError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { AsyncQueue } from "../receiver-queue/async-queue.ts";
import { type DiagnosedReceiver, diagnosedReceive, isReceiveObserved } from "./receiving-diagnostics.ts";

export interface MessageStream<T, M extends Message<T>> {
  readonly queue: Pick<AsyncQueue<M>, "tryTake" | "take">;
  readonly signal: AbortSignal | undefined;
  readonly of: DiagnosedReceiver;
}

/** Iterates over a queue until close or abort. An already queued message costs only one resolved promise. */
export class MessageIterator<T, M extends Message<T>> implements AsyncIterableIterator<Message<T>> {
  readonly #stream: MessageStream<T, M>;
  readonly #stop: AbortController = new AbortController();
  /** Aborted by the caller's signal or when the iteration ends. */
  readonly #signal: AbortSignal;
  #isDone = false;

  constructor(stream: MessageStream<T, M>) {
    this.#stream = stream;
    const { signal } = this.#stop;
    this.#signal = stream.signal === undefined ? signal : AbortSignal.any([stream.signal, signal]);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Message<T>, undefined>> {
    if (!isReceiveObserved()) return this.#next();
    return diagnosedReceive(
      this.#stream.of,
      false,
      () => this.#next(),
      ({ value }) => (value === undefined ? [] : [value]),
    );
  }

  #next(): Promise<IteratorResult<Message<T>, undefined>> {
    if (this.#isDone || this.#signal.aborted) return this.return();
    const message = this.#stream.queue.tryTake();
    if (message === undefined) return this.#waitForNext();
    return Promise.resolve({ done: false, value: message });
  }

  /** Also ends a pending `next()` without consuming a message. */
  return(): Promise<IteratorResult<Message<T>, undefined>> {
    this.#isDone = true;
    this.#stop.abort();
    return Promise.resolve({ done: true, value: undefined });
  }

  #waitForNext(): Promise<IteratorResult<Message<T>, undefined>> {
    const next = this.#wait();
    // Avoids an unhandled rejection if the consumer fails before the promise is awaited.
    next.catch(() => {});
    return next;
  }

  async #wait(): Promise<IteratorResult<Message<T>, undefined>> {
    const signal = this.#signal;
    try {
      const message = await this.#stream.queue.take({ signal });
      return { done: false, value: message };
    } catch (error) {
      this.#isDone = true;
      if (!signal.aborted && !isClosed(error)) throw error;
      return { done: true, value: undefined };
    }
  }
}

function isClosed(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && error.code === "ALREADY_CLOSED";
}
