/** A promise that is settled from outside. The first call wins. */
export class Deferred<T> {
  readonly promise: Promise<T>;
  #resolve: (value: T) => void = unset;
  #reject: (error: unknown) => void = unset;
  #isSettled = false;

  constructor() {
    this.promise = new Promise<T>((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  resolve(value: T): void {
    this.#isSettled = true;
    this.#resolve(value);
  }

  reject(error: unknown): void {
    this.#isSettled = true;
    this.#reject(error);
  }

  /** Avoids an unhandled rejection when the promise is not awaited. */
  ignoreRejection(): this {
    this.promise.catch(() => {});
    return this;
  }
}

// Never called, because the Promise executor runs synchronously.
function unset(): void {}

/** Returns a rejected promise that does not crash the process if it is not awaited. */
export function rejected(error: unknown): Promise<never> {
  const promise = Promise.reject<never>(error as Error);
  promise.catch(() => {});
  return promise;
}
