import type { Credentials } from "./credentials.ts";
import type { ClientFactory, GatewayClient } from "./gateway-client.ts";

/** Marks a factory from `passCredentials`. Registered, because it may come from the package's other build. */
export const PASSES_CREDENTIALS: unique symbol = Symbol.for("pulsewire.gateway.passesCredentials");

interface Marked {
  readonly [PASSES_CREDENTIALS]?: { readonly hasOwnCredentials: boolean };
}

export function passesCredentials(client: GatewayClient | ClientFactory): boolean {
  return PASSES_CREDENTIALS in client;
}

/** Whether the broker sees the gateway's credentials for a session. An application's factory may forward the caller's. */
export function usesOwnCredentials(client: GatewayClient | ClientFactory, { authorization }: Credentials): boolean {
  if (typeof client !== "function") return true;
  return authorization === undefined && (client as Marked)[PASSES_CREDENTIALS]?.hasOwnCredentials === true;
}

/** Whether the broker is known to check the caller itself. An application's factory may lend the server's credentials. */
export function forwardsCredentials(client: GatewayClient | ClientFactory, credentials: Credentials): boolean {
  return typeof client === "function" && passesCredentials(client) && !usesOwnCredentials(client, credentials);
}
