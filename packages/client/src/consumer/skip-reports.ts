import type { TypedEmitter } from "@pulsewire/protocol/internal";
import { ChecksumError, CryptoError, InvalidMessageError } from "../errors.ts";
import type { ChunksDiscarded, ConsumerEvents, UnreadableMessage } from "./consumer.ts";
import type { Interruptible } from "./receiving/async-queue.ts";

/** A message that cannot be delivered. */
export interface Skip {
  readonly event: UnreadableMessage;
  /** Set for a chunked message that could not be assembled. */
  readonly chunks?: ChunksDiscarded;
}

/** A skipped entry holds no permit, so an idle reader could collect a whole topic of them. */
const MAX_PENDING = 100;

const skipsByRejection: WeakMap<object, Skip> = new WeakMap();

/** Whether a read has rejected for a skipped message, so that the next read continues. */
export function isSkipRejection(error: unknown): boolean {
  return skipsByRejection.has(error as object);
}

/** Passes each message that a reader skips to a listener, or else to the read that would have returned it. */
export class SkipReports {
  readonly #reads: Interruptible;
  readonly #emitter: TypedEmitter<ConsumerEvents>;
  readonly #rejectsReads: boolean;
  /** Each waits for the queued message before it. */
  #held: { readonly skip: Skip; readonly after: object }[] = [];

  /** @param rejectsReads false if the application does not call the reads, or expects no error from them */
  constructor(reads: Interruptible, emitter: TypedEmitter<ConsumerEvents>, rejectsReads: boolean) {
    this.#reads = reads;
    this.#emitter = emitter;
    this.#rejectsReads = rejectsReads;
  }

  /**
   * Returns whether a listener gets the skip. The partition emits the skip's own event. Chunks without a listener for
   * that become an `unreadableMessage`.
   */
  passToListener(skip: Skip): boolean {
    if (skip.chunks !== undefined && !this.#emitter.hasListeners("chunksDiscarded")) this.#emit(skip);
    return this.#hasListener(skip);
  }

  #hasListener({ chunks }: Skip): boolean {
    const emitter = this.#emitter;
    return (
      emitter.hasListeners("unreadableMessage") || (chunks !== undefined && emitter.hasListeners("chunksDiscarded"))
    );
  }

  #emit({ event, chunks }: Skip): void {
    const emitter = this.#emitter;
    if (chunks !== undefined && emitter.hasListeners("chunksDiscarded")) emitter.emit("chunksDiscarded", chunks);
    else emitter.emit("unreadableMessage", event);
  }

  /**
   * Makes one read reject. Returns false if none will, so that the caller must print the skip.
   *
   * @param after the partition's last queued message
   */
  rejectRead(skip: Skip, after: object | undefined): boolean {
    if (!this.#rejectsReads || this.#held.length + this.#reads.interruptions.length >= MAX_PENDING) return false;
    if (after === undefined) this.#interrupt(skip);
    else this.#held.push({ skip, after });
    return true;
  }

  onTaken(message: object): void {
    if (this.#held.length === 0) return;
    // Deferred, because the message has yet to reach the pending read.
    for (const { skip } of this.#takeHeld(({ after }) => after === message))
      queueMicrotask(() => this.#interrupt(skip));
  }

  /** A new listener also gets the skips that no read has rejected with yet. */
  onListener(): void {
    const isHeard = (skip: Skip | undefined): skip is Skip => skip !== undefined && this.#hasListener(skip);
    const errors = this.#reads.withdrawInterruptions((error) => isHeard(skipsByRejection.get(error)));
    const held = this.#takeHeld(({ skip }) => isHeard(skip));
    const skips = [...errors.map((error) => skipsByRejection.get(error)), ...held.map(({ skip }) => skip)];
    for (const skip of skips.filter(isHeard)) this.#emit(skip);
  }

  /** Call when a partition drops its queued messages. It reads the entries behind them again. */
  onDropped(topic: string): void {
    this.#takeHeld(({ skip }) => skip.event.error.topic === topic);
  }

  /** Call when a partition seeks. */
  forget(topic: string): void {
    this.#reads.withdrawInterruptions((error) => error.topic === topic && isSkipRejection(error));
  }

  #takeHeld(test: (held: { readonly skip: Skip; readonly after: object }) => boolean): { readonly skip: Skip }[] {
    const taken = this.#held.filter(test);
    if (taken.length > 0) this.#held = this.#held.filter((held) => !test(held));
    return taken;
  }

  #interrupt(skip: Skip): void {
    const { code, message, topic, cause } = skip.event.error;
    const ErrorClass = code === "CRYPTO" ? CryptoError : code === "CHECKSUM" ? ChecksumError : InvalidMessageError;
    const key = code === "CRYPTO" ? "Give the reader a cryptoKeyReader with the private key, or set" : "Set";
    const text =
      `skipped a message of ${topic}: ${message}. The next read continues after it. ` +
      `${key} skipListener to read on without this error`;
    const error = new ErrorClass(text, { topic, cause });
    skipsByRejection.set(error, skip);
    this.#reads.interrupt(error);
  }
}
