import { anySignal } from "@pulsewire/protocol/internal";
import { nextTurn } from "./sleep.ts";

const SLICE = 50;

/**
 * Like `Promise.all(items.map(start))`, but lets the event loop run between slices, so that thousands of topics do not
 * block it. Every item is started, even if an earlier one has failed.
 *
 * @param signal each slice gets its own copy, because adding a listener takes time proportional to their number
 */
export async function mapInSlices<T, R>(
  items: readonly T[],
  start: (item: T, signal: AbortSignal | undefined) => R | Promise<R>,
  signal?: AbortSignal,
): Promise<R[]> {
  const slices: Promise<R[]>[] = [];
  for (let from = 0; from < items.length; from += SLICE) {
    if (from > 0) await nextTurn();
    const own = signal === undefined || items.length <= SLICE ? signal : anySignal(signal);
    const slice = Promise.all(items.slice(from, from + SLICE).map(async (item) => start(item, own)));
    // A rejection is reported below, once all slices have started.
    slice.catch(() => {});
    slices.push(slice);
  }
  return (await Promise.all(slices)).flat();
}
