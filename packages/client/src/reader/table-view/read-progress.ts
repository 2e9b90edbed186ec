import type { MessageId } from "@pulsewire/protocol";
import { type Clock, Deferred, waitFor } from "@pulsewire/protocol/internal";
import { AlreadyClosedError, TimeoutError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import { sleep } from "../../util/sleep.ts";
import type { Reader } from "../reader.ts";

/** Tracks the read position of each partition so that callers can wait to catch up. */
export class ReadProgress<T = unknown> {
  readonly #reader: Reader<T>;
  readonly #clock: Clock;
  /** Maximum time without progress while messages are available. */
  readonly #timeoutMs: number;
  /** Last message read, by partition. */
  readonly #last: Map<string, MessageId> = new Map();
  #next: Deferred<boolean> | undefined;
  readonly #ended: AbortController = new AbortController();
  /** Aborted when reading stops. */
  readonly signal: AbortSignal = this.#ended.signal;
  #end: { readonly error: unknown } | undefined;

  constructor(reader: Reader<T>, clock: Clock, timeoutMs: number) {
    this.#reader = reader;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Applies messages until the reader ends. Never rejects.
   *
   * @param onEnd gets the error with which current and future waiters reject
   */
  async follow(apply: (message: Message<T>) => void, onEnd?: (error: unknown) => void): Promise<void> {
    let error: unknown;
    try {
      for await (const message of this.#reader) {
        apply(message);
        this.#last.set(message.topic, message.messageId);
        this.onProgress();
      }
      error = new AlreadyClosedError("the table view is closed", { topic: this.#reader.topic });
    } catch (thrown) {
      error = thrown;
    }
    this.#end = { error };
    this.#ended.abort(error);
    this.#next?.reject(error);
    onEnd?.(error);
  }

  /** Call after a seek. */
  reset(): void {
    this.#last.clear();
    this.onProgress();
  }

  /** Call when an entry is skipped. It may have been the last one. */
  onProgress(): void {
    this.#next?.resolve(true);
    this.#next = undefined;
  }

  /** The reason reading stopped, if it has. */
  get end(): { readonly error: unknown } | undefined {
    return this.#end;
  }

  /**
   * Waits until all existing messages are read. The last message ids are fetched up front, so an active producer cannot
   * extend the wait. If a last message is compacted away or unreadable, the wait ends when the broker has no more.
   *
   * @param isObsolete ends the wait early, as when the ids belong to an earlier history
   */
  async untilCaughtUp(signal: AbortSignal | undefined, isObsolete: () => boolean): Promise<void> {
    const ends = (await this.#wait(this.#reader.getLastMessageIds(), signal)).filter(({ entryId }) => entryId >= 0n);
    while (!isObsolete() && !ends.every((end) => this.#hasPassed(end))) {
      const hasMore = await this.#wait(this.#untilNext(), signal, this.#timeoutMs);
      // Yield so that delivered messages are applied and a burst needs only one check.
      await sleep(0, this.#clock, this.#ended.signal);
      if (!hasMore) return;
    }
  }

  #hasPassed(end: MessageId): boolean {
    const last = this.#last.get(end.topic ?? this.#reader.topic);
    return last !== undefined && !last.isBefore(end);
  }

  /** Resolves with true on progress, or with false once the broker has no more. */
  #untilNext(): Promise<boolean> {
    if (this.#end !== undefined) throw this.#end.error;
    this.#next ??= new Deferred<boolean>().ignoreRejection();
    const next = this.#next.promise;
    return Promise.race([next, this.#reader.hasMessageAvailable().then((hasMore) => hasMore && next)]);
  }

  #wait<V>(promise: Promise<V>, signal: AbortSignal | undefined, timeoutMs?: number): Promise<V> {
    const onTimeout = (): TimeoutError =>
      new TimeoutError(`timed out after ${this.#timeoutMs} ms waiting for a message from the backlog`, {
        topic: this.#reader.topic,
      });
    return waitFor(promise, { signal, clock: this.#clock, timeoutMs, onTimeout });
  }
}
