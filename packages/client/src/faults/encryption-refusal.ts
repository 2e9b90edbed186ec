import { PulsarError } from "../errors.ts";

export const ENCRYPTION_REQUIRED: RegExp = /Encryption is required/;

/**
 * Whether a broker has refused a producer that does not encrypt. Brokers report that as a MetadataError, which is
 * otherwise temporary.
 */
export function isEncryptionRefusal(error: unknown): boolean {
  if (!PulsarError.isPulsarError(error) || error.code !== "BROKER_METADATA") return false;
  return ENCRYPTION_REQUIRED.test(error.serverMessage ?? error.message);
}

/** Whether an error may pass without a change by an operator. */
export function isTransient(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && error.retryable && !isEncryptionRefusal(error);
}
