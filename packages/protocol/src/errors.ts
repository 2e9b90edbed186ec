/** Stable error codes. New releases may add codes but never change existing ones. */
export type ProtocolErrorCode =
  | "FRAME_TOO_LARGE"
  | "FRAME_TRUNCATED"
  | "INVALID_SIZE"
  | "INVALID_MAGIC"
  | "CHECKSUM_MISMATCH"
  | "INVALID_PROTOBUF"
  | "UNKNOWN_COMMAND"
  | "MISSING_FIELD"
  | "UNCOMPRESSED_SIZE"
  | "DECOMPRESSION_FAILED"
  | "COMPRESSION_FAILED"
  | "UNSUPPORTED_COMPRESSION"
  | "INVALID_BATCH"
  | "INVALID_MESSAGE_ID"
  | "INVALID_TOPIC_NAME"
  | "INVALID_SERVICE_URL"
  | "INVALID_SCHEMA"
  | "INVALID_MARKER"
  | "INVALID_WEBSOCKET_MESSAGE"
  | "INVALID_WEBSOCKET_URL"
  | "ENCRYPTION_FAILED"
  | "DECRYPTION_FAILED"
  | "INVALID_ENCRYPTION"
  | "INVALID_CHUNK"
  | "INVALID_ARGUMENT";

/** Optional details for a {@link ProtocolError}. */
export interface ProtocolErrorOptions {
  /** Byte offset in the input, if known. */
  readonly offset?: number;
  /** The underlying error. */
  readonly cause?: unknown;
}

// A registered symbol lets the ESM and CommonJS builds recognise each other's errors.
const BRAND = Symbol.for("pulsewire.ProtocolError");

/**
 * Thrown for any input or argument that violates the protocol. Input that may be valid but is too large to decode
 * throws a RangeError instead. Match on {@link ProtocolError.code}, which is stable, not on the message.
 */
export class ProtocolError extends Error {
  override readonly name = "ProtocolError";
  /** Stable error code. */
  readonly code: ProtocolErrorCode;
  /** The message without the offset. */
  readonly reason: string;
  /** Byte offset in the input, if applicable. */
  readonly offset: number | undefined;
  /** Always false: the same input fails the same way. */
  readonly retryable = false;

  constructor(code: ProtocolErrorCode, reason: string, options: ProtocolErrorOptions = {}) {
    super(
      options.offset === undefined ? reason : `${reason} (at byte ${options.offset})`,
      options.cause === undefined ? undefined : { cause: options.cause },
    );
    this.code = code;
    this.reason = reason;
    this.offset = options.offset;
  }

  /** True for a ProtocolError of this or any other loaded copy of the package. */
  static isProtocolError(value: unknown): value is ProtocolError {
    return typeof value === "object" && value !== null && BRAND in value;
  }
}

// On the prototype, not as a field: isolated declarations cannot name a computed member.
Object.defineProperty(ProtocolError.prototype, BRAND, { value: true });
