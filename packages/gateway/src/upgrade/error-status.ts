import { PulsarError, type PulsarErrorCode } from "@pulsewire/client";
import { SERVER_DENIED } from "@pulsewire/protocol/internal";
import { ProtocolError } from "@pulsewire/protocol/websocket";
import { RefusedError, type UpgradeRejection } from "./refusal.ts";

/** Other codes map to 500. */
const STATUSES: Readonly<Partial<Record<PulsarErrorCode, number>>> = {
  INVALID_CONFIGURATION: 400,
  INVALID_TOPIC_NAME: 400,
  NOT_ALLOWED: 400,
  NOT_SUPPORTED: 400,
  AUTHENTICATION: 401,
  AUTHORIZATION: 403,
  TOPIC_NOT_FOUND: 404,
  SUBSCRIPTION_NOT_FOUND: 404,
  PRODUCER_BUSY: 409,
  PRODUCER_FENCED: 409,
  CONSUMER_BUSY: 409,
  CONSUMER_ASSIGN: 409,
  INCOMPATIBLE_SCHEMA: 409,
  TOO_MANY_REQUESTS: 429,
  TOPIC_TERMINATED: 503,
  PRODUCER_BLOCKED_QUOTA_EXCEEDED: 503,
  TIMEOUT: 504,
};

const UNAVAILABLE: readonly PulsarErrorCode[] = ["CONNECT", "NOT_CONNECTED", "SERVICE_NOT_READY"];

/**
 * Returns the close code that stands for a rejection's status, if the client asked for one.
 *
 * @param isLive whether the client waits for a frame before it trusts an open socket, and so can take any 4xx this way
 */
export function closeCodeOfRefusal(
  { status }: UpgradeRejection,
  query: URLSearchParams,
  isLive: boolean,
): number | undefined {
  if (query.get("rejectWithCloseCode") !== "true") return undefined;
  return status === 401 || status === 403 || (isLive && status >= 400 && status < 500) ? 4000 + status : undefined;
}

/**
 * Maps an upgrade error to an HTTP response.
 *
 * @param isClientShared whether the broker saw the server's credentials. Their rejection must not sign a user out.
 */
export function refusalOf(error: unknown, isReader: boolean, isClientShared = false): UpgradeRejection {
  if (error instanceof RefusedError) return error.refusal;
  if (ProtocolError.isProtocolError(error) && error.code === "INVALID_WEBSOCKET_URL") {
    return { status: 400, reason: `Invalid query params: ${error.message}` };
  }
  const prefix = `Failed to create ${isReader ? "reader" : "producer/consumer"}: `;
  if (!PulsarError.isPulsarError(error)) return { status: 500, reason: `${prefix}internal error` };
  if (error.code === "MEMORY_BUFFER_IS_FULL") return { status: 503, reason: error.message };
  // The messages of connection errors would reveal the broker's address.
  const unavailable = `${prefix}the broker is unavailable`;
  if (UNAVAILABLE.includes(error.code)) return { status: 503, reason: unavailable };
  if (error.code === "AUTHENTICATION" && isClientShared) {
    return { status: 503, reason: `${prefix}the broker rejected the server's credentials` };
  }
  if (error.code === "AUTHORIZATION" && isClientShared) {
    return { status: 403, reason: `${prefix}${SERVER_DENIED}: ${error.serverMessage ?? error.message}` };
  }
  // The message quotes the key reader's errors, which may name files or services.
  if (error.code === "CRYPTO") return { status: 400, reason: `${prefix}no public key for a name in encryptionKeys` };
  return {
    status: STATUSES[error.code] ?? 500,
    reason: ["TIMEOUT", "TLS"].includes(error.code) ? unavailable : `${prefix}${error.serverMessage ?? error.message}`,
  };
}
