import type { TlsOptions } from "../options/tls-options.ts";
import type { Logger } from "../util/logger.ts";
import type { ServiceInfo } from "./service-target.ts";

/** What a client lends to its {@link ServiceUrlProvider}. */
export interface ServiceUrlClient {
  /** Leads the client to another service: see PulsarClient.updateServiceUrl. Does nothing once the client is closed. */
  update(service: ServiceInfo): void;
  readonly logger: Logger;
  /** The client's TLS options, for a provider that overrides only some of them. */
  readonly tls?: TlsOptions | undefined;
}

/**
 * Decides which service a client uses, and may change its mind. Each provider serves one client. Write your own, or take
 * AutoClusterFailover or ControlledClusterFailover.
 */
export interface ServiceUrlProvider {
  /** The service to use now. Read when the client is made, before start. */
  readonly current: ServiceInfo;
  /** Called once, when the client is made. Must not throw. */
  start(client: ServiceUrlClient): void;
  /** Called once, when the client is closed: ends whatever is under way. Errors are logged. */
  close(): void | Promise<void>;
}
