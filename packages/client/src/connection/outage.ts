import { PulsarError, type PulsarErrorCode } from "../errors.ts";
import { relayedText } from "./server-errors.ts";

const UNREACHABLE: ReadonlySet<PulsarErrorCode> = new Set(["CONNECT", "NOT_CONNECTED", "TIMEOUT"] as const);
const BAD_GATEWAY = /^HTTP 50[24]:/;
// From a broker that is starting or shutting down.
const NOT_STARTED = "Failed due to pulsar service is not ready";

/** Whether a lookup or handshake was answered, usually by a proxy, with an error that says that no broker is ready. */
export function reportsOutage({ code, serverMessage = "" }: PulsarError): boolean {
  if (code !== "SERVICE_NOT_READY") return BAD_GATEWAY.test(serverMessage);
  // Pulsar's proxy also uses this code for a broker's other errors, and for its own overload.
  const relayed = relayedText(serverMessage);
  return relayed === undefined ? !serverMessage.startsWith("Too many concurrent lookup") : relayed === NOT_STARTED;
}

/** Whether the error of a lookup or a connect attempt means that no broker is reachable. */
export function isUnreachable(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && (UNREACHABLE.has(error.code) || reportsOutage(error));
}
