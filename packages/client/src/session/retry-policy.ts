import { PulsarError, type PulsarErrorCode } from "../errors.ts";
import { isEncryptionRefusal } from "../faults/encryption-refusal.ts";

// After a successful attach these are usually temporary: the broker still holds the previous registration, credentials
// are being rotated, or the broker cannot load permissions, policies or schemas.
const RETRIED_ONCE_ATTACHED: ReadonlySet<PulsarErrorCode> = new Set([
  "PRODUCER_BUSY",
  "CONSUMER_BUSY",
  "AUTHENTICATION",
  "TLS",
  "AUTHORIZATION",
  "NOT_ALLOWED",
  "CONSUMER_ASSIGN",
  "INCOMPATIBLE_SCHEMA",
  "SUBSCRIPTION_NOT_FOUND",
] as const);

/**
 * Whether a failed attach ends the session, following the Java client. Non-retryable errors are final, although some
 * only before the first successful attach. Anything other than a PulsarError is a bug that a retry would hide.
 *
 * @param isFirst whether the session has never been ready
 */
export function isFinal(error: unknown, isFirst: boolean): boolean {
  if (!PulsarError.isPulsarError(error)) return true;
  // A reconnecting producer keeps its pending messages, in case the policy is turned off again.
  if (isEncryptionRefusal(error)) return isFirst;
  if (error.retryable) return false;
  return isFirst || !RETRIED_ONCE_ATTACHED.has(error.code);
}
