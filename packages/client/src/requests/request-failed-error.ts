import { formatJson } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";

/** The service answered a request with an error, or with an invalid reply. */
export class RequestFailedError extends PulsarError {
  override readonly name = "RequestFailedError";
  readonly code = "REQUEST_FAILED";
  readonly retryable = false;
  /**
   * The service's error, as it was sent. NestJS sends `{ status: "error", message }`, or the object given to an
   * `RpcException`. Undefined for an invalid reply, whose issues are in `cause`.
   */
  readonly details: unknown;

  /** @param failure the service's error, or the error from decoding its reply */
  constructor(topic: string, failure: unknown) {
    const cause = failure instanceof Error ? failure : undefined;
    super(`the request to ${topic} failed: ${textOf(failure)}`, { topic, cause });
    this.details = cause === undefined ? failure : undefined;
  }
}

function textOf(failure: unknown): string {
  const text: unknown = Object(failure).message ?? failure;
  return typeof text === "string" ? text : formatJson(text ?? null);
}
