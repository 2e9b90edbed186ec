/** Stable codes for the errors thrown by this package. */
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
