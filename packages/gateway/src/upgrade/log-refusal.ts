import { PulsarError } from "@pulsewire/client";
import type { OperatorLog } from "@pulsewire/client/internal";
import { escapeControls, reasonOf, warnOnce } from "@pulsewire/protocol/internal";
import { ProtocolError } from "@pulsewire/protocol/websocket";
import type { ResolvedGatewayOptions } from "../options/resolve-gateway-options.ts";
import { RefusedError } from "./refusal.ts";

interface RefusedUpgrade {
  readonly path: string;
  readonly status: number;
  readonly isCancelled: boolean;
}

/** Logs a refusal at the debug level, and a bug as an error. `ClientFaults` prints the broker's refusals. */
export function logRefusal(
  { logger, operatorLog }: ResolvedGatewayOptions,
  error: unknown,
  { path, status, isCancelled }: RefusedUpgrade,
): void {
  if (PulsarError.isPulsarError(error)) {
    if (error.code === "MEMORY_BUFFER_IS_FULL") {
      warnOnce(logger, "PULSEWIRE_TOO_MANY_SESSIONS", `${error.message}: raise --max-old-space-size`);
    }
  } else if (!(isCancelled || error instanceof RefusedError || ProtocolError.isProtocolError(error))) {
    logFailedHandshake(operatorLog, error);
    return;
  }
  // Given an Error, `console` would print the caller's line breaks and escape sequences.
  const fields = { path: escapeControls(path.slice(0, 200)), status, error: escapeControls(reasonOf(error)) };
  logger.debug("WebSocket session refused", fields);
}

export function logFailedHandshake(log: OperatorLog, error: unknown): void {
  log.failure("handshake failure", "PULSEWIRE_HANDSHAKE_FAILED", "a WebSocket handshake failed", error);
}
