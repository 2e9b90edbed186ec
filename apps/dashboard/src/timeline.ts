import type { Measurement, Metric } from "@pulsewire/messages";

/** Measurements that share a timestamp. */
interface Moment extends Partial<Record<Metric, number>> {
  readonly at: number;
}

/** A longer gap between measurements breaks the line. */
const gapMs = 5000;

/** One host's measurements by time. Accepts duplicates and out-of-order measurements. */
export class Timeline {
  readonly #moments: Map<number, Moment> = new Map();
  #sorted: readonly Moment[] | undefined;

  add({ at, metric, value }: Measurement): void {
    let moment = this.#moments.get(at);
    if (moment === undefined) {
      moment = { at };
      this.#moments.set(at, moment);
      this.#sorted = undefined;
    }
    moment[metric] = value;
  }

  pruneBefore(time: number): void {
    for (const at of this.#moments.keys()) if (at < time && this.#moments.delete(at)) this.#sorted = undefined;
  }

  /** Time of the earliest measurement. */
  get first(): number | undefined {
    return this.#sort()[0]?.at;
  }

  /** Returns data in uPlot's format: times in seconds, then one column per metric, with null for missing values. */
  columns(metrics: readonly Metric[], until: number): [number[], ...(number | null)[][]] {
    const times: number[] = [];
    const columns: (number | null)[][] = metrics.map(() => []);
    let before: number | undefined;
    for (const moment of this.#sort()) {
      if (moment.at > until) break;
      if (before !== undefined && moment.at - before > gapMs) {
        times.push((before + 1) / 1000);
        for (const column of columns) column.push(null);
      }
      times.push(moment.at / 1000);
      for (const [index, metric] of metrics.entries()) columns[index]?.push(moment[metric] ?? null);
      before = moment.at;
    }
    return [times, ...columns];
  }

  #sort(): readonly Moment[] {
    this.#sorted ??= [...this.#moments.values()].sort((one, other) => one.at - other.at);
    return this.#sorted;
  }
}
