/** A map whose keys are pairs, for walking two recursive types together. */
export class PairMap<A, B, V> {
  readonly #rows = new Map<A, Map<B, V>>();

  get(first: A, second: B): V | undefined {
    return this.#rows.get(first)?.get(second);
  }

  /** Returns the value. */
  set(first: A, second: B, value: V): V {
    this.#rows.set(first, (this.#rows.get(first) ?? new Map<B, V>()).set(second, value));
    return value;
  }

  delete(first: A, second: B): void {
    this.#rows.get(first)?.delete(second);
  }
}
