/** Maximum ranges per chunk, which bounds the cost of a splice. */
const MAX_CHUNK = 512;

/** Never empty while it is in a list. */
interface Chunk {
  /** First number of each range, ascending. */
  readonly starts: number[];
  /** Last number of each range. */
  readonly ends: number[];
}

/**
 * A set of integers stored as disjoint, non-adjacent ranges. Chunking keeps inserts, lookups and removals fast
 * regardless of size or access order.
 */
export class RangeList {
  /** Ascending. */
  readonly #chunks: Chunk[] = [];
  #count = 0;
  #size = 0;

  /** Number of ranges. */
  get count(): number {
    return this.#count;
  }

  /** Number of values. */
  get size(): number {
    return this.#size;
  }

  /** Returns the end of the range that contains the value, or -1. */
  endOf(value: number): number {
    const chunk = this.#chunks[this.#chunkOf(value)];
    if (chunk === undefined) return -1;
    const end = chunk.ends[lastAtOrBefore(chunk.starts, value)] as number;
    return end >= value ? end : -1;
  }

  /** Returns false if the value was already present. */
  add(value: number): boolean {
    const at = this.#chunkOf(value);
    const chunk = this.#chunks[at];
    const index = chunk === undefined ? -1 : lastAtOrBefore(chunk.starts, value);
    if (chunk !== undefined && (chunk.ends[index] as number) >= value) return false;
    this.#size++;
    const isInChunk = chunk !== undefined && index + 1 < chunk.starts.length;
    const next = isInChunk ? chunk : this.#chunks[at + 1];
    const nextIndex = isInChunk ? index + 1 : 0;
    const extendsLower = chunk?.ends[index] === value - 1;
    const extendsUpper = next?.starts[nextIndex] === value + 1;
    if (chunk !== undefined && extendsLower) {
      if (next !== undefined && extendsUpper) {
        chunk.ends[index] = next.ends[nextIndex] as number;
        this.#drop(isInChunk ? at : at + 1, nextIndex, 1);
      } else chunk.ends[index] = value;
    } else if (next !== undefined && extendsUpper) next.starts[nextIndex] = value;
    else this.#insert(at, index + 1, value, value);
    return true;
  }

  /** Appends a range. Ignored unless it follows all existing ranges. */
  addLast(start: number, end: number): void {
    const last = this.#chunks.length - 1;
    const chunk = this.#chunks[last];
    if (end < start || (chunk !== undefined && start <= (chunk.ends.at(-1) as number))) return;
    this.#size += end - start + 1;
    this.#insert(last, chunk?.starts.length ?? 0, start, end);
  }

  /** Returns false if the value was not present. */
  remove(value: number): boolean {
    const at = this.#chunkOf(value);
    const chunk = this.#chunks[at];
    if (chunk === undefined) return false;
    const { starts, ends } = chunk;
    const index = lastAtOrBefore(starts, value);
    const start = starts[index] as number;
    const end = ends[index] as number;
    if (end < value) return false;
    this.#size--;
    if (start === end) this.#drop(at, index, 1);
    else if (start === value) starts[index] = value + 1;
    else if (end === value) ends[index] = value - 1;
    else {
      ends[index] = value - 1;
      this.#insert(at, index + 1, value + 1, end);
    }
    return true;
  }

  /** Removes all values up to and including `value`. */
  removeUpTo(value: number): void {
    for (let chunk = this.#chunks[0]; chunk !== undefined; chunk = this.#chunks[0]) {
      const { starts, ends } = chunk;
      let removed = 0;
      while (removed < starts.length && (ends[removed] as number) <= value) {
        this.#size -= (ends[removed] as number) - (starts[removed] as number) + 1;
        removed++;
      }
      const isWhole = removed === starts.length;
      const start = starts[removed];
      if (start !== undefined && start <= value) {
        this.#size -= value - start + 1;
        starts[removed] = value + 1;
      }
      if (removed > 0) this.#drop(0, 0, removed);
      if (!isWhole) return;
    }
  }

  /** Returns the smallest member that is at least `value`, if any. */
  firstFrom(value: number): number | undefined {
    const at = this.#chunkOf(value);
    const chunk = this.#chunks[at];
    if (chunk === undefined) return this.#chunks[0]?.starts[0];
    const index = lastAtOrBefore(chunk.starts, value);
    if ((chunk.ends[index] as number) >= value) return value;
    return chunk.starts[index + 1] ?? this.#chunks[at + 1]?.starts[0];
  }

  /** Visits the ranges in order. */
  forEach(visit: (start: number, end: number) => void): void {
    for (const { starts, ends } of this.#chunks) {
      for (let i = 0; i < starts.length; i++) visit(starts[i] as number, ends[i] as number);
    }
  }

  /** Returns the index of the last chunk that starts at or before `value`, or -1. */
  #chunkOf(value: number): number {
    let low = 0;
    let high = this.#chunks.length;
    if (high > 0 && firstOf(this.#chunks[high - 1]) <= value) return high - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (firstOf(this.#chunks[middle]) <= value) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  /** Inserts a range into chunk `at`, or into the first chunk if `at` is -1. */
  #insert(at: number, index: number, start: number, end: number): void {
    this.#count++;
    const target = Math.max(at, 0);
    const chunk = this.#chunks[target];
    const isFull = chunk !== undefined && chunk.starts.length >= MAX_CHUNK;
    if (chunk === undefined || (isFull && index === MAX_CHUNK)) {
      // Start a new chunk instead of splitting, so that ascending inserts leave chunks full.
      this.#chunks.splice(chunk === undefined ? target : target + 1, 0, { starts: [start], ends: [end] });
      return;
    }
    chunk.starts.splice(index, 0, start);
    chunk.ends.splice(index, 0, end);
    if (!isFull) return;
    const half = chunk.starts.length >>> 1;
    this.#chunks.splice(target + 1, 0, { starts: chunk.starts.splice(half), ends: chunk.ends.splice(half) });
  }

  #drop(at: number, index: number, count: number): void {
    this.#count -= count;
    const { starts, ends } = this.#chunks[at] as Chunk;
    if (count === starts.length) {
      this.#chunks.splice(at, 1);
      return;
    }
    starts.splice(index, count);
    ends.splice(index, count);
  }
}

function firstOf(chunk: Chunk | undefined): number {
  return chunk?.starts[0] as number;
}

/** Returns the index of the last element that is at most `value` in a sorted array, or -1. */
export function lastAtOrBefore(values: readonly number[], value: number): number {
  let low = 0;
  let high = values.length;
  if (high > 0 && (values[high - 1] as number) <= value) return high - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((values[middle] as number) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
