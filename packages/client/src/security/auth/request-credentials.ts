import { isIssuerOutage, reasonOf, untilAborted } from "@pulsewire/protocol/internal";
import { AuthenticationError, ConnectError, TimeoutError } from "../../errors.ts";
import type { Authentication, AuthenticationRequest } from "./authentication.ts";

/**
 * Gets auth data from a possibly user-supplied provider. Rejects with AuthenticationError if it fails or returns the
 * wrong type, and with ConnectError if its OAuth 2.0 issuer is unavailable. An abort rejects immediately, with
 * TimeoutError or the signal's reason.
 */
export function requestAuthData(authentication: Authentication, request: AuthenticationRequest): Promise<Uint8Array> {
  return getCredentials(authentication, request, async () => {
    const data: unknown = await authentication.getAuthData(request);
    if (!(data instanceof Uint8Array)) throw new TypeError("getAuthData must return a Uint8Array");
    return data;
  });
}

/** Gets HTTP auth headers. Rejects like {@link requestAuthData}. */
export function requestHttpHeaders(
  authentication: Authentication,
  request: AuthenticationRequest,
): Promise<Readonly<Record<string, string>>> {
  return getCredentials(authentication, request, async () => {
    const headers: unknown = (await authentication.getHttpHeaders?.(request)) ?? {};
    if (!isHeaders(headers)) throw new TypeError("getHttpHeaders must return an object of strings without line breaks");
    return headers;
  });
}

/** Notifies the provider that the broker rejected its credentials. */
export function notifyRejected(authentication: Authentication, request: AuthenticationRequest): void {
  try {
    authentication.onRefused?.(request);
  } catch {
    // Must not mask the authentication error.
  }
}

async function getCredentials<T>(
  { methodName }: Authentication,
  { signal }: AuthenticationRequest,
  get: () => Promise<T>,
): Promise<T> {
  try {
    return await untilAborted(signal, get);
  } catch (cause) {
    const message = `failed to get ${methodName} credentials: ${reasonOf(cause)}`;
    if (!signal.aborted) throw new (isIssuerOutage(cause) ? ConnectError : AuthenticationError)(message, { cause });
    throw cause instanceof TimeoutError ? new TimeoutError(message, { cause }) : cause;
  }
}

function isHeaders(value: unknown): value is Readonly<Record<string, string>> {
  if (typeof value !== "object" || value === null) return false;
  return Object.values(value).every((text) => typeof text === "string" && !/[\r\n\0]/.test(text));
}
