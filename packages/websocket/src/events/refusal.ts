import {
  AuthenticationError,
  AuthorizationError,
  ConnectError,
  IncompatibleSchemaError,
  NotAllowedError,
  NotSupportedError,
  type PulsarError,
  type PulsarErrorContext,
  ServiceNotReadyError,
  TimeoutError,
  TooManyRequestsError,
  TopicNotFoundError,
  UnknownServerError,
} from "../errors.ts";

const BY_STATUS: Readonly<Record<number, new (message: string, context: PulsarErrorContext) => PulsarError>> = {
  401: AuthenticationError,
  403: AuthorizationError,
  404: TopicNotFoundError,
  408: TimeoutError,
  429: TooManyRequestsError,
  501: NotSupportedError,
  502: ServiceNotReadyError,
  503: ServiceNotReadyError,
  504: TimeoutError,
};

/** Why a connection ended or did not open. */
export interface Failure {
  readonly error: PulsarError;
  /** Whether the response may have come from a proxy. */
  readonly isForeign?: boolean;
  /** Whether the broker refused the server's own role, and not the page. */
  readonly isServerDenied?: boolean;
}

/** Explains a response that is not an event stream. */
export async function readRefusal(response: Response, type: string): Promise<Failure> {
  const httpStatus = response.status;
  const isForeign = !type.startsWith("application/problem+json");
  const { code, detail = type } = Object(isForeign ? undefined : await response.json().catch(() => undefined));
  // A captive portal responds with its own page until the user signs in.
  const Other = httpStatus < 400 ? ConnectError : httpStatus < 500 ? NotAllowedError : UnknownServerError;
  const Refusal = code === "INCOMPATIBLE_SCHEMA" ? IncompatibleSchemaError : (BY_STATUS[httpStatus] ?? Other);
  const message = `expected an event stream, got status ${httpStatus}${detail && `: ${detail}`}`;
  return { error: new Refusal(message, { httpStatus }), isForeign, isServerDenied: code === "AUTHORIZATION" };
}
