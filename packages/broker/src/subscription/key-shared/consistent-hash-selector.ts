import { STICKY_HASH_RANGE_SIZE, type StickyKeySource, stickyKeyHashConsistent } from "@pulsewire/protocol/internal";
import { hashStickyKey } from "./sticky-key-hash.ts";
import type { KeyConsumer, StickyKeySelector } from "./sticky-key-selector.ts";

/**
 * AUTO_SPLIT with consistent hashing. Each point is the hash of the consumer's name, its index among consumers with
 * that name, and the point number, joined by NUL. Colliding points are skipped. A key maps to the first point at or
 * after its hash.
 */
export class ConsistentHashSelector<C extends KeyConsumer> implements StickyKeySelector<C> {
  readonly #pointsPerConsumer: number;
  readonly #owners = new Map<number, C>();
  readonly #nameIndexes = new Map<C, number>();
  #points = new Int32Array(0);

  constructor(pointsPerConsumer: number) {
    this.#pointsPerConsumer = pointsPerConsumer;
  }

  hashOf(source: StickyKeySource): number {
    return hashStickyKey(source, stickyKeyHashConsistent);
  }

  conflictWith(): undefined {
    return undefined;
  }

  add(consumer: C): void {
    const index = this.#freeNameIndex(consumer.consumerName);
    this.#nameIndexes.set(consumer, index);
    for (let point = 0; point < this.#pointsPerConsumer; point++) {
      const hash = stickyKeyHashConsistent(`${consumer.consumerName}\0${index}\0${point}`);
      if (!this.#owners.has(hash)) this.#owners.set(hash, consumer);
    }
    this.#points = Int32Array.from(this.#owners.keys()).sort();
  }

  remove(consumer: C): void {
    if (!this.#nameIndexes.delete(consumer)) return;
    for (const [hash, owner] of this.#owners) if (owner === consumer) this.#owners.delete(hash);
    this.#points = Int32Array.from(this.#owners.keys()).sort();
  }

  select(hash: number): C | undefined {
    const points = this.#points;
    let low = 0;
    let high = points.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((points[middle] as number) < hash) low = middle + 1;
      else high = middle;
    }
    const point = points[low === points.length ? 0 : low];
    return point === undefined ? undefined : this.#owners.get(point);
  }

  rangesOf(consumer: C): readonly (readonly [number, number])[] {
    const ranges: [number, number][] = [];
    let start = 1;
    const take = (end: number): void => {
      const last = ranges.at(-1);
      if (last !== undefined && last[1] === start - 1) last[1] = end;
      else ranges.push([start, end]);
    };
    for (const point of this.#points) {
      if (this.#owners.get(point) === consumer) take(point);
      start = point + 1;
    }
    const end = STICKY_HASH_RANGE_SIZE - 1;
    if (start <= end && this.select(end) === consumer) take(end);
    return ranges;
  }

  #freeNameIndex(name: string): number {
    const taken = new Set<number>();
    for (const [consumer, index] of this.#nameIndexes) if (consumer.consumerName === name) taken.add(index);
    let index = 0;
    while (taken.has(index)) index++;
    return index;
  }
}
