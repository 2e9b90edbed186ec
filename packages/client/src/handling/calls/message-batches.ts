import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { BatchOptions } from "../plan/handling-options.ts";
import type { RateLimit } from "./rate-limit.ts";

export const DEFAULT_MAX_WAIT_MS = 100;

/**
 * The longest that a busy handler's next batch is held back so that it can fill. A longer time would let one slow call
 * keep a quiet topic's messages from idle instances.
 */
export const MAX_EXTRA_FILL_MS = 1000;

/**
 * Collects messages for a batch handler until the batch is full or due. A due batch that could not start yet keeps
 * filling, because `maxWaitMs` allows only a few round trips to a distant broker. It stops filling once the running
 * batches and the next one hold half of `consumer.receiverQueueSizeBytes`.
 */
export class MessageBatches<Member> {
  readonly #onBatch: (members: [Member, ...Member[]]) => void;
  readonly #maxMessages: number;
  readonly #maxWaitMs: number;
  readonly #clock: Clock;
  readonly #mayKeepFilling: () => boolean;
  readonly #members: Member[] = [];
  #timer: Timer | undefined;
  #isDue = false;

  /** @param mayKeepFilling whether a due batch may take more members. Call {@link flushIfDue} when that can change. */
  constructor(
    { maxMessages, maxWaitMs = DEFAULT_MAX_WAIT_MS }: BatchOptions,
    clock: Clock,
    rate: RateLimit | undefined,
    onBatch: (members: [Member, ...Member[]]) => void,
    mayKeepFilling: () => boolean = () => false,
  ) {
    this.#mayKeepFilling = mayKeepFilling;
    this.#onBatch = onBatch;
    this.#maxMessages = rate?.batchSize(maxMessages) ?? maxMessages;
    this.#maxWaitMs = maxWaitMs;
    this.#clock = clock;
  }

  /** @param isAlone whether the member gets a batch of its own, at once */
  add(member: Member, isAlone: boolean): void {
    // A due batch must not wait for all the single calls of a batch that has failed.
    if (isAlone && this.#isDue) this.flush();
    if (isAlone) this.#onBatch([member]);
    else if (this.#members.push(member) >= this.#maxMessages) this.flush();
    else if (this.#members.length === 1) this.#timer = this.#clock.setTimeout(this.#onDue, this.#maxWaitMs, true);
    else this.flushIfDue();
  }

  readonly #onDue = (): void => {
    this.#isDue = true;
    this.#timer = this.#clock.setTimeout(() => this.flush(), MAX_EXTRA_FILL_MS, true);
    this.flushIfDue();
  };

  flushIfDue(): void {
    if (this.#isDue && !this.#mayKeepFilling()) this.flush();
  }

  flush(): void {
    this.#isDue = false;
    this.#clock.clearTimeout(this.#timer);
    if (this.#members.length > 0) this.#onBatch(this.#members.splice(0) as [Member, ...Member[]]);
  }
}
