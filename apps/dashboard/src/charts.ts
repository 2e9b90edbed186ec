import type { Metric } from "@pulsewire/messages";
import { Chart } from "./chart.ts";
import type { Timeline } from "./timeline.ts";
import type { Range } from "./view.ts";

/** One chart per panel. A panel's metrics must have the same unit. */
const panels: readonly { readonly title: string; readonly lines: Partial<Record<Metric, string>> }[] = [
  { title: "CPU", lines: { cpu: "computer", "process.cpu": "agent" } },
  { title: "Memory", lines: { memory: "used" } },
  { title: "Load", lines: { load: "last minute" } },
  { title: "Network", lines: { "network.received": "in", "network.sent": "out" } },
  { title: "Disk", lines: { disk: "used" } },
  { title: "Agent", lines: { "process.memory": "memory" } },
];

/** Draws all charts over the same time range. */
export class Charts {
  readonly #charts: readonly Chart[];

  constructor(parent: HTMLElement) {
    this.#charts = panels.map(({ title, lines }) => new Chart(parent, title, lines));
  }

  /** @param marks times of vertical markers, in epoch milliseconds */
  draw(timeline: Timeline, range: Range, marks: Iterable<number>): void {
    for (const chart of this.#charts) chart.draw(timeline, range, marks);
  }
}
