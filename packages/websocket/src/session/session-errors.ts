import { FORBIDDEN_CLOSE_CODE, UNAUTHENTICATED_CLOSE_CODE } from "@pulsewire/protocol/internal";
import {
  AuthenticationError,
  AuthorizationError,
  ConnectError,
  ConsumerBusyError,
  IncompatibleSchemaError,
  MessageTooBigError,
  NotAllowedError,
  NotConnectedError,
  ProducerBlockedQuotaExceededError,
  ProducerBusyError,
  ProducerQueueIsFullError,
  type PulsarError,
  type PulsarErrorContext,
  TimeoutError,
  TopicNotFoundError,
  TopicTerminatedError,
} from "../errors.ts";
import type { SocketEnd } from "../socket/socket.ts";
import { type ErrorClass, errorClassOfStatus } from "./http-status.ts";

export type SessionKind = "producer" | "consumer" | "reader";

/** Exceptions that are more specific than their HTTP status or error code. */
const BY_EXCEPTION: readonly (readonly [pattern: RegExp, error: ErrorClass])[] = [
  [/TopicTerminatedException/, TopicTerminatedError],
  [/Topic(Backlog)?QuotaExceeded|ProducerBlockedQuotaExceeded/, ProducerBlockedQuotaExceededError],
  [/IncompatibleSchemaException/, IncompatibleSchemaError],
  [/ProducerQueueIsFullError/, ProducerQueueIsFullError],
  [/InvalidMessageException|MessageTooLarge/, MessageTooBigError],
  [/PulsarClientException\$TimeoutException/, TimeoutError],
  [/Namespace not found|Topic (does not exist|not found)|TopicDoesNotExist/, TopicNotFoundError],
  [/Subscription does not exist/, NotAllowedError],
];

/** Returns the service's address without credentials, and a hint if its port is probably wrong. */
export function describeService(baseUrl: string, isPage: boolean): string {
  const { protocol, host, port } = new URL(baseUrl);
  const address = `${protocol}//${host}`;
  const usual = `the WebSocket API is usually on port ${protocol === "wss:" ? 8443 : 8080}`;
  if (/^665[01]$/.test(port)) return `${address} (Pulsar's binary port; ${usual})`;
  // A page usually connects to its own origin. `URL` also omits a default port that was written out.
  return isPage || /:\d+(\/|$)/.test(baseUrl) ? address : `${address} (no port given; ${usual})`;
}

/** Returns the error for a socket that closed or failed to open. @param service from {@link describeService} */
export function errorOfEnd(
  end: SocketEnd,
  kind: SessionKind,
  wasOpen: boolean,
  service: string,
  context: PulsarErrorContext,
): PulsarError {
  if (end.kind === "refused") return end.toError(kind, context);
  const [why, details] =
    end.kind === "failed"
      ? [end.error.message, { ...context, cause: end.error }]
      : [end.reason === "" ? `closed with code ${end.code}` : end.reason, { ...context, closeCode: end.code }];
  if (end.kind === "closed" && end.code === UNAUTHENTICATED_CLOSE_CODE) return new AuthenticationError(why, details);
  if (end.kind === "closed" && end.code === FORBIDDEN_CLOSE_CODE) return new AuthorizationError(why, details);
  return wasOpen
    ? new NotConnectedError(`connection lost: ${why}`, details)
    : new ConnectError(`failed to connect to ${service}: ${why}`, details);
}

/** Returns the end of a socket whose upgrade was rejected. @param reason from the service's error page */
export function refused(status: number, reason: string, isForeign = false): SocketEnd {
  const explained = reason + hintOf(status, reason, isForeign);
  return {
    kind: "refused",
    status,
    isForeign,
    toError: (kind, context) => errorOfRefusal(status, explained, kind, context),
  };
}

function hintOf(status: number, reason: string, isForeign: boolean): string {
  if (reason.includes("Upgrade: websocket")) return "";
  if (reason.includes("Exclusive consumer is already connected")) return '. Set subscriptionType: "Shared" on both';
  const headers = "a reverse proxy must forward the Upgrade and Connection headers";
  // Apache Pulsar responds to a plain GET with 405, and an application may respond with any page.
  if (status === 405 || status === 426 || status === 200) return `. The Upgrade header is probably missing: ${headers}`;
  if (status !== 404 || !isForeign) return "";
  return `. Check that serviceUrl ends before /ws, and webSocketServiceEnabled is true. Also, ${headers}`;
}

function errorOfRefusal(status: number, reason: string, kind: SessionKind, context: PulsarErrorContext): PulsarError {
  const busy = kind === "producer" ? ProducerBusyError : ConsumerBusyError;
  const isTaken = /Exclusive consumer is already connected|ConsumerBusyException/.test(reason);
  // For a missing topic, Apache Pulsar gives readers status 500 and an empty message.
  const isMissing = reason.startsWith('Failed to create reader: {"errorMsg":"",');
  const named = isMissing ? TopicNotFoundError : (errorClassOf(reason) ?? (isTaken ? ConsumerBusyError : undefined));
  const known = status === 401 || status === 403 ? undefined : named;
  const Refusal = known ?? (status === 409 ? busy : errorClassOfStatus(status, "upgrade"));
  return new Refusal(`the service rejected the ${kind} with status ${status}: ${reason}`, {
    ...context,
    httpStatus: status,
    serverError: exceptionIn(reason),
  });
}

/** Maps a service error message to an error class, if recognized. */
export function errorClassOf(text: string): ErrorClass | undefined {
  return BY_EXCEPTION.find(([pattern]) => pattern.test(text))?.[1];
}

/** Extracts the simple name of a Java exception from an error message. */
export function exceptionIn(text: string): string | undefined {
  return /\b(?:[a-z]\w*\.)+(?:\w+\$)?(\w+(?:Exception|Error))\b/.exec(text)?.[1];
}
