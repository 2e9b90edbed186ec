import type { RunningCall, Slots } from "@pulsewire/client/internal";
import { monotonicNow } from "@pulsewire/protocol/internal";
import type { ServerReports } from "./server-reports.ts";

const REPORT_INTERVAL_MS = 60_000;

/** The `concurrency` slot of one request. */
export interface StreamSlot {
  /** Call regularly while a stream holds it. */
  readonly onHeld: () => void;
  /** Lets another request start, although this one still runs. */
  readonly release: () => void;
  readonly onEnded: () => void;
}

/** Reports a handler whose open streams keep other requests waiting. */
export class StreamSlots {
  readonly #reports: ServerReports;
  readonly #holders: Set<RunningCall> = new Set();
  #nextReportAtMs = Number.NEGATIVE_INFINITY;

  constructor(reports: ServerReports) {
    this.#reports = reports;
  }

  slotOf(call: RunningCall, slots: Slots): StreamSlot {
    let isHeld = true;
    const onEnded = (): void => {
      isHeld = false;
      this.#holders.delete(call);
    };
    const release = (): void => {
      if (isHeld) slots.release(call);
      onEnded();
    };
    const onHeld = (): void => {
      if (isHeld && this.#holders.add(call).size >= slots.limit) this.#onFull(slots);
    };
    return { onHeld, release, onEnded };
  }

  #onFull(slots: Slots): void {
    if (monotonicNow() < this.#nextReportAtMs || !slots.areAwaited) return;
    this.#nextReportAtMs = monotonicNow() + REPORT_INTERVAL_MS;
    this.#reports.onStreamsBlock(slots.limit);
  }
}
