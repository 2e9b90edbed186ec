import { ServerError } from "@pulsewire/protocol";
import { STICKY_HASH_RANGE_SIZE, type StickyKeySource, stickyKeyHashRange } from "@pulsewire/protocol/internal";
import { ServerFailure } from "../../server-failure.ts";
import { hashStickyKey } from "./sticky-key-hash.ts";
import type { KeyConsumer, StickyKeySelector } from "./sticky-key-selector.ts";

interface Range<C> {
  /** Inclusive. The range starts after the previous one ends. */
  end: number;
  readonly consumer: C;
}

/**
 * AUTO_SPLIT with range splitting. A new consumer takes the lower half of the largest range. A removed consumer's range
 * merges into an adjacent one.
 */
export class RangeSplitSelector<C extends KeyConsumer> implements StickyKeySelector<C> {
  /** Sorted, and covers the whole hash space. */
  readonly #ranges: Range<C>[] = [];

  hashOf(source: StickyKeySource): number {
    return hashStickyKey(source, stickyKeyHashRange);
  }

  conflictWith(): undefined {
    return undefined;
  }

  add(consumer: C): void {
    let largest = -1;
    let size = 0;
    for (let i = 0; i < this.#ranges.length; i++) {
      const own = this.#endOf(i) - this.#endOf(i - 1);
      if (own > size) {
        size = own;
        largest = i;
      }
    }
    if (largest < 0) {
      this.#ranges.push({ end: STICKY_HASH_RANGE_SIZE, consumer });
      return;
    }
    if (size <= 1) {
      throw new ServerFailure(
        ServerError.ConsumerAssignError,
        `No more range can assigned to new consumer, assigned consumers ${this.#ranges.length}`,
      );
    }
    this.#ranges.splice(largest, 0, { end: this.#endOf(largest) - (size >> 1), consumer });
  }

  remove(consumer: C): void {
    const at = this.#ranges.findIndex((range) => range.consumer === consumer);
    if (at < 0) return;
    const [removed] = this.#ranges.splice(at, 1);
    const last = this.#ranges.at(-1);
    // The last range merges into the previous one. Any other merges implicitly into the next.
    if (removed !== undefined && last !== undefined && at === this.#ranges.length) last.end = removed.end;
  }

  select(hash: number): C | undefined {
    for (const { end, consumer } of this.#ranges) if (hash <= end) return consumer;
    return undefined;
  }

  rangesOf(consumer: C): readonly (readonly [number, number])[] {
    const at = this.#ranges.findIndex((range) => range.consumer === consumer);
    if (at < 0) return [];
    return [[at === 0 ? 0 : this.#endOf(at - 1) + 1, Math.min(this.#endOf(at), STICKY_HASH_RANGE_SIZE - 1)]];
  }

  #endOf(index: number): number {
    return this.#ranges[index]?.end ?? 0;
  }
}
