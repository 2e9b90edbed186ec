import type { ClientConnection } from "../server/client-connection.ts";

/** A connected client. */
export interface InspectedClient {
  /** The connection id, as in `broker.connections`. */
  readonly connectionId: number;
  readonly remoteAddress: string;
  /** The version reported by the client, e.g. `Pulsar-Java-v4.0.7`. */
  readonly clientVersion: string;
  /** The authenticated role, or undefined if authentication is disabled. */
  readonly role: string | undefined;
}

export function clientOf({ id, remoteAddress, clientVersion, role }: ClientConnection): InspectedClient {
  return { connectionId: id, remoteAddress, clientVersion, role };
}
