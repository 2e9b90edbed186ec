import { PulsarError, type PulsarErrorCode } from "@pulsewire/client";
import { ProtocolError } from "@pulsewire/protocol/websocket";
import { type Refusal, RefusedError } from "./refusal.ts";

/** Other codes map to 500. */
const STATUSES: Readonly<Partial<Record<PulsarErrorCode, number>>> = {
  INVALID_CONFIGURATION: 400,
  AUTHENTICATION: 401,
  AUTHORIZATION: 403,
  TOPIC_NOT_FOUND: 404,
  PRODUCER_BUSY: 409,
  PRODUCER_FENCED: 409,
  CONSUMER_BUSY: 409,
  INCOMPATIBLE_SCHEMA: 409,
  TOO_MANY_REQUESTS: 429,
  TOPIC_TERMINATED: 503,
  PRODUCER_BLOCKED_QUOTA_EXCEEDED: 503,
  TIMEOUT: 504,
};

/** Maps an upgrade error to an HTTP response. For readers, every Pulsar error except 401 and 403 becomes 500. */
export function refusalOf(error: unknown, isReader: boolean): Refusal {
  if (error instanceof RefusedError) return error.refusal;
  if (ProtocolError.isProtocolError(error) && error.code === "INVALID_WEBSOCKET_URL") {
    return { status: isReader ? 500 : 400, reason: `Invalid query params: ${error.message}` };
  }
  const prefix = `Failed to create ${isReader ? "reader" : "producer/consumer"}: `;
  if (!PulsarError.isPulsarError(error)) return { status: 500, reason: `${prefix}internal error` };
  const status = STATUSES[error.code] ?? 500;
  return { status: isReader && status !== 401 && status !== 403 ? 500 : status, reason: `${prefix}${error.message}` };
}
