import type { Clock, Timer } from "@pulsewire/protocol/internal";

/** Calls `report` after each interval until stopped. An interval of 0 disables it. */
export class StatisticsReports {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #report: () => void;
  #timer: Timer | undefined;

  constructor(clock: Clock, intervalMs: number, report: () => void) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
    this.#report = report;
  }

  start(): void {
    if (this.#intervalMs === 0) return;
    this.#timer = this.#clock.setTimeout(() => {
      this.start();
      this.#report();
    }, this.#intervalMs);
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer);
  }
}
