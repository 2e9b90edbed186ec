import { isIssuerOutage, SERVER_DENIED } from "@pulsewire/protocol/internal";
import { AuthenticationError, ConnectError, type PulsarError } from "../errors.ts";

/**
 * A token, or a function that returns one on each connect and reconnect. Surrounding whitespace, such as a file's
 * trailing newline, and a `Bearer ` prefix are removed.
 */
export type TokenSource = string | (() => string | Promise<string>);

/**
 * Returns the token for one request.
 *
 * @throws ConnectError if an OAuth 2.0 issuer or a page's server is unavailable, and otherwise AuthenticationError
 */
export async function resolveToken(source: TokenSource | undefined, isPage = false): Promise<string | undefined> {
  if (source === undefined) return undefined;
  let token: unknown;
  try {
    token = typeof source === "function" ? await source() : source;
  } catch (cause) {
    if (isIssuerOutage(cause))
      throw new ConnectError(`failed to get the token: ${(cause as Error).message}`, { cause });
    // `fetch` reports a network fault as a TypeError, and a timeout as a DOMException.
    const isUnreachable = isPage && [TypeError, DOMException, ConnectError].some((type) => cause instanceof type);
    throw new (isUnreachable ? ConnectError : AuthenticationError)("failed to get the token", { cause });
  }
  if (typeof token === "string" && token.trim() !== "") return token.trim().replace(/^Bearer +/i, "");
  throw new AuthenticationError("token must be a non-empty string");
}

/** An error with a cause comes from a token function that threw, which says nothing about the user's access. */
export function isRefusal(error: PulsarError): boolean {
  const { code, cause } = error;
  return (code === "AUTHENTICATION" || code === "AUTHORIZATION") && cause === undefined && !isServerDenied(error);
}

/** Whether the broker refused the role of the gateway or the Express server. Signing in again cannot help with that. */
export function isServerDenied({ code, message }: PulsarError): boolean {
  return code === "AUTHORIZATION" && message.includes(SERVER_DENIED);
}
