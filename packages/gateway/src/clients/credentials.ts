import type { IncomingHttpHeaders } from "node:http";

/** The credentials presented by a WebSocket client. */
export interface Credentials {
  /** An `Authorization` header value, e.g. `Bearer <token>`. Undefined for anonymous clients. */
  readonly authorization: string | undefined;
}

const BEARER = "Bearer ";

/**
 * Reads credentials as Pulsar's WebSocket service does. The header takes precedence, even if empty. Browsers use the
 * `token` query parameter instead, with an optional `Bearer ` prefix.
 */
export function readCredentials(headers: IncomingHttpHeaders, query: URLSearchParams): Credentials {
  const { authorization } = headers;
  if (authorization !== undefined) return { authorization };
  const token = query.get("token");
  if (token === null || token === "") return { authorization: undefined };
  return { authorization: token.startsWith(BEARER) ? token : `${BEARER}${token}` };
}
