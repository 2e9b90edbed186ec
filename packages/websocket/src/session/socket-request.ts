import type { SocketRequest } from "../socket/socket.ts";
import type { SessionEnvironment } from "./session-environment.ts";
import { resolveToken, type TokenSource } from "./token.ts";

/**
 * Builds the upgrade request's URL, credentials and headers.
 *
 * @throws PulsarError if no token can be obtained
 */
export async function createSocketRequest(
  url: string,
  source: TokenSource | undefined,
  { options, platform }: SessionEnvironment,
): Promise<SocketRequest> {
  const { tls, agent, headers, sendsTokenInQuery } = options;
  const token = await resolveToken(source, !platform.hasHeaders);
  if (token === undefined) return { url, headers, tls, agent };
  if (!sendsTokenInQuery) return { url, headers: { ...headers, Authorization: `Bearer ${token}` }, tls, agent };
  return { url: `${url}${url.includes("?") ? "&" : "?"}token=${encodeURIComponent(token)}`, headers, tls, agent };
}
