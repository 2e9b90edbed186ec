import { type Logger, PulsarError } from "@pulsewire/client";
import { anySignal, untilAborted, warnOnce } from "@pulsewire/protocol/internal";
import type { SessionRequest } from "../options/gateway-options.ts";
import type { ResolvedGatewayOptions } from "../options/resolve-gateway-options.ts";
import { refusalOf } from "./error-status.ts";
import { RefusedError, type UpgradeRejection } from "./refusal.ts";

/**
 * Waits for the application's code until `callbackTimeoutMs`, and logs its failure.
 *
 * @param call must reject with its signal's reason once that is aborted
 * @param parsesCredentials whether an InvalidConfigurationError can only come from the caller's credentials
 */
export async function runCallback<T>(
  name: string,
  call: (signal: AbortSignal) => Promise<T>,
  { callbackTimeoutMs, operatorLog }: ResolvedGatewayOptions,
  cancelled?: AbortSignal,
  parsesCredentials = false,
): Promise<T> {
  const deadline = new AbortController();
  const timer = setTimeout(() => {
    const what = `${name} timed out after ${callbackTimeoutMs} ms`;
    operatorLog.failure(`${name} timeout`, "PULSEWIRE_CALLBACK_TIMEOUT", what, "fix it, or raise callbackTimeoutMs");
    deadline.abort(new RefusedError({ status: 503, reason: "the server timed out" }));
  }, callbackTimeoutMs).unref();
  const signal = cancelled === undefined ? deadline.signal : anySignal(cancelled, deadline.signal);
  try {
    return await call(signal);
  } catch (error) {
    if (signal.aborted) throw error;
    if (!rejectsCaller(error, parsesCredentials)) operatorLog.callbackFailure(name, error);
    // A PulsarError chooses the status, such as 401 for an AuthenticationError.
    throw PulsarError.isPulsarError(error) ? error : new RefusedError({ status: 500, reason: "internal error" });
  } finally {
    clearTimeout(timer);
  }
}

/** Whether a callback threw in order to reject the caller with a 4xx status. */
function rejectsCaller(error: unknown, parsesCredentials: boolean): boolean {
  if (!PulsarError.isPulsarError(error)) return false;
  return error.code === "INVALID_CONFIGURATION" ? parsesCredentials : refusalOf(error, false).status < 500;
}

/** Rejects unless `authorize` allows the request. */
export async function requireAuthorized(
  session: SessionRequest,
  options: ResolvedGatewayOptions,
  cancelled?: AbortSignal,
): Promise<void> {
  const { authorize, logger } = options;
  cancelled?.throwIfAborted();
  if (authorize === undefined) return;
  const call = (signal: AbortSignal): Promise<unknown> => untilAborted(signal, async () => authorize(session));
  const result = await runCallback("authorize", call, options, cancelled);
  if (result !== undefined) throw new RefusedError(toRejection(result, logger));
}

function toRejection(result: unknown, logger: Logger): UpgradeRejection {
  const { status, reason, location }: Partial<Record<keyof UpgradeRejection, unknown>> = Object(result);
  const hasStatus = typeof status === "number" && Number.isInteger(status) && status >= 300 && status <= 599;
  if (!hasStatus || typeof reason !== "string") {
    // The value itself may hold credentials.
    const given = result === null || typeof result === "boolean" ? String(result) : `an invalid ${typeof result}`;
    const expected = "undefined to allow a session, or { status, reason } with a status from 300 to 599";
    warnOnce(logger, "PULSEWIRE_CALLBACK_RESULT", `access denied: authorize must return ${expected}, got ${given}`);
  }
  return {
    status: hasStatus ? status : 403,
    reason: hasStatus && typeof reason === "string" ? reason : "Access denied",
    location: typeof location === "string" || location instanceof URL ? location.toString() : undefined,
  };
}
