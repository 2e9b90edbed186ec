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

/** What a session is for. */
export type SessionKind = "producer" | "consumer" | "reader";

type ErrorClass = new (message: string, context: PulsarErrorContext) => PulsarError;

/** Exceptions that say more than the status or the code they come with. */
const BY_EXCEPTION: readonly (readonly [pattern: RegExp, error: ErrorClass])[] = [
  [/TopicTerminatedException/, TopicTerminatedError],
  [/Topic(Backlog)?QuotaExceeded|ProducerBlockedQuotaExceeded/, ProducerBlockedQuotaExceededError],
  [/IncompatibleSchemaException/, IncompatibleSchemaError],
  [/ProducerQueueIsFullError/, ProducerQueueIsFullError],
  [/InvalidMessageException|MessageTooLarge/, MessageTooBigError],
  [/PulsarClientException\$TimeoutException/, TimeoutError],
  [/Namespace not found|Topic (does not exist|not found)|TopicDoesNotExist/, TopicNotFoundError],
  [/Exclusive consumer is already connected|ConsumerBusyException/, ConsumerBusyError],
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

/** The error for the end of a socket, or for one that never opened. */
export function errorOfEnd(
  end: SocketEnd,
  kind: SessionKind,
  wasOpen: boolean,
  context: PulsarErrorContext,
): PulsarError {
  if (end.kind === "refused") return errorOfRefusal(end, kind, context);
  const [why, details] =
    end.kind === "failed"
      ? [end.error.message, { ...context, cause: end.error }]
      : [end.reason === "" ? `closed with code ${end.code}` : end.reason, { ...context, closeCode: end.code }];
  return wasOpen
    ? new NotConnectedError(`the session has ended: ${why}`, details)
    : new ConnectError(`no session could be opened: ${why}`, details);
}

function errorOfRefusal(
  { status, reason }: Extract<SocketEnd, { readonly kind: "refused" }>,
  kind: SessionKind,
  context: PulsarErrorContext,
): PulsarError {
  const busy = kind === "producer" ? ProducerBusyError : ConsumerBusyError;
  const known = status === 401 || status === 403 ? undefined : errorClassOf(reason);
  const Refusal = known ?? (status === 409 ? busy : (BY_STATUS[status] ?? UnknownServerError));
  return new Refusal(`the service refused the ${kind} with status ${status}: ${reason}`, {
    ...context,
    httpStatus: status,
    serverError: exceptionIn(reason),
  });
}

/** The error that a text of the service names, if any. */
export function errorClassOf(text: string): ErrorClass | undefined {
  return BY_EXCEPTION.find(([pattern]) => pattern.test(text))?.[1];
}

/** Simple name of the Java exception that a text begins with or quotes. */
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

/** Whether a failed attempt ends the session: what time does not heal, except what only a first attempt can believe. */
export function isFinal(error: PulsarError, isFirst: boolean): boolean {
  return !error.retryable && (isFirst || !RETRIED_ONCE_CONNECTED.has(error.code));
}
