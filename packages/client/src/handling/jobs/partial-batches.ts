import type { Clock } from "@pulsewire/protocol/internal";
import type { HeldEntry, HeldPartition } from "./held-entry.ts";

/** Finds out, once for each partition, whether its broker would redeliver a partly acknowledged batch whole. */
export class PartialBatches {
  readonly #clock: Clock;
  readonly #onAnswer: () => void;
  readonly #answers: Map<HeldPartition, boolean | undefined> = new Map();

  constructor(clock: Clock, onAnswer: () => void) {
    this.#clock = clock;
    this.#onAnswer = onAnswer;
  }

  get isAsking(): boolean {
    return [...this.#answers.values()].includes(undefined);
  }

  /**
   * Returns whether the broker would redeliver this batch whole, or undefined until it has answered. Without an answer
   * in `timeoutMs`, the result is true.
   */
  repeatsWhole({ partition, ledger, entry }: HeldEntry, timeoutMs: number): boolean | undefined {
    if (this.#answers.has(partition)) return this.#answers.get(partition);
    const asking = partition.incoming.keepsAcksOf?.({ ledgerId: ledger, entryId: entry });
    if (asking === undefined) return true;
    const answer = (keepsAcks: boolean): void => {
      this.#clock.clearTimeout(timer);
      this.#answers.set(partition, !keepsAcks);
      this.#onAnswer();
    };
    const timer = this.#clock.setTimeout(() => answer(false), timeoutMs, true);
    this.#answers.set(partition, undefined);
    void asking.then(answer);
    return undefined;
  }
}
