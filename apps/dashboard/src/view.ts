/** The visible range in epoch milliseconds. The axis spans `from` to `to`, and lines end at `until`. */
export interface Range {
  readonly from: number;
  readonly to: number;
  readonly until: number;
}

/** Returns the range to show at `now`. `first` is the time of the earliest known measurement. */
export type View = (now: number, first: number | undefined) => Range;

/** Maximum range of a live chart. */
export const liveMs = 5 * 60_000;

/** Minimum range of a live chart. Between the limits it starts at the first measurement, to avoid empty space. */
const minLiveMs = 30_000;

/** Duration of a replay, regardless of its range. Instant for users who prefer reduced motion. */
const replayMs = matchMedia("(prefers-reduced-motion: reduce)").matches ? 1 : 15_000;

export const live: View = (now, first = now) => {
  const from = Math.max(now - liveMs, Math.min(first, now - minLiveMs));
  return { from, to: now, until: now };
};

/** Replays from a chosen time to the present, then follows live data. Skips any time before the first measurement. */
export function replay(chosen: number, startedAt: number): View {
  return (now, first = chosen) => {
    const from = Math.min(Math.max(chosen, first), now - 1000);
    const progress = Math.min(1, (now - startedAt) / replayMs);
    return { from, to: now, until: from + (now - from) * progress };
  };
}
