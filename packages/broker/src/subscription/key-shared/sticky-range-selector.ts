import { type IntRange, ServerError } from "@pulsewire/protocol";
import { type StickyKeySource, stickyKeyHashSticky } from "@pulsewire/protocol/internal";
import { ServerFailure } from "../../server-failure.ts";
import { hashStickyKey } from "./sticky-key-hash.ts";
import type { KeyConsumer, StickyKeySelector } from "./sticky-key-selector.ts";

/** STICKY mode: consumers specify inclusive hash ranges. Messages with unassigned hashes wait. */
export class StickyRangeSelector<C extends KeyConsumer> implements StickyKeySelector<C> {
  #ranges: { readonly range: IntRange; readonly consumer: C }[] = [];

  hashOf(source: StickyKeySource): number {
    return hashStickyKey(source, stickyKeyHashSticky);
  }

  conflictWith(consumer: C): C | undefined {
    const wanted = consumer.keySharedMeta?.hashRanges ?? [];
    if (wanted.length === 0) throw refused("Ranges for KeyShared policy must not be empty.");
    for (const { start, end } of wanted) {
      if (start > end) throw refused("Fixed hash range start > end");
      for (const { range, consumer: holder } of this.#ranges) {
        if (range.start <= end && start <= range.end) return holder;
      }
    }
    return undefined;
  }

  add(consumer: C): void {
    for (const range of consumer.keySharedMeta?.hashRanges ?? []) this.#ranges.push({ range, consumer });
    this.#ranges.sort((a, b) => a.range.start - b.range.start);
  }

  remove(consumer: C): void {
    this.#ranges = this.#ranges.filter((each) => each.consumer !== consumer);
  }

  select(hash: number): C | undefined {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#ranges[middle]?.range.start ?? 0) <= hash) low = middle + 1;
      else high = middle;
    }
    const found = this.#ranges[low - 1];
    return found !== undefined && hash <= found.range.end ? found.consumer : undefined;
  }

  rangesOf(consumer: C): readonly (readonly [number, number])[] {
    return this.#ranges
      .filter((each) => each.consumer === consumer)
      .map(({ range: { start, end } }) => [start, end] as const);
  }
}

function refused(reason: string): ServerFailure {
  return new ServerFailure(ServerError.ConsumerAssignError, reason);
}
