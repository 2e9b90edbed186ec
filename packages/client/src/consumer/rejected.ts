/** Returns a rejected promise that does not crash the process if the caller ignores it. */
export function rejected(error: unknown): Promise<never> {
  const promise = Promise.reject<never>(error as Error);
  promise.catch(() => {});
  return promise;
}

/** Suppresses the unhandled rejection that a close could cause before the promise is awaited. */
export function unobserved<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}
