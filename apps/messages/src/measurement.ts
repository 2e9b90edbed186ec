import type { Unit } from "./unit.ts";

/** A partitioned topic, keyed by `host/metric` to keep each metric's values in order. */
export const telemetryTopic = "persistent://public/default/telemetry";

export interface Measurement {
  readonly host: string;
  readonly metric: Metric;
  readonly value: number;
  /** Epoch milliseconds. Also the message's event time. */
  readonly at: number;
}

/** `process.*` metrics describe the telemetry agent itself. */
export type Metric =
  | "cpu"
  | "memory"
  | "load"
  | "disk"
  | "network.received"
  | "network.sent"
  | "process.cpu"
  | "process.memory";

export const metrics: Readonly<Record<Metric, { readonly title: string; readonly unit: Unit }>> = {
  cpu: { title: "CPU", unit: "share" },
  memory: { title: "Memory", unit: "share" },
  load: { title: "Load", unit: "number" },
  disk: { title: "Disk", unit: "share" },
  "network.received": { title: "Network in", unit: "bytes/s" },
  "network.sent": { title: "Network out", unit: "bytes/s" },
  "process.cpu": { title: "Agent CPU", unit: "share" },
  "process.memory": { title: "Agent memory", unit: "bytes" },
};

/** Validates a payload, since producers can publish anything. */
export function isMeasurement(value: unknown): value is Measurement {
  const { host, metric, value: figure, at } = (value ?? {}) as Partial<Record<keyof Measurement, unknown>>;
  const isKnown = typeof metric === "string" && Object.hasOwn(metrics, metric);
  return typeof host === "string" && isKnown && Number.isFinite(figure) && Number.isFinite(at);
}
