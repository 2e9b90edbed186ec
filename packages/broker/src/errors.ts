/**
 * Stable codes for the errors thrown by this package.
 * - `INVALID_OPTIONS`: options are invalid.
 * - `ADDRESS_IN_USE`: a port is in use.
 * - `LISTEN_FAILED`: the host is not a local address, or the port is not permitted.
 * - `STORAGE_IN_USE`: another broker is using the data directory.
 * - `STORAGE_CORRUPT`: the data directory has damage other than an incomplete last write.
 * - `STORAGE_IO`: the data directory cannot be read or written.
 * - `STORAGE_FULL`: `maxMemoryBytes` is reached.
 * - `NOT_FOUND`: the topic, subscription, namespace or broker does not exist.
 * - `ALREADY_EXISTS`: the resource already exists.
 * - `NOT_ALLOWED`: the operation is not allowed.
 * - `TIMEOUT`: a `waitFor…` method timed out.
 * - `ALREADY_CLOSED`: the broker is closed.
 */
export type BrokerErrorCode =
  | "ADDRESS_IN_USE"
  | "ALREADY_CLOSED"
  | "ALREADY_EXISTS"
  | "INVALID_OPTIONS"
  | "LISTEN_FAILED"
  | "NOT_ALLOWED"
  | "NOT_FOUND"
  | "STORAGE_CORRUPT"
  | "STORAGE_FULL"
  | "STORAGE_IN_USE"
  | "STORAGE_IO"
  | "TIMEOUT";

// A registered symbol lets the ESM and CommonJS builds recognize each other's errors.
const BRAND = Symbol.for("pulsewire.BrokerError");

/** The error thrown by the embedded broker's API. Match on {@link BrokerError.code}. */
export class BrokerError extends Error {
  readonly code: BrokerErrorCode;

  constructor(code: BrokerErrorCode, message: string, options: { readonly cause?: unknown } = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = "BrokerError";
    this.code = code;
    Object.defineProperty(this, BRAND, { value: true });
  }

  /** Recognizes errors from any loaded copy of this package. */
  static is(value: unknown): value is BrokerError {
    return typeof value === "object" && value !== null && BRAND in value;
  }
}
