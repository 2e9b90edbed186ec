import { anySignal } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { hasCode } from "../../util/has-code.ts";
import { type DiagnosedConsumer, isReceiveObserved, receiveWithDiagnostics } from "../diagnostics.ts";
import { ignoreRejection } from "../promises.ts";
import { isSkipRejection } from "../skip-reports.ts";
import type { MessageQueue } from "./async-queue.ts";

/** Iterates over a queue until close or abort. An already queued message costs only one resolved promise. */
export class MessageIterator<T> implements AsyncIterableIterator<Message<T>> {
  readonly #queue: MessageQueue<Message<T>>;
  readonly #options: DiagnosedConsumer;
  readonly #stop: AbortController = new AbortController();
  /** Aborted by the caller's signal or when the iteration ends. */
  readonly #signal: AbortSignal;
  #isDone = false;

  constructor(queue: MessageQueue<Message<T>>, options: DiagnosedConsumer, signal: AbortSignal | undefined) {
    this.#queue = queue;
    this.#options = options;
    this.#signal = signal === undefined ? this.#stop.signal : anySignal(signal, this.#stop.signal);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Message<T>, undefined>> {
    if (!isReceiveObserved()) return this.#next();
    return receiveWithDiagnostics(
      this.#options,
      false,
      () => this.#next(),
      ({ value }) => (value === undefined ? [] : [value]),
    );
  }

  #next(): Promise<IteratorResult<Message<T>, undefined>> {
    if (this.#isDone) return this.return();
    const message = this.#signal.aborted ? undefined : this.#queue.tryTake();
    if (message === undefined) return ignoreRejection(this.#wait());
    return Promise.resolve({ done: false, value: message });
  }

  /** Also ends a pending `next()` without consuming a message. */
  return(): Promise<IteratorResult<Message<T>, undefined>> {
    this.#isDone = true;
    this.#stop.abort();
    return Promise.resolve({ done: true, value: undefined });
  }

  async #wait(): Promise<IteratorResult<Message<T>, undefined>> {
    const signal = this.#signal;
    try {
      const message = await this.#queue.take({ signal });
      return { done: false, value: message };
    } catch (error) {
      if (hasCode(error, "GAP") || isSkipRejection(error)) throw error;
      this.#isDone = true;
      if (!signal.aborted && !hasCode(error, "ALREADY_CLOSED")) throw error;
      return { done: true, value: undefined };
    }
  }
}
