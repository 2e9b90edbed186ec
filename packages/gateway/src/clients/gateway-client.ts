import type { PulsarClient } from "@pulsewire/client";
import type { Credentials } from "./credentials.ts";

/** The {@link PulsarClient} methods that the gateway uses. Accepts a client from the ESM or CommonJS build. */
export type GatewayClient = Pick<PulsarClient, "close" | "createProducer" | "createReader" | "subscribe"> &
  Partial<Pick<PulsarClient, "checkReadiness" | "getPartitionsForTopic">>;

/** Callbacks that the gateway passes to a {@link ClientFactory}. */
export interface ClientEvents {
  /**
   * Call when the broker rejects the credentials and they cannot be refreshed. Closes the sessions that use them with
   * code 1008. Safe to call at any time and more than once.
   */
  readonly onRefused: () => void;
}

/**
 * Creates the client for a set of credentials. If it rejects, the upgrade is rejected. The gateway cannot tell whose
 * credentials your own factory uses, so it limits those sessions as it does for a shared client.
 */
export type ClientFactory = (credentials: Credentials, events: ClientEvents) => GatewayClient | Promise<GatewayClient>;
