import type { ResolvedClientOptions } from "../options/client-options.ts";
import type { SocketRequest } from "../socket/socket.ts";
import { resolveToken } from "./token.ts";

/**
 * Builds the upgrade request's URL, credentials and headers.
 *
 * @throws AuthenticationError if no token can be obtained
 */
export async function createSocketRequest(url: string, options: ResolvedClientOptions): Promise<SocketRequest> {
  const { tls, headers, sendsTokenInQuery } = options;
  const token = await resolveToken(options.token);
  if (token === undefined) return { url, headers, tls };
  if (!sendsTokenInQuery) return { url, headers: { ...headers, Authorization: `Bearer ${token}` }, tls };
  return { url: `${url}${url.includes("?") ? "&" : "?"}token=${encodeURIComponent(token)}`, headers, tls };
}
