/** Counts a transaction's in-flight operations and records the first failure. */
export class Operations {
  #running = 0;
  #failure: { readonly error: unknown } | undefined;
  #waiting: (() => void)[] = [];
  // Shared callbacks avoid two closures for each of possibly thousands of operations.
  readonly #onDone = (): void => {
    this.#running -= 1;
    if (this.#running > 0) return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const settled of waiting) settled();
  };
  readonly #onFailed = (error: unknown): void => {
    this.#failure ??= { error };
    this.#onDone();
  };

  /** The first failure, if any. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure;
  }

  add(operation: Promise<unknown>): void {
    this.#running += 1;
    operation.then(this.#onDone, this.#onFailed);
  }

  /** Resolves when no operations are in flight. */
  settled(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#running === 0) resolve();
      else this.#waiting.push(resolve);
    });
  }
}
