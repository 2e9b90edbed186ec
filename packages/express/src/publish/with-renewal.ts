/**
 * Calls `renew` periodically while `work` runs, and waits for the last renewal before settling. A failed renewal does
 * not end the work, since the next one replaces it.
 */
export async function withRenewal<T>(
  work: () => Promise<T>,
  renew: () => Promise<void>,
  intervalMs: number,
): Promise<T> {
  let renewing: Promise<void> | undefined;
  const clear = (): void => {
    renewing = undefined;
  };
  const timer = setInterval(() => {
    // Renewals must not queue up behind a slow store.
    renewing ??= renew().then(clear, clear);
  }, intervalMs);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    await renewing;
  }
}
