const BRAND = Symbol.for("pulsewire.HttpProblem");

/** Options for {@link HttpProblem}. */
export interface HttpProblemOptions {
  /** Response headers, e.g. `Retry-After`. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** Additional members of the JSON body. */
  readonly members?: Readonly<Record<string, unknown>> | undefined;
  readonly cause?: unknown;
}

/**
 * An HTTP error with the `status`, `expose` and `headers` fields that Express error handlers expect. The message is
 * safe to show to callers; the broker's error is in `cause`.
 */
export class HttpProblem extends Error {
  override readonly name = "HttpProblem";
  /** HTTP status code. */
  readonly status: number;
  readonly statusCode: number;
  /** Stable error code, from the client or this package. */
  readonly code: string;
  /** The message is safe to show to the caller. */
  readonly expose = true;
  readonly headers: Readonly<Record<string, string>>;
  readonly members: Readonly<Record<string, unknown>>;

  constructor(status: number, code: string, detail: string, options: HttpProblemOptions = {}) {
    super(detail, options.cause === undefined ? undefined : { cause: options.cause });
    this.status = status;
    this.statusCode = status;
    this.code = code;
    this.headers = options.headers ?? {};
    this.members = options.members ?? {};
  }

  /** Recognizes an HttpProblem from any loaded copy of this package. */
  static isHttpProblem(value: unknown): value is HttpProblem {
    return typeof value === "object" && value !== null && BRAND in value;
  }
}

// Set on the prototype because `isolatedDeclarations` does not allow computed members.
Object.defineProperty(HttpProblem.prototype, BRAND, { value: true });
