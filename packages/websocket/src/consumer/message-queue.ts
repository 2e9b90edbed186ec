import { type Clock, Deferred, LinkedQueue, rejectedLater, type TimeSlice } from "@pulsewire/protocol/internal";
import { AlreadyClosedError, type PulsarError, TimeoutError } from "../errors.ts";
import type { SessionEnvironment } from "../session/session-environment.ts";
import { onAbortOrTimeout, type WaitOptions } from "../util/wait-for.ts";

/** Options for a receive call. `timeoutMs: 0` polls the queue; without a timeout it waits forever. */
export type ReceiveOptions = WaitOptions;

/**
 * Holds either queued messages or waiting receivers, never both. A cancelled receiver is removed synchronously, so it
 * cannot swallow a message.
 */
export class MessageQueue<M> {
  readonly #clock: Clock;
  readonly #slice: TimeSlice | undefined;
  readonly #onTaken: (message: M) => void;
  readonly #waiters: LinkedQueue<Deferred<M>> = new LinkedQueue();
  #messages: (M | undefined)[] = [];
  #taken = 0;
  #closedWith: PulsarError | undefined;

  /** @param onTaken called as each message is delivered */
  constructor({ clock, platform }: Pick<SessionEnvironment, "clock" | "platform">, onTaken: (message: M) => void) {
    this.#clock = clock;
    this.#slice = platform.createTimeSlice?.(clock);
    this.#onTaken = onTaken;
  }

  get length(): number {
    return this.#messages.length - this.#taken;
  }

  get hasWaiters(): boolean {
    return this.#waiters.length > 0;
  }

  /** Delivers to the oldest waiter, or enqueues. Does nothing once closed. */
  push(message: M): void {
    if (this.#closedWith !== undefined) return;
    const waiter = this.#waiters.shift();
    if (waiter !== undefined) {
      this.#slice?.renew();
      this.#onTaken(message);
      waiter.resolve(message);
      return;
    }
    this.#messages.push(message);
  }

  /** Takes the next message, waiting if necessary. */
  take({ signal, timeoutMs }: ReceiveOptions = {}): Promise<M> {
    if (this.#closedWith !== undefined) return rejectedLater(this.#closedWith);
    if (signal?.aborted) return rejectedLater(signal.reason);
    if (this.#slice?.mustYield()) return this.#slice.afterYield(() => this.take({ signal, timeoutMs }));
    const message = this.#shift();
    if (message !== undefined) return Promise.resolve(message);
    const waiter = new Deferred<M>().ignoreRejection();
    this.#waiters.push(waiter);
    if (signal === undefined && timeoutMs === undefined) return waiter.promise;
    const onTimeout = (): Error => new TimeoutError(`timed out after ${timeoutMs} ms waiting for a message`);
    const stop = onAbortOrTimeout({ signal, timeoutMs }, this.#clock, onTimeout, (error) => {
      this.#waiters.remove(waiter);
      waiter.reject(error);
    });
    waiter.promise.then(stop, stop);
    return waiter.promise;
  }

  /** Iterates until the queue closes or the signal aborts. Throws if the queue was closed by a failure. */
  messages(signal: AbortSignal | undefined): AsyncIterableIterator<M, undefined> {
    let isDone = false;
    const end = (): Promise<IteratorResult<M, undefined>> => {
      isDone = true;
      return Promise.resolve({ done: true, value: undefined });
    };
    const next = (): Promise<IteratorResult<M, undefined>> => {
      if (isDone) return end();
      return this.take({ signal }).then(
        (value) => ({ done: false, value }),
        (error: unknown) => {
          if (signal?.aborted || error instanceof AlreadyClosedError) return end();
          throw error;
        },
      );
    };
    const iterator: AsyncIterableIterator<M, undefined> = { next, return: end, [Symbol.asyncIterator]: () => iterator };
    return iterator;
  }

  /** Drops all but the first `keep` messages. Waiters are unaffected. */
  clear(keep = 0): void {
    this.#messages = this.#messages.slice(this.#taken, this.#taken + keep);
    this.#taken = 0;
  }

  /** Removes and returns the queued messages that match. */
  remove(matches: (message: M) => boolean): M[] {
    const queued = this.#messages.slice(this.#taken) as M[];
    this.#messages = queued.filter((message) => !matches(message));
    this.#taken = 0;
    return queued.filter(matches);
  }

  peek(): M | undefined {
    return this.#messages[this.#taken];
  }

  /** Drops all messages and rejects pending and future receives. */
  close(error: PulsarError): void {
    this.#closedWith ??= error;
    this.clear();
    this.#slice?.stop();
    for (const waiter of this.#waiters.drain()) waiter.reject(error);
  }

  #shift(): M | undefined {
    const message = this.#messages[this.#taken];
    if (message === undefined) return undefined;
    this.#messages[this.#taken] = undefined;
    this.#taken += 1;
    // Compacts once half is consumed, which keeps the copying linear.
    if (this.#taken >= this.length) this.clear(this.length);
    this.#slice?.start();
    this.#onTaken(message);
    return message;
  }
}
