import { codeOf } from "./errors.ts";

/** A request's timeout includes its time in the admin client's queue, so don't start more than it can send. */
const CONCURRENCY = 16;

/** Maps a few items at a time, and starts no more after a failure. */
export async function mapLimited<T, R>(items: readonly T[], map: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  // Leaving a loop early ends a generator for the other loops too.
  const queue = (function* () {
    yield* items.entries();
  })();
  const work = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await map(item);
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
  return results;
}

/** Returns undefined if the request fails with one of the error codes. */
export function unless<T>(request: Promise<T>, ...codes: readonly string[]): Promise<T | undefined> {
  return request.catch((error: unknown) => {
    if (!codes.includes(codeOf(error) ?? "")) throw error;
    return undefined;
  });
}
