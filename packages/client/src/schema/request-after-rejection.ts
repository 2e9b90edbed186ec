/** Apache Pulsar frees a producer or consumer id only after it has sent an error. Until then it repeats that error, once. */
export function requestAfterRejection<R>(request: () => Promise<R>): Promise<R> {
  return request().catch((stale: unknown) => {
    if (/already failed to register|that failed is already present/.test(String(stale))) return request();
    throw stale;
  });
}
