import { AsyncLocalStorage } from "node:async_hooks";
import type { Clock, Timer } from "@pulsewire/protocol/internal";
import type { BatchOptions } from "./handling-options.ts";

/**
 * Collects messages for a batch handler. Each message has its own attempt count and is settled individually. Retries
 * run alone, so that a poison message cannot keep failing the others.
 */
export class MessageBatches<Member, Result> {
  readonly #handle: (members: readonly [Member, ...Member[]]) => Promise<Result>;
  readonly #maxMessages: number;
  readonly #maxWaitMs: number;
  readonly #clock: Clock;
  #batch: { readonly members: Member[]; readonly result: Promise<Result>; readonly run: () => void } | undefined;
  #timer: Timer | undefined;

  constructor(
    { maxMessages, maxWaitMs = 100 }: BatchOptions,
    clock: Clock,
    handle: (members: readonly [Member, ...Member[]]) => Promise<Result>,
  ) {
    this.#handle = handle;
    this.#maxMessages = maxMessages;
    this.#maxWaitMs = maxWaitMs;
    this.#clock = clock;
  }

  /** Resolves with the result of the member's batch. */
  add(member: Member, attempt: number): Promise<Result> {
    if (attempt > 1) return this.#handle([member]);
    if (this.#batch === undefined) {
      const members: [Member, ...Member[]] = [member];
      let run = (): void => {};
      const result = new Promise<Result>((resolve) => {
        // The batch runs in the async context (e.g. the trace) of its first message.
        run = AsyncLocalStorage.bind(() => resolve(this.#handle(members)));
      });
      this.#batch = { members, result, run };
      this.#timer = this.#clock.setTimeout(() => this.flush(), this.#maxWaitMs, true);
    } else this.#batch.members.push(member);
    const { members, result } = this.#batch;
    if (members.length >= this.#maxMessages) this.flush();
    return result;
  }

  flush(): void {
    const batch = this.#batch;
    this.#batch = undefined;
    this.#clock.clearTimeout(this.#timer);
    batch?.run();
  }
}
