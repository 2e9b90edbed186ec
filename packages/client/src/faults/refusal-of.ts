import { PulsarError } from "../errors.ts";
import { isOperatorFault } from "./operator-faults.ts";

/** Returns the refusal that an error is, or that has caused a timeout. */
export function refusalOf(error: unknown): PulsarError | undefined {
  const cause = PulsarError.isPulsarError(error) && error.code === "TIMEOUT" ? error.cause : error;
  return isOperatorFault(cause) ? cause : undefined;
}
