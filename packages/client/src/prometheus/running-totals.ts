import type { Metric, MetricLabels } from "./exposition.ts";

export type Counts = Readonly<Record<string, number>>;

interface Series {
  readonly labels: MetricLabels;
  readonly totals: Map<string, number>;
}

/** Sums counters across sources. Totals never decrease, even when a source goes away. */
export class RunningTotals {
  readonly #series: Map<string, Series> = new Map();
  /** The last counts seen, by source and part. */
  readonly #seen: WeakMap<object, Map<string, Counts>> = new WeakMap();

  /**
   * Adds the increase since the last call for this source and part.
   *
   * @param part an independently counted part of the source, such as a partition
   * @param counts the part's running totals
   */
  add(source: object, part: string, labels: MetricLabels, counts: Counts): void {
    const parts = this.#seen.get(source) ?? new Map<string, Counts>();
    this.#seen.set(source, parts);
    const before = parts.get(part);
    parts.set(part, counts);
    const { totals } = this.#seriesOf(labels);
    for (const [name, count] of Object.entries(counts)) {
      const last = before?.[name] ?? 0;
      // A lower count means a reset, e.g. a partition that was removed and added again.
      totals.set(name, (totals.get(name) ?? 0) + (count < last ? count : count - last));
    }
  }

  /** Drops the last counts of the parts that have gone. Their increases stay in the totals. */
  forget(source: object, isGone: (part: string) => boolean): void {
    const parts = this.#seen.get(source);
    for (const part of parts?.keys() ?? []) if (isGone(part)) parts?.delete(part);
  }

  samples(name: string): Metric["samples"] {
    return [...this.#series.values()].flatMap(({ labels, totals }) => {
      const value = totals.get(name);
      return value === undefined ? [] : [{ labels, value }];
    });
  }

  #seriesOf(labels: MetricLabels): Series {
    const key = JSON.stringify(labels);
    const series = this.#series.get(key) ?? { labels, totals: new Map() };
    this.#series.set(key, series);
    return series;
  }
}
