import { z } from "zod";
import type { Unit } from "./unit.ts";

/** `process.*` metrics describe the telemetry agent itself. */
export const Metric = z.enum([
  "cpu",
  "memory",
  "load",
  "disk",
  "network.received",
  "network.sent",
  "process.cpu",
  "process.memory",
]);
export type Metric = z.infer<typeof Metric>;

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
