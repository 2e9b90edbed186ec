/**
 * WebSocket API error codes and messages. Apache Pulsar only sends 3, 7 and 8, in the `result` of a publish reply. It
 * reports the other failures as HTTP responses to the upgrade.
 */
export const WEBSOCKET_ERRORS = {
  1: "Failed to create producer",
  2: "Failed to subscribe",
  3: "Failed to deserialize from JSON",
  4: "Failed to serialize to JSON",
  5: "Failed to authenticate client",
  6: "Client is not authorized",
  7: "Invalid payload encoding",
  8: "Unknown error",
} as const;

/** A WebSocket API error code. */
export type WebSocketErrorCode = keyof typeof WEBSOCKET_ERRORS;

/** Formats a reply's `result`: `ok` or `send-error:<code>`. */
export function formatSendResult(code?: WebSocketErrorCode): string {
  return code === undefined ? "ok" : `send-error:${code}`;
}

/** Returns the error code in a reply's `result`, or undefined for `ok`. Unknown results map to 8. */
export function readSendResult(result: string): WebSocketErrorCode | undefined {
  if (result === "ok") return undefined;
  return Number(/^send-error:([1-8])$/.exec(result)?.[1] ?? 8) as WebSocketErrorCode;
}
