import { formatValue, type Measurement, metrics } from "@pulsewire/messages";

/** Exponentially weighted mean and variance of one metric on one host. */
interface Baseline {
  count: number;
  mean: number;
  variance: number;
  isAnomalous: boolean;
}

/** Samples needed to establish a baseline. */
const warmUp = 20;
/** Weight of a new sample, chosen so that roughly the last minute dominates. */
const weight = 0.03;
/** Minimum standard deviation, so that small changes in a flat metric such as disk usage don't raise alerts. */
const minDeviation = { share: 0.05, number: 0.3, bytes: 4 * 1024 ** 2, "bytes/s": 64 * 1024 };
/** Standard deviations at which an anomaly starts and clears. */
const limits = { start: 6, clear: 3 };

/**
 * Detects values far from their recent average. Needs each metric's values in order, which a Key_Shared subscription
 * guarantees.
 */
export class AnomalyDetector {
  readonly #baselines: Map<string, Baseline> = new Map();

  /** Describes an anomaly, once until the metric returns to normal. Only {@link learn} updates the baseline. */
  check(measurement: Measurement): string | undefined {
    const baseline = this.#baselineOf(measurement);
    if (baseline.isAnomalous || !isAnomalous(measurement, baseline)) return undefined;
    const { title, unit } = metrics[measurement.metric];
    return `${title} is ${formatValue(measurement.value, unit)}, recent average ${formatValue(baseline.mean, unit)}`;
  }

  /** Adds a processed measurement to the baseline. */
  learn(measurement: Measurement): void {
    const baseline = this.#baselineOf(measurement);
    baseline.isAnomalous = isAnomalous(measurement, baseline);
    const distance = measurement.value - baseline.mean;
    baseline.count += 1;
    baseline.mean += weight * distance;
    baseline.variance = (1 - weight) * (baseline.variance + weight * distance ** 2);
  }

  #baselineOf({ host, metric, value }: Measurement): Baseline {
    const key = `${host}/${metric}`;
    const baseline = this.#baselines.get(key) ?? { count: 0, mean: value, variance: 0, isAnomalous: false };
    this.#baselines.set(key, baseline);
    return baseline;
  }
}

function isAnomalous({ metric, value }: Measurement, baseline: Baseline): boolean {
  const deviation = Math.max(Math.sqrt(baseline.variance), minDeviation[metrics[metric].unit]);
  const limit = baseline.isAnomalous ? limits.clear : limits.start;
  return baseline.count >= warmUp && Math.abs(value - baseline.mean) > deviation * limit;
}
