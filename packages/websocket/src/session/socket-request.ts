import { KEEP_ALIVE_PARAMETER, SESSION_PARAMETER } from "@pulsewire/protocol/websocket";
import type { ResolvedClientOptions } from "../options/client-options.ts";
import type { SocketRequest } from "../socket/socket.ts";
import { resolveToken } from "./token.ts";

/** Returns the parameters with which a gateway replaces a dead connection. Call once for each session. */
export function createSessionQuery({ keepAliveIntervalMs }: ResolvedClientOptions): string {
  // `randomUUID` is missing on pages without HTTPS.
  const id = crypto.getRandomValues(new Uint32Array(4)).join("-");
  return `&${SESSION_PARAMETER}=${id}&${KEEP_ALIVE_PARAMETER}=${keepAliveIntervalMs}`;
}

/**
 * Builds the upgrade request's URL, credentials and headers.
 *
 * @throws AuthenticationError if no token can be obtained
 */
export async function createSocketRequest(url: string, options: ResolvedClientOptions): Promise<SocketRequest> {
  const { tls, agent, headers, sendsTokenInQuery } = options;
  const token = await resolveToken(options.token);
  if (token === undefined) return { url, headers, tls, agent };
  if (!sendsTokenInQuery) return { url, headers: { ...headers, Authorization: `Bearer ${token}` }, tls, agent };
  return { url: `${url}${url.includes("?") ? "&" : "?"}token=${encodeURIComponent(token)}`, headers, tls, agent };
}
