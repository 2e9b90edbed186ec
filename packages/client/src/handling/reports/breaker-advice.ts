import type { Failure } from "../calls/outcome.ts";
import type { HandlingPlan } from "../plan/handling-plan.ts";
import type { HandlingReports } from "./handling-reports.ts";

/** The number of messages in a row that must use up their attempts to suggest an outage. */
const MANY_DEAD_LETTERS = 10;

/** Suggests the `circuitBreaker` option once, when a run of dead letters looks like an outage. */
export class BreakerAdvice {
  readonly #label: string;
  readonly #reports: HandlingReports;
  #isNeeded: boolean;
  #deadLettersInRow = 0;

  constructor({ label, options }: HandlingPlan, reports: HandlingReports) {
    this.#label = label;
    this.#reports = reports;
    this.#isNeeded = options.circuitBreaker === undefined;
  }

  onHandled(): void {
    this.#deadLettersInRow = 0;
  }

  onDeadLetter({ kind }: Failure): void {
    if (kind === "fatal" || !this.#isNeeded || ++this.#deadLettersInRow < MANY_DEAD_LETTERS) return;
    this.#isNeeded = false;
    const text = `dead-lettered ${MANY_DEAD_LETTERS} messages in a row: if a dependency is down, set circuitBreaker: true to wait for it`;
    this.#reports.onWarning(this.#label, "PULSEWIRE_MANY_DEAD_LETTERS", text);
  }
}
