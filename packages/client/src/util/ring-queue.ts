/**
 * A FIFO ring buffer that only allocates when it grows. It doubles in size and never shrinks. Vacated slots are cleared
 * so that their values can be garbage collected.
 */
export class RingQueue<T> {
  #slots: (T | undefined)[];
  #mask: number;
  #head = 0;
  #length = 0;

  /** @param initialCapacity rounded up to a power of two; 16 by default */
  constructor(initialCapacity = 16) {
    let capacity = 1;
    while (capacity < initialCapacity) capacity *= 2;
    this.#slots = Array.from({ length: capacity }, () => undefined);
    this.#mask = capacity - 1;
  }

  get length(): number {
    return this.#length;
  }

  push(value: T): void {
    if (this.#length > this.#mask) this.#grow();
    this.#slots[(this.#head + this.#length) & this.#mask] = value;
    this.#length += 1;
  }

  shift(): T | undefined {
    if (this.#length === 0) return undefined;
    const value = this.#slots[this.#head];
    this.#slots[this.#head] = undefined;
    this.#head = (this.#head + 1) & this.#mask;
    this.#length -= 1;
    return value;
  }

  peek(): T | undefined {
    return this.#slots[this.#head];
  }

  /** Returns the value at an offset from the head, or undefined if out of range. */
  at(index: number): T | undefined {
    if (index < 0 || index >= this.#length) return undefined;
    return this.#slots[(this.#head + index) & this.#mask];
  }

  /** Removes the first occurrence of a value, preserving order. Returns whether it was found. */
  remove(value: T): boolean {
    if (this.#length > 0 && this.peek() === value) {
      this.shift();
      return true;
    }
    for (let index = 0; index < this.#length; index++) {
      if (this.at(index) !== value) continue;
      for (let next = index; next < this.#length - 1; next++) {
        this.#slots[(this.#head + next) & this.#mask] = this.at(next + 1);
      }
      this.#slots[(this.#head + this.#length - 1) & this.#mask] = undefined;
      this.#length -= 1;
      return true;
    }
    return false;
  }

  /** Removes and returns the matching values, preserving order. */
  takeIf(condition: (value: T) => boolean): T[] {
    const taken: T[] = [];
    for (let left = this.#length; left > 0; left--) {
      const value = this.shift() as T;
      if (condition(value)) taken.push(value);
      else this.push(value);
    }
    return taken;
  }

  /** Removes and returns all values, oldest first. */
  drain(): T[] {
    const values: T[] = [];
    while (this.#length > 0) values.push(this.shift() as T);
    return values;
  }

  /** Iterates from the oldest value. The queue must not change in the meantime. */
  *[Symbol.iterator](): Generator<T> {
    for (let index = 0; index < this.#length; index++) yield this.at(index) as T;
  }

  clear(): void {
    this.#slots.fill(undefined);
    this.#head = 0;
    this.#length = 0;
  }

  #grow(): void {
    const bigger: (T | undefined)[] = Array.from({ length: this.#slots.length * 2 }, () => undefined);
    for (let index = 0; index < this.#length; index++) {
      bigger[index] = this.#slots[(this.#head + index) & this.#mask];
    }
    this.#slots = bigger;
    this.#mask = bigger.length - 1;
    this.#head = 0;
  }
}
