import type { OperatorLog } from "../faults/operator-log.ts";

/** Prints a caller's failures through the client's logger or Nest's. */
export interface CallerReports {
  readonly log: OperatorLog;
  readonly warn: (text: string) => void;
}
