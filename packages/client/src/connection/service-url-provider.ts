import type { Logger } from "@pulsewire/protocol/internal";
import type { TlsOptions } from "../security/tls/tls-options.ts";
import type { ProxyOptions } from "./proxy-options.ts";
import type { ServiceInfo } from "./service-target.ts";

/** The part of the client exposed to its {@link ServiceUrlProvider}. */
export interface ServiceUrlClient {
  /** Switches the service URL, like `PulsarClient.updateServiceUrl`. Does nothing once the client is closed. */
  update(service: ServiceInfo): void;
  /** Whether the client uses that cluster. The application may have called `updateServiceUrl` itself. */
  readonly isCurrent?: ((service: ServiceInfo) => boolean) | undefined;
  readonly logger: Logger;
  /** The client's TLS options, for a provider that overrides only some of them. */
  readonly tls?: TlsOptions | undefined;
  /** The client's proxy options, for a provider that opens its own connections. */
  readonly proxy?: ProxyOptions | undefined;
  /** Resolves with whether a broker of that cluster accepts the credentials and answers a request. Never rejects. */
  readonly probe?: ((service: ServiceInfo, signal: AbortSignal) => Promise<boolean>) | undefined;
}

/**
 * Selects a client's service URL and can change it at run time. Each instance serves one client. Use
 * AutoClusterFailover or ControlledClusterFailover, or implement your own.
 */
export interface ServiceUrlProvider {
  /** The current service. The client's constructor reads it before calling `start`. */
  readonly current: ServiceInfo;
  /** Called once, when the client is created. Must not throw. */
  start(client: ServiceUrlClient): void;
  /** Called once, when the client closes, to stop background work. Errors are logged. */
  close(): void | Promise<void>;
}
