/** Approximate heap bytes of an issue, and of each step in its path. */
export const ISSUE_BYTES = 640;
export const STEP_BYTES = 48;

/**
 * Returns the error for a validation that is over its limit.
 *
 * @param heldBytes the estimated size of the issues so far
 * @param totalBytes also counts the issues that the validator has discarded
 */
export type Budget = (heldBytes: number, totalBytes?: number) => Error | undefined;
