import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { BatchOptions } from "../plan/handling-options.ts";
import type { RateLimit } from "./rate-limit.ts";

/** Collects messages for a batch handler until the batch is full or due. */
export class MessageBatches<Member> {
  readonly #onBatch: (members: [Member, ...Member[]]) => void;
  readonly #maxMessages: number;
  readonly #maxWaitMs: number;
  readonly #clock: Clock;
  readonly #members: Member[] = [];
  #timer: Timer | undefined;

  constructor(
    { maxMessages, maxWaitMs = 100 }: BatchOptions,
    clock: Clock,
    rate: RateLimit | undefined,
    onBatch: (members: [Member, ...Member[]]) => void,
  ) {
    this.#onBatch = onBatch;
    this.#maxMessages = rate?.batchSize(maxMessages) ?? maxMessages;
    this.#maxWaitMs = maxWaitMs;
    this.#clock = clock;
  }

  /** @param isAlone whether the member gets a batch of its own, at once */
  add(member: Member, isAlone: boolean): void {
    if (isAlone) this.#onBatch([member]);
    else if (this.#members.push(member) >= this.#maxMessages) this.flush();
    else if (this.#members.length === 1)
      this.#timer = this.#clock.setTimeout(() => this.flush(), this.#maxWaitMs, true);
  }

  flush(): void {
    this.#clock.clearTimeout(this.#timer);
    if (this.#members.length > 0) this.#onBatch(this.#members.splice(0) as [Member, ...Member[]]);
  }
}
