import type { PulsarError } from "../errors.ts";
import { withConsumeGrant } from "../faults/missing-grant.ts";
import { explainFault } from "../faults/operator-faults.ts";

/** Continues a sentence that starts with the name of a failed consumer. */
export function describeFailure(error: PulsarError | undefined): string {
  return `can get no more messages${error === undefined ? "" : `: ${explainFault(error)}`}`;
}

/** Continues a sentence that starts with the name of a consumer that cannot subscribe again. */
export function describeRefusal(error: PulsarError): string {
  return `is refused its subscription: ${explainFault(withConsumeGrant(error))}`;
}
