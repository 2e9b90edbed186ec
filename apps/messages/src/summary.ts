/** A request that the alerts worker answers with a {@link Summary}. */
export const summaryRequest = "alerts-worker.summary";

/** The alerts worker's statistics since startup. */
export interface Summary {
  readonly hosts: readonly string[];
  readonly measurements: number;
  readonly alerts: number;
  /** Number of messages that were invalid or ran out of retries. */
  readonly deadLetters: number;
}
