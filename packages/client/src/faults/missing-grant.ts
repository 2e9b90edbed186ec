import { AuthorizationError } from "../errors.ts";
import { hasCode } from "../util/has-code.ts";

const ADVICE = "; grant the role ";
const PREFIX_REFUSAL = /needs to be prefixed by the authentication role, like (.+?)-xxxx/su;

/**
 * Returns the role that a namespace with `subscriptionAuthMode=Prefix` demands as a prefix, or undefined for any other
 * error. Only this refusal tells a client its role.
 */
export function requiredPrefixOf(error: unknown): string | undefined {
  return hasCode(error, "AUTHORIZATION") ? PREFIX_REFUSAL.exec(error.message)?.[1] : undefined;
}

/** Whether an error's message already says which grant or prefix is missing. */
export function namesMissingGrant(error: Error): boolean {
  return requiredPrefixOf(error) !== undefined || error.message.includes(ADVICE);
}

/** Adds the grants that allow a lookup. */
export function withLookupGrant(error: unknown): unknown {
  return withMissingGrant(error, '"produce" or "consume" on the topic or its namespace');
}

/** Adds the grant that consumers, readers and table views need. A pattern's error names a namespace as its topic. */
export function withConsumeGrant(error: unknown): unknown {
  const isPattern = hasCode(error, "AUTHORIZATION") && error.topic?.includes("://") === false;
  return withMissingGrant(error, `"consume" on ${isPattern ? "the" : "the topic or its"} namespace`);
}

/**
 * Adds the missing grant to a broker's denial, which often names only the lookup that failed first. Returns any other
 * error unchanged.
 *
 * @param grant completes "grant the role"
 */
export function withMissingGrant(error: unknown, grant: string): unknown {
  if (!hasCode(error, "AUTHORIZATION") || error.topic === undefined) return error;
  if (namesMissingGrant(error)) return error;
  const { topic, subscription, producerName, consumerName, serverError, serverMessage } = error;
  const context = { topic, subscription, producerName, consumerName, serverError, serverMessage, cause: error };
  return new AuthorizationError(error.message + ADVICE + grant, context);
}
