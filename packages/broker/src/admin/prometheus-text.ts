interface Sample {
  readonly labels: string;
  readonly value: number;
}

/** Collects samples and renders them in the Prometheus text format, grouped by metric. */
export class PrometheusText {
  readonly #metrics = new Map<string, Sample[]>();

  /** Like Pulsar, declares every metric as a gauge. */
  add(metric: string, labels: Readonly<Record<string, string>>, value: number): void {
    const samples = this.#metrics.get(metric) ?? [];
    this.#metrics.set(metric, samples);
    samples.push({ labels: formatLabels(labels), value });
  }

  sum(metric: string): number {
    return (this.#metrics.get(metric) ?? []).reduce((total, { value }) => total + value, 0);
  }

  toString(): string {
    const lines: string[] = [];
    for (const [metric, samples] of this.#metrics) {
      lines.push(`# TYPE ${metric} gauge`);
      for (const { labels, value } of samples) lines.push(`${metric}{${labels}} ${formatValue(value)}`);
    }
    return `${lines.join("\n")}\n`;
  }
}

function formatLabels(labels: Readonly<Record<string, string>>): string {
  return Object.entries(labels)
    .map(([name, value]) => `${name}="${escapeLabel(value)}"`)
    .join(",");
}

function escapeLabel(value: string): string {
  return value.replace(/\\/g, "\\\\").replace(/"/g, '\\"').replace(/\n/g, "\\n");
}

function formatValue(value: number): string {
  if (Number.isFinite(value)) return String(value);
  if (Number.isNaN(value)) return "NaN";
  return value > 0 ? "+Inf" : "-Inf";
}
