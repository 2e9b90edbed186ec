import type { Authentication, ClientOptions, ClientServiceOptions, Logger } from "@pulsewire/client";
import { MAX_TIMER_MS } from "@pulsewire/protocol/internal";
import { type AutoClusterFailoverConfig, toServiceUrlProvider } from "./auto-cluster-failover.ts";
import { number, text } from "./config-values.ts";
import { type CredentialOptions, type Credentials, readCredentialOptions, toCredentials } from "./credentials.ts";
import { createLogger, type LogHandler } from "./log-handler.ts";
import { LogLevel } from "./log-level.ts";
import { configurationError } from "./result-error.ts";
import { checkServiceUrl } from "./service-url.ts";

/** Client options. Set either `serviceUrl` or `serviceUrlProvider`. */
export type ClientConfig = ClientConfigBase &
  (
    | { serviceUrl: string; serviceUrlProvider?: never }
    | { serviceUrl?: never; serviceUrlProvider: AutoClusterFailoverConfig }
  );

/** Client options other than the service URL. Zero and negative numbers are ignored unless noted. */
export interface ClientConfigBase {
  /** One of the `Authentication...` classes, or any @pulsewire/client authentication. */
  authentication?: Authentication | undefined;
  /** Timeout for requests such as creating a producer or subscribing. Default 30. */
  operationTimeoutSeconds?: number | undefined;
  /** Ignored: the client uses no threads. */
  ioThreads?: number | undefined;
  /** Ignored: listeners of different consumers never block each other. */
  messageListenerThreads?: number | undefined;
  /** Maximum number of in-flight and queued lookups. Default 50,000. */
  concurrentLookupRequest?: number | undefined;
  /** PEM file of trusted CA certificates. Defaults to Node's root certificates. */
  tlsTrustCertsFilePath?: string | undefined;
  /** PEM file of the client certificate, when it is not used for authentication. */
  tlsCertificateFilePath?: string | undefined;
  /** PEM file of the client certificate's private key. */
  tlsPrivateKeyFilePath?: string | undefined;
  /** Verifies that the broker's certificate matches its hostname. Default true, unlike in the official client. */
  tlsValidateHostname?: boolean | undefined;
  /** Accepts any certificate. Default false. */
  tlsAllowInsecureConnection?: boolean | undefined;
  /** Interval for logging producer and consumer statistics. Default 600; 0 disables it. */
  statsIntervalInSeconds?: number | undefined;
  /** Name of the advertised broker listener to connect to. */
  listenerName?: string | undefined;
  /** @deprecated Applies to the whole process. Use `Client.setLogHandler()`. */
  log?: LogHandler | undefined;
  /** Minimum level to log. Default INFO. */
  logLevel?: LogLevel | undefined;
  /** Timeout for opening a connection. Default 10,000. */
  connectionTimeoutMs?: number | undefined;
}

/** Further lookups are queued. */
const MAX_CONCURRENT_LOOKUPS = 5000;

/**
 * Converts the config to @pulsewire/client options, applying the official client's defaults.
 *
 * @throws Error with the official client's message if the service URL or provider is invalid
 */
export function toClientOptions(config: ClientConfig): ClientOptions & { readonly logger: Logger } {
  const logger = createLogger(number(config.logLevel, 0) ?? LogLevel.INFO);
  const lookups = number(config.concurrentLookupRequest, 1) ?? 50_000;
  return {
    ...toService(config, readCredentialOptions(config, logger)),
    operationTimeoutMs: toMs(number(config.operationTimeoutSeconds, 1)),
    connectionTimeoutMs: number(config.connectionTimeoutMs, 1, MAX_TIMER_MS),
    concurrentLookupRequests: Math.min(lookups, MAX_CONCURRENT_LOOKUPS),
    maxLookupRequests: lookups,
    statsIntervalMs: toMs(number(config.statsIntervalInSeconds, 0) ?? 600),
    listenerName: text(config.listenerName),
    logger,
    // Only the producer options limit a producer's queue.
    memoryLimitBytes: 0,
  };
}

function toService(config: ClientConfig, credentials: CredentialOptions): ClientServiceOptions & Credentials {
  const given: unknown = config.serviceUrl ?? undefined;
  const provider: unknown = config.serviceUrlProvider ?? undefined;
  if (provider === undefined) {
    const serviceUrl = checkServiceUrl(given);
    return { serviceUrl, ...toCredentials(serviceUrl, credentials) };
  }
  if (given === undefined) return { serviceUrlProvider: toServiceUrlProvider(provider, credentials) };
  throw configurationError("Only one of serviceUrl or serviceUrlProvider can be configured");
}

function toMs(seconds: number | undefined): number | undefined {
  return seconds === undefined ? undefined : Math.min(seconds * 1000, MAX_TIMER_MS);
}
