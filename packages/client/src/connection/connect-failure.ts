import { ConnectError, PulsarError, TlsError } from "../errors.ts";
import { isTlsFailure } from "../security/tls/tls-failure.ts";

/**
 * Wraps a connect failure in a PulsarError.
 *
 * @param what the message prefix
 * @param cause the socket error, if any
 */
export function toConnectFailure(what: string, cause: unknown): PulsarError {
  if (PulsarError.isPulsarError(cause)) return cause;
  const message = cause === undefined ? what : `${what}: ${reasonOf(cause)}`;
  return isTlsFailure(cause) ? new TlsError(message, { cause }) : new ConnectError(message, { cause });
}

function reasonOf(cause: unknown): string {
  // For a host with several addresses, Node aggregates one error per address under an empty message.
  if (cause instanceof AggregateError) return cause.errors.map(reasonOf).join(", ");
  return cause instanceof Error ? cause.message : String(cause);
}
