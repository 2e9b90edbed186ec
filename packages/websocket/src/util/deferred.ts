/** An externally settled promise. Can be settled twice, and never causes an unhandled rejection. */
export class Deferred<T> {
  readonly promise: Promise<T>;
  resolve: (value: T) => void = unset;
  reject: (error: unknown) => void = unset;

  constructor() {
    this.promise = new Promise<T>((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.promise.catch(() => {});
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
