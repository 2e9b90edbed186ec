/** Approximate heap bytes of an issue, and of each step in its path. */
export const ISSUE_BYTES = 640;
export const STEP_BYTES = 48;

/**
 * Checks a validation's memory use. Returns an error if it is over the limit, and undefined otherwise.
 *
 * @param heldBytes the estimated size of the issues that the validator still holds
 * @param totalBytes also counts the issues that the validator has discarded
 */
export type Budget = (heldBytes: number, totalBytes?: number) => Error | undefined;
