/** Stable error codes. */
export type LauncherErrorCode =
  | "REQUIREMENT_MISSING"
  | "RESOLVE_FAILED"
  | "INVALID_OPTION"
  | "INVALID_STATE"
  | "START_FAILED"
  | "TIMEOUT"
  | "ABORTED"
  | "ADMIN_REQUEST_FAILED";

/** A global symbol, so that errors are recognised across copies of this package. */
const brand = Symbol.for("pulsewire.apache-pulsar.error");

/** Base class of this package's errors. Detect it with {@link isLauncherError} and match on `code`. */
export class LauncherError extends Error {
  readonly code: LauncherErrorCode;

  constructor(code: LauncherErrorCode, message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.name = "LauncherError";
    this.code = code;
    Object.defineProperty(this, brand, { value: true });
  }
}

/** An admin request got a non-2xx response or no response. */
export class AdminRequestError extends LauncherError {
  /** HTTP status, or 0 if there was no response. */
  readonly status: number;
  /** Raw response body, usually `{"reason": "..."}`. */
  readonly body: string;

  constructor(request: string, status: number, body: string, options?: { readonly cause?: unknown }) {
    super(
      "ADMIN_REQUEST_FAILED",
      status === 0 ? `${request} got no response: ${body}` : `${request} failed with status ${status}: ${body}`,
      options,
    );
    this.name = "AdminRequestError";
    this.status = status;
    this.body = body;
  }
}

/** Checks for a {@link LauncherError}, including one from another copy of this package. */
export function isLauncherError(error: unknown): error is LauncherError {
  return typeof error === "object" && error !== null && brand in error;
}
