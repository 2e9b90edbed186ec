// OpenSSL's certificate verification codes and Node's own TLS codes.
const TLS_CODES =
  /^(?:ERR_(?:TLS|SSL)_.+|EPROTO|(?:CERT|CRL|UNABLE_TO|SELF_SIGNED|DEPTH_ZERO|HOSTNAME)_.+|INVALID_(?:CA|PURPOSE)|PATH_LENGTH_EXCEEDED)$/;

/** Whether the peer was reachable but the TLS handshake failed, e.g. on an untrusted certificate. */
export function isTlsFailure(error: unknown): boolean {
  if (error instanceof AggregateError) return error.errors.some(isTlsFailure);
  const code = error instanceof Error && "code" in error ? error.code : undefined;
  return typeof code === "string" && TLS_CODES.test(code);
}
