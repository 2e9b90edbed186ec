import type { ServiceUrlScheme } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import { ConnectError, PulsarError, TlsError } from "../errors.ts";
import { hasCode, isTlsFailure, isUntrusted } from "../security/tls/tls-failure.ts";

const USES_TLS = "the port uses TLS: use pulsar+ssl:// (usually port 6651) or https:// (usually port 8443)";
const PLAIN_SCHEMES = "use pulsar:// (usually port 6650) or http:// (usually port 8080)";

// A broker closes the connection without a reply when it gets another protocol, but so does one that is shutting down.
const AFTER_CLOSE: Readonly<Record<ServiceUrlScheme, string>> = {
  pulsar: `if ${USES_TLS}`,
  "pulsar+ssl": "check whether the broker requires a client certificate",
  http: "if the port serves Pulsar's binary protocol or uses TLS: use pulsar://, pulsar+ssl:// or https://",
  https: "if the port serves Pulsar's binary protocol: use pulsar+ssl://",
};

/**
 * Wraps a connect failure in a PulsarError, with advice if the scheme may not match the port.
 *
 * @param what the message prefix
 * @param cause the socket error, or undefined if the peer closed the connection
 * @param scheme the protocol that the client used; undefined if the peer is known to use it too
 */
export function toConnectFailure(what: string, cause: unknown, scheme: ServiceUrlScheme | undefined): PulsarError {
  if (PulsarError.isPulsarError(cause)) return cause;
  const advice = scheme === undefined ? undefined : adviceFor(cause, scheme);
  const message = `${what}${cause === undefined ? "" : `: ${describeCause(cause)}`}${advice ? `; ${advice}` : ""}`;
  return isTlsFailure(cause) ? new TlsError(message, { cause }) : new ConnectError(message, { cause });
}

/** Recognises HTTP and TLS in a peer's first bytes. As a frame size, both would exceed 300 MB. */
export function describeWrongProtocol(first: Uint8Array, usesTls: boolean): string | undefined {
  if (isTlsAlert(first)) return USES_TLS;
  if (!"HTTP".startsWith(String.fromCharCode(...first.subarray(0, 4)))) return undefined;
  const [scheme, port] = usesTls ? ["https", 6651] : ["http", 6650];
  return `the port serves HTTP: use ${scheme}://, or the broker's binary port (usually ${port})`;
}

function adviceFor(cause: unknown, scheme: ServiceUrlScheme): string | undefined {
  if (isUntrusted(cause)) return "set tls.ca to the certificate authority that signed the server's certificate";
  const reason = describeCause(cause);
  if (/wrong version number|packet length too long/.test(reason)) return `the port does not use TLS: ${PLAIN_SCHEMES}`;
  if (reason.includes("before secure TLS connection")) return `if the port does not use TLS: ${PLAIN_SCHEMES}`;
  // Set by Node's HTTP parser.
  const { rawPacket } = (cause ?? {}) as { readonly rawPacket?: Uint8Array };
  if (rawPacket !== undefined && isTlsAlert(rawPacket)) return USES_TLS;
  return cause === undefined || hasCode(cause, /^(ECONNRESET|EPIPE|HPE_)/) ? AFTER_CLOSE[scheme] : undefined;
}

function isTlsAlert(bytes: Uint8Array): boolean {
  return bytes[0] === 0x15 && (bytes[1] ?? 3) === 3;
}

export function describeCause(cause: unknown): string {
  // For a host with several addresses, Node aggregates one error per address under an empty message.
  if (cause instanceof AggregateError) return cause.errors.map(describeCause).join(", ");
  const message = reasonOf(cause);
  // OpenSSL surrounds its reason with a thread id and a source location.
  return /:SSL routines:[^:]*:([^:]+)/.exec(message)?.[1] ?? message;
}
