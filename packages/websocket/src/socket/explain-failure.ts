const BINARY_PORT = "Pulsar's binary protocol: use the web port";

/** Adds the probable cause to an error from before the upgrade, where Node reports only a symptom. */
export function explainFailure(cause: Error & { readonly code?: unknown }, isSecure: boolean): Error {
  const code = String(cause.code);
  // An AggregateError, from a host with several addresses, has no message.
  let message = cause.message || code;
  // Some versions of Node quote the proxy's URL with its password.
  if (code.startsWith("ERR_PROXY_")) return Object.assign(new Error(message.replace(/\/\/\S*@/g, "//")), { code });
  if (/wrong.version.number|packet.length.too.long/i.test(message)) {
    message = "the port does not use TLS: use ws://, or the TLS web port";
  } else if (code === "ECONNRESET" || code.startsWith("HPE_")) {
    message += `. The port may be for ${isSecure ? "plain HTTP (use ws://)" : "TLS (use wss://)"} or for ${BINARY_PORT}`;
  } else if (/SELF_SIGNED|UNABLE_TO_(?:VERIFY_LEAF|GET_ISSUER)/.test(code)) {
    message += ". Set tls.ca to the certificate of the authority that signed it";
  }
  return message === cause.message ? cause : Object.assign(new Error(message, { cause }), { code });
}
