import type { ClusterDeclaration } from "@pulsewire/admin";
import type { GatewayOptions } from "@pulsewire/gateway";
import type { Logger } from "@pulsewire/protocol/internal";
import type { AuthenticationOptions } from "../auth/authentication-options.ts";
import type { AuthorizationOptions } from "../auth/authorization-options.ts";
import type { Clock } from "../util/clock.ts";
import type { BrokerConfig } from "./broker-config.ts";

/** A PEM-encoded key, certificate or certificate chain. */
export type Pem = string | Uint8Array;

/** Options for the TLS listeners. */
export interface BrokerTlsOptions {
  /** PEM certificate chain. Required. */
  readonly cert: Pem;
  /** PEM private key. Required. */
  readonly key: Pem;
  /** PEM CA certificates for verifying clients. Default: Node's built-in CAs. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** Rejects clients without a certificate signed by `ca`. Default: false (requested but not required). */
  readonly requireClientCertificate?: boolean | undefined;
  /** Port for the binary protocol over TLS, from 0 to 65535. Default: 0 (any free port). */
  readonly port?: number | undefined;
  /** HTTPS port, from 0 to 65535. Default: 0 (any free port). */
  readonly webServicePort?: number | undefined;
}

/** The URLs advertised to clients that request a named listener. At least one is required. */
export interface AdvertisedListener {
  /** `pulsar://host:port` */
  readonly serviceUrl?: string | undefined;
  /** `pulsar+ssl://host:port` */
  readonly serviceUrlTls?: string | undefined;
}

/** Options for the broker's WebSocket service. */
export type BrokerWebSocketOptions = Pick<GatewayOptions, "cryptoKeyReader">;

/** Options for an embedded broker. All are optional. Durations are in milliseconds. */
export interface BrokerOptions {
  /** Address to listen on. Use `0.0.0.0` for all interfaces. Default: `127.0.0.1` (local connections only). */
  readonly host?: string | undefined;
  /** Host advertised to clients. Default: `host`, or `localhost` if `host` is a wildcard address. */
  readonly advertisedAddress?: string | undefined;
  /**
   * Additional addresses, e.g. for clients outside a container, keyed by the client's `listenerName`. Unknown names are
   * rejected. Default: none.
   */
  readonly advertisedListeners?: Readonly<Record<string, AdvertisedListener>> | undefined;
  /**
   * Makes clients keep using their service URL instead of the advertised address. Use this behind a port mapping or
   * proxy. Default: true for a single broker without `advertisedListeners`, as in standalone Pulsar.
   */
  readonly proxyThroughServiceUrl?: boolean | undefined;
  /** Port for the binary protocol, from 0 to 65535. Default: 0 (any free port; see `broker.serviceUrl`). */
  readonly port?: number | undefined;
  /**
   * Port for the admin REST API, HTTP lookup and metrics, from 0 to 65535. Default: 0 (any free port; see
   * `broker.webServiceUrl`).
   */
  readonly webServicePort?: number | undefined;
  /** Adds TLS listeners on separate ports. Default: no TLS. */
  readonly tls?: BrokerTlsOptions | undefined;
  /** Enables authentication. By default, any client can connect. */
  readonly authentication?: AuthenticationOptions | undefined;
  /** Enables permission checks. Requires `authentication`. By default, all operations are allowed. */
  readonly authorization?: AuthorizationOptions | undefined;
  /**
   * Starts like a production cluster that `pulsewire apply` has prepared from this declaration. The broker requires
   * tokens, creates no topics or subscriptions by itself, and lets only administrators register schemas in the namespaces
   * that exist at the start. `broker.token(role)` returns a role's token. Incompatible with `authentication` and
   * `authorization`.
   *
   * Tokens never expire, and the role `superuser` is reserved. The broker creates the declaration's tenants. It fails
   * to start if `apply` finds a problem, except for the kinds `retention` and `replies`, and policies that delete work
   * or refuse a service.
   *
   * In NestJS tests, use `useEmbeddedBroker()` for this option, because the client of `usePulsar()` has no token.
   */
  readonly lockedDown?: ClusterDeclaration | undefined;
  /** Keys that the WebSocket service uses to encrypt and decrypt on behalf of its clients. Default: none. */
  readonly webSocket?: BrokerWebSocketOptions | undefined;
  /**
   * Directory for persistent data. By default, data is kept in memory and lost on close.
   *
   * Only one broker can use a directory at a time. Its `reserve` file holds no data: it keeps the few MiB that the
   * broker needs to free space on a full disk.
   *
   * After a crash, the next broker takes over the `lock` file. Except on Linux, the lock also holds a port on
   * 127.0.0.1, which shows that its owner is alive. The lock does not keep out a broker in another container or on
   * another machine. It can also fail if three or more brokers start at the same moment after a crash.
   *
   * Recovery truncates only a torn write at the end of the log. Any other damage fails with `STORAGE_CORRUPT`.
   */
  readonly dataDir?: string | undefined;
  /**
   * With `dataDir`, flushes messages to disk before acknowledging them, so they survive a power failure. Disabling it
   * is faster but protects only against process crashes. Default: true.
   */
  readonly fsync?: boolean | undefined;
  /**
   * Maximum total size of stored messages, at least 1 MiB. Sends fail once it is reached. Default: 512 MiB in memory,
   * unlimited with `dataDir`.
   */
  readonly maxMemoryBytes?: number | undefined;
  /**
   * The clock for delayed delivery, expiry, retention, tokens and transactions, e.g. a `ManualClock`. Keep-alive and
   * sockets always use real time. Default: the system clock.
   */
  readonly clock?: Clock | undefined;
  /** A logger, e.g. `console`. Default: no logging, except for a process warning about ignored fields of admin requests. */
  readonly logger?: Logger | undefined;
  /** Overrides broker settings. Defaults match standalone Pulsar unless noted. */
  readonly config?: Partial<BrokerConfig> | undefined;
}
