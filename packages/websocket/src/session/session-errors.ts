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
  ServiceNotReadyError,
  TimeoutError,
  TooManyRequestsError,
  TopicNotFoundError,
  TopicTerminatedError,
  UnknownServerError,
} from "../errors.ts";
import type { SocketEnd } from "../socket/socket.ts";

export type SessionKind = "producer" | "consumer" | "reader";

type ErrorClass = new (message: string, context: PulsarErrorContext) => PulsarError;

/** Exceptions that are more specific than their HTTP status or error code. */
const BY_EXCEPTION: readonly (readonly [pattern: RegExp, error: ErrorClass])[] = [
  [/TopicTerminatedException/, TopicTerminatedError],
  [/Topic(Backlog)?QuotaExceeded|ProducerBlockedQuotaExceeded/, ProducerBlockedQuotaExceededError],
  [/IncompatibleSchemaException/, IncompatibleSchemaError],
  [/ProducerQueueIsFullError/, ProducerQueueIsFullError],
  [/InvalidMessageException|MessageTooLarge/, MessageTooBigError],
  [/PulsarClientException\$TimeoutException/, TimeoutError],
  [/Namespace not found|Topic (does not exist|not found)|TopicDoesNotExist/, TopicNotFoundError],
];

const BY_STATUS: Readonly<Record<number, ErrorClass>> = {
  400: NotAllowedError,
  401: AuthenticationError,
  403: AuthorizationError,
  404: TopicNotFoundError,
  405: NotAllowedError,
  412: NotAllowedError,
  429: TooManyRequestsError,
  502: ServiceNotReadyError,
  503: ServiceNotReadyError,
  504: TimeoutError,
};

/** Returns the service's address without credentials, and a hint if its port is probably wrong. */
export function describeService(baseUrl: string): string {
  const { protocol, host, port } = new URL(baseUrl);
  const address = `${protocol}//${host}`;
  const usual = `the WebSocket API is usually on port ${protocol === "wss:" ? 8443 : 8080}`;
  if (/^665[01]$/.test(port)) return `${address} (Pulsar's binary port; ${usual})`;
  // `URL` also omits a default port that was written out.
  return /:\d+(\/|$)/.test(baseUrl) ? address : `${address} (no port given; ${usual})`;
}

/** Returns the error for a socket that closed or failed to open. */
export function errorOfEnd(
  end: SocketEnd,
  kind: SessionKind,
  wasOpen: boolean,
  baseUrl: string,
  context: PulsarErrorContext,
): PulsarError {
  if (end.kind === "refused") return end.toError(kind, context);
  const [why, details] =
    end.kind === "failed"
      ? [end.error.message, { ...context, cause: end.error }]
      : [end.reason === "" ? `closed with code ${end.code}` : end.reason, { ...context, closeCode: end.code }];
  return wasOpen
    ? new NotConnectedError(`connection lost: ${why}`, details)
    : new ConnectError(`failed to connect to ${describeService(baseUrl)}: ${why}`, details);
}

/** Returns the end of a socket whose upgrade was rejected. @param reason from the service's error page */
export function refused(status: number, reason: string): SocketEnd {
  return { kind: "refused", toError: (kind, context) => errorOfRefusal(status, reason, kind, context) };
}

function errorOfRefusal(status: number, reason: string, kind: SessionKind, context: PulsarErrorContext): PulsarError {
  const busy = kind === "producer" ? ProducerBusyError : ConsumerBusyError;
  const isTaken = /Exclusive consumer is already connected|ConsumerBusyException/.test(reason);
  const named = errorClassOf(reason) ?? (isTaken ? ConsumerBusyError : undefined);
  const known = status === 401 || status === 403 ? undefined : named;
  const Refusal = known ?? (status === 409 ? busy : (BY_STATUS[status] ?? UnknownServerError));
  const isUnknownPath = status === 404 && /^(?:not found|unknown endpoint)$/i.test(reason);
  const hint = isUnknownPath ? ". Check that serviceUrl ends before /ws, and webSocketServiceEnabled is true" : "";
  return new Refusal(`the service rejected the ${kind} with status ${status}: ${reason}${hint}`, {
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

// After a successful connect these are usually temporary: the broker still holds the previous session, a token is being
// rotated, or the broker cannot load permissions, policies or schemas.
const RETRIED_ONCE_CONNECTED: ReadonlySet<string> = new Set([
  "PRODUCER_BUSY",
  "CONSUMER_BUSY",
  "AUTHENTICATION",
  "AUTHORIZATION",
  "NOT_ALLOWED",
  "INCOMPATIBLE_SCHEMA",
]);

/** Whether an error fails the session permanently. Some errors are only fatal before the first connection. */
export function isFatal(error: PulsarError, isFirst: boolean): boolean {
  return !error.retryable && (isFirst || !RETRIED_ONCE_CONNECTED.has(error.code));
}
