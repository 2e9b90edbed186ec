import type { GatewayOptions } from "@pulsewire/gateway";
import type { AuthenticationOptions } from "../auth/authentication-options.ts";
import type { AuthorizationOptions } from "../auth/authorization-options.ts";
import type { Clock } from "../util/clock.ts";
import type { Logger } from "../util/logger.ts";
import type { BrokerConfig } from "./broker-config.ts";

/** A certificate or key in PEM form, or several certificates. */
export type Pem = string | Uint8Array;

/** The broker's own certificate, and what it asks of clients. */
export interface BrokerTlsOptions {
  /** Certificate chain in PEM form. Required. */
  readonly cert: Pem;
  /** Private key of the certificate in PEM form. Required. */
  readonly key: Pem;
  /** Certificates by which those of clients are checked, in PEM form. Default: Node's own. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** Refuse clients without a certificate that `ca` vouches for. Default false: a certificate is asked for, not required. */
  readonly requireClientCertificate?: boolean | undefined;
  /** Port of the binary protocol over TLS, 0 to 65535. Default 0: any free one. */
  readonly port?: number | undefined;
  /** Port of HTTPS, 0 to 65535. Default 0: any free one. */
  readonly webServicePort?: number | undefined;
}

/** Where clients reach the broker that ask for a listener by its name. At least one of the two. */
export interface AdvertisedListener {
  /** `pulsar://host:port` */
  readonly serviceUrl?: string | undefined;
  /** `pulsar+ssl://host:port` */
  readonly serviceUrlTls?: string | undefined;
}

/** Options of the broker's WebSocket service. */
export type BrokerWebSocketOptions = Pick<GatewayOptions, "cryptoKeyReader">;

/** Options of an embedded broker. All may be left out; durations are milliseconds. */
export interface BrokerOptions {
  /** Address to listen on. Default `127.0.0.1`: this computer only. `0.0.0.0` for all addresses. */
  readonly host?: string | undefined;
  /** Host that clients are told to connect to. Default `host`, or `localhost` where that is a wildcard address. */
  readonly advertisedAddress?: string | undefined;
  /**
   * Other addresses of the broker, e.g. outside a container, by the name that a client asks for (its `listenerName`).
   * Default none: every name is refused.
   */
  readonly advertisedListeners?: Readonly<Record<string, AdvertisedListener>> | undefined;
  /**
   * Tell clients to keep to the address that they came by, whatever the broker believes its own to be: right behind a port
   * mapping or a proxy. Default: true for a single broker without `advertisedListeners`, as in Pulsar's standalone.
   */
  readonly proxyThroughServiceUrl?: boolean | undefined;
  /** Port of the binary protocol, 0 to 65535. Default 0: any free one, see `broker.serviceUrl`. */
  readonly port?: number | undefined;
  /** Port of admin REST, HTTP lookup and metrics, 0 to 65535. Default 0: any free one, see `broker.webServiceUrl`. */
  readonly webServicePort?: number | undefined;
  /** Listen with TLS as well, on ports of its own. Default: no TLS. */
  readonly tls?: BrokerTlsOptions | undefined;
  /** Who may connect. Default: everybody. */
  readonly authentication?: AuthenticationOptions | undefined;
  /** What each role may do. Default: everything. Needs `authentication`. */
  readonly authorization?: AuthorizationOptions | undefined;
  /** Keys with which the WebSocket service encrypts and decrypts for its clients. Default none. */
  readonly webSocket?: BrokerWebSocketOptions | undefined;
  /** Folder that the broker keeps everything in. Default: memory only, all is gone when it closes. */
  readonly dataDir?: string | undefined;
  /**
   * With a `dataDir`: a message is acknowledged once it is on the disk, so that it survives a power failure. Default true.
   * False survives the end of the process only, and is faster.
   */
  readonly fsync?: boolean | undefined;
  /**
   * Bytes of messages that may be stored at a time, from 1 MiB; producers get an error beyond. Default 512 MiB in memory, no
   * limit with a `dataDir`.
   */
  readonly maxMemoryBytes?: number | undefined;
  /**
   * The time that delayed delivery, expiry, retention, tokens and transactions go by, e.g. a `ManualClock`. Default the
   * computer's. Keep-alive and sockets always go by the computer's.
   */
  readonly clock?: Clock | undefined;
  /** Where log lines go, e.g. `console`. Default nowhere. */
  readonly logger?: Logger | undefined;
  /** Settings in place of their defaults, which are those of Pulsar's standalone unless said otherwise. */
  readonly config?: Partial<BrokerConfig> | undefined;
}
