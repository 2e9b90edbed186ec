/** Runs user code that may never settle. Rejects with the signal's reason if it aborts first. */
export async function unlessAborted<T>(run: () => Promise<T>, signal: AbortSignal): Promise<T> {
  // An already aborted signal emits no event.
  signal.throwIfAborted();
  let onAbort = (): void => {};
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(signal.reason);
  });
  signal.addEventListener("abort", onAbort);
  try {
    return await Promise.race([run(), aborted]);
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}
