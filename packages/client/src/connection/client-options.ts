import {
  type BackoffOptions,
  DEFAULT_BACKOFF,
  isFunction,
  isString,
  type Logger,
  MAX_TIMER_MS,
  type Resolved,
  reasonOf,
  safeLogger,
  silentLogger,
} from "@pulsewire/protocol/internal";
import { isDefaultLogger } from "../faults/default-logger.ts";
import type { GeoReplication } from "../geo-replication.ts";
import { OptionReader } from "../options/option-reader.ts";
import { type Authentication, noAuthentication } from "../security/auth/authentication.ts";
import { readTlsOptions, type TlsOptions } from "../security/tls/tls-options.ts";
import { adaptPino } from "../util/pino-logger.ts";
import { type ProxyOptions, readProxyOptions } from "./proxy-options.ts";
import { SERVICE_URL_FORMAT, type ServiceTarget, toServiceTarget } from "./service-target.ts";
import type { ServiceUrlProvider } from "./service-url-provider.ts";

/** Selects the cluster with either a service URL or a provider. */
export type ClientServiceOptions =
  | {
      /**
       * `pulsar://host:6650`, or `pulsar+ssl://` for TLS. Use `http://host:8080` or `https://` for HTTP lookups.
       * Separate multiple hosts with commas. The default ports are 6650, 6651, 8080 and 8443 respectively.
       *
       * The URL has no path. With HTTP lookups, messages still use the binary protocol, and pattern consumers find new
       * topics only by polling. Lookups share at most 64 connections to each host. They refuse a redirect from
       * `https://` to `http://`, which would expose the credentials.
       *
       * After ServiceNotReady or HTTP 503, a lookup tries the next host. It uses a new connection, so that a load
       * balancer can pick another broker, and interrupts no other work. After MetadataError, UnknownError or another
       * HTTP 5xx, it tries the other hosts at once.
       */
      readonly serviceUrl: string;
      readonly serviceUrlProvider?: undefined;
    }
  | {
      /** Supplies a service URL that can change: AutoClusterFailover, ControlledClusterFailover or your own. */
      readonly serviceUrlProvider: ServiceUrlProvider;
      readonly serviceUrl?: undefined;
    };

/** Client options. Durations are in milliseconds. */
export type ClientOptions = ClientSettings & ClientServiceOptions;

/** Client options other than the service URL. */
export interface ClientSettings extends ProxyOptions {
  /** Credentials. None by default. */
  readonly authentication?: Authentication | undefined;
  /** TLS settings for a `pulsar+ssl://` or `https://` URL. By default, trusts Node's CAs and verifies the host name. */
  readonly tls?: TlsOptions | undefined;
  /**
   * Timeout for operations such as creating a producer, subscribing and seeking. Default 30,000, minimum 1.
   *
   * As in the Java client, each stage of creating a producer, consumer or reader gets the whole timeout: loading the
   * schema and keys, looking up partitions, and attaching.
   *
   * If set, it also replaces the 25 seconds for which a closing worker waits for its handlers.
   */
  readonly operationTimeoutMs?: number | undefined;
  /** Timeout for a lookup, including redirects. Defaults to `operationTimeoutMs`, minimum 1. */
  readonly lookupTimeoutMs?: number | undefined;
  /**
   * Timeout for connecting, including the handshake. Default 10,000, minimum 1.
   *
   * If a host name has several addresses, each gets 2 seconds before the next is tried. That also applies to OAuth 2.0,
   * the admin client and the WebSocket client. In Node, `followEvents()` and the WebSocket client's connection to an
   * HTTP proxy keep Node's shorter default, which `--network-family-autoselection-attempt-timeout=2000` raises.
   */
  readonly connectionTimeoutMs?: number | undefined;
  /**
   * Interval between PINGs. The connection closes if the peer is silent for one more interval. Default 30,000, minimum
   * 1.
   *
   * The broker's own PINGs do not count as a response. If a PING is more than an interval overdue, as after the process
   * was frozen, the peer has at most 3 seconds to respond.
   */
  readonly keepAliveIntervalMs?: number | undefined;
  /** Maximum redirects per lookup. Default 20, minimum 0. */
  readonly maxLookupRedirects?: number | undefined;
  /** Maximum concurrent lookups. The rest are queued. Default 5000, minimum 1. */
  readonly concurrentLookupRequests?: number | undefined;
  /**
   * Maximum lookups in flight or queued. Further lookups reject with TooManyRequestsError, which reconnecting producers
   * and consumers retry. Default 50,000, minimum `concurrentLookupRequests`.
   */
  readonly maxLookupRequests?: number | undefined;
  /** Properties sent with each binary lookup, for custom load managers. None by default. */
  readonly lookupProperties?: Readonly<Record<string, string>> | undefined;
  /**
   * Number of lookups rejected with TooManyRequests in one minute that triggers a reconnect, possibly to another host.
   * Default 50, minimum 1.
   */
  readonly maxNumberOfRejectedRequestPerConnection?: number | undefined;
  /** Number of connections to each broker. Default 1, minimum 1. */
  readonly connectionsPerBroker?: number | undefined;
  /** Closes a connection that has been unused for this long. Default 60,000; 0 disables it. */
  readonly connectionMaxIdleMs?: number | undefined;
  /** Appended to the client version shown in broker statistics. At most 64 characters. None by default. */
  readonly description?: string | undefined;
  /**
   * Says that the client's topics are replicated to other clusters, and how the application uses them. None by default.
   *
   * - `standby`: one cluster is active, and another can take over. Durable subscriptions are replicated, with their
   *   retries and dead letters.
   * - `independent`: each region handles every event, and keeps its retries and dead letters to itself.
   *
   * With either, each message that the client sends has the same `context.id` in every cluster, and a NestJS service
   * skips the requests that were sent to another cluster.
   */
  readonly geoReplication?: GeoReplication | undefined;
  /** The advertised listener to connect to. By default the broker chooses. */
  readonly listenerName?: string | undefined;
  /** `console`, a pino logger or similar. Without one, refusals and probable mistakes become process warnings. */
  readonly logger?: Logger | undefined;
  /**
   * Reconnect backoff. Defaults: `initialMs` 100, `maxMs` 60,000 and `unreachableMaxMs` 2000 (the cap while no broker
   * is reachable). Also accepts a custom `policy` and `maxReconnects`.
   *
   * Delays double and have jitter. A broker is unreachable if connecting fails, or if a lookup returns ServiceNotReady
   * or HTTP 502 to 504. One that is overloaded or refuses the attach gets the longer delays, also behind a proxy.
   *
   * Connection attempts are shared and limited per broker: a burst of ten, then two per second. Once the broker is
   * back, 200 producers and consumers attach immediately, and the rest at 1,000 per second.
   *
   * Some errors reject the first attach, but are logged and retried on a reconnect: `AUTHENTICATION`, `AUTHORIZATION`,
   * `TLS`, `NOT_ALLOWED`, `INCOMPATIBLE_SCHEMA`, `SUBSCRIPTION_NOT_FOUND`, `CONSUMER_ASSIGN`, `CONSUMER_BUSY` and
   * `PRODUCER_BUSY`.
   */
  readonly backoff?: Partial<BackoffOptions> | undefined;
  /**
   * How often to emit and log `statistics` for each producer, consumer and reader. Each report resets the interval
   * counters. Default 0 (disabled).
   */
  readonly statsIntervalMs?: number | undefined;
  /**
   * Checks whether the broker has left a quiet consumer on an unloaded topic, where it would receive nothing. Each check
   * briefly counts against the topic's limits on consumers and subscriptions. Default true.
   *
   * The check uses the subscription `<subscription>-temporary-check`. If one instance closes it just as another
   * subscribes, the broker logs a harmless `SubscriptionFencedException`. A Pulsewire consumer that is refused because
   * the check has taken the last slot tries once more, but other clients do not.
   */
  readonly closedTopicCheckEnabled?: boolean | undefined;
  /**
   * Maximum bytes of pending messages across the application's producers. Default 64 MiB; 0 means unlimited.
   *
   * Copies for retry and dead letter topics do not count, so they and your own sends never make each other fail. Await
   * `reconsumeLater()` and `deadLetter()` to limit how many are pending. Automatic dead letters have a separate limit
   * of the same size, beyond which their messages are redelivered.
   *
   * A message counts with its payload, key and properties, plus 256 bytes. Whatever this limit, sends are also refused
   * before they fill half of the heap.
   */
  readonly memoryLimitBytes?: number | undefined;
}

/** Client options with defaults applied. */
export interface ResolvedClientOptions
  extends Resolved<
    Omit<ClientSettings, "authentication" | "tls" | keyof ProxyOptions>,
    "description" | "listenerName" | "geoReplication"
  > {
  /** The initial cluster and its credentials. */
  readonly target: ServiceTarget;
  /** Used for clusters that have no credentials of their own. */
  readonly defaults: Pick<ServiceTarget, "tls" | "authentication">;
  readonly serviceUrlProvider: ServiceUrlProvider | undefined;
  readonly backoff: BackoffOptions;
  readonly proxy: ProxyOptions;
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveClientOptions(given: ClientOptions): ResolvedClientOptions {
  const options = new OptionReader("client options", given);
  const durationMs = (name: string, defaultValue: number): number =>
    options.integer(name, { default: defaultValue, min: 1, max: MAX_TIMER_MS });
  const defaults = readCredentials(options);
  const serviceUrlProvider = options.value(
    "serviceUrlProvider",
    undefined,
    isServiceUrlProvider,
    "an object with current, start and close",
  );
  const target = readTarget(options, serviceUrlProvider, defaults);
  const operationTimeoutMs = durationMs("operationTimeoutMs", 30_000);
  const concurrentLookupRequests = options.integer("concurrentLookupRequests", { default: 5000, min: 1 });
  const resolved: ResolvedClientOptions = {
    target,
    defaults,
    serviceUrlProvider,
    operationTimeoutMs,
    lookupTimeoutMs: durationMs("lookupTimeoutMs", operationTimeoutMs),
    connectionTimeoutMs: durationMs("connectionTimeoutMs", 10_000),
    keepAliveIntervalMs: durationMs("keepAliveIntervalMs", 30_000),
    maxLookupRedirects: options.integer("maxLookupRedirects", { default: 20, min: 0 }),
    concurrentLookupRequests,
    maxLookupRequests: options.integer("maxLookupRequests", {
      default: Math.max(50_000, concurrentLookupRequests),
      min: concurrentLookupRequests,
    }),
    lookupProperties: options.properties("lookupProperties"),
    maxNumberOfRejectedRequestPerConnection: options.integer("maxNumberOfRejectedRequestPerConnection", {
      default: 50,
      min: 1,
    }),
    connectionsPerBroker: options.integer("connectionsPerBroker", { default: 1, min: 1 }),
    connectionMaxIdleMs: options.integer("connectionMaxIdleMs", { default: 60_000, min: 0, max: MAX_TIMER_MS }),
    description: options.value("description", undefined, isDescription, "a string of 1 to 64 characters"),
    geoReplication: options.oneOf("geoReplication", ["standby", "independent"], undefined),
    listenerName: options.text("listenerName"),
    proxy: readProxyOptions(options),
    logger: readLogger(options),
    backoff: readBackoff(options),
    statsIntervalMs: options.integer("statsIntervalMs", { default: 0, min: 0, max: MAX_TIMER_MS }),
    closedTopicCheckEnabled: options.boolean("closedTopicCheckEnabled", true),
    memoryLimitBytes: options.integer("memoryLimitBytes", { default: 64 * 1024 * 1024, min: 0 }),
  };
  if (options.has("proxyServiceUrl") && target.hosts.length > 0 && !target.usesTls) {
    options.reject("proxyServiceUrl", "omitted unless serviceUrl starts with pulsar+ssl:// or https://");
  }
  options.finish();
  return Object.freeze(resolved);
}

// Stands in for an invalid URL so that validation can continue.
const PLACEHOLDER_URL = { scheme: "pulsar", hosts: [], usesTls: false } as const;

export function readCredentials(options: OptionReader): Pick<ServiceTarget, "tls" | "authentication"> {
  const expected = "an Authentication, such as new TokenAuthentication(token)";
  const authentication = options.value("authentication", noAuthentication, isAuthentication, expected);
  return { authentication, tls: readTlsOptions(options.nested("tls")) };
}

function readTarget(
  options: OptionReader,
  provider: ServiceUrlProvider | undefined,
  defaults: Pick<ServiceTarget, "tls" | "authentication">,
): ServiceTarget {
  if (!options.has("serviceUrlProvider")) return readServiceUrl(options, defaults, SERVICE_URL_FORMAT);
  const given = options.value("serviceUrl", undefined, isString, "omitted when serviceUrlProvider is set");
  if (given !== undefined) options.problem("serviceUrl", given, "omitted when serviceUrlProvider is set");
  return provider === undefined ? { ...PLACEHOLDER_URL, ...defaults } : toServiceTarget(provider.current, defaults);
}

/** Returns a target without hosts if the URL is invalid. `format` describes a valid one. */
export function readServiceUrl(
  options: OptionReader,
  defaults: Pick<ServiceTarget, "tls" | "authentication">,
  format: string,
): ServiceTarget {
  const placeholder = { ...PLACEHOLDER_URL, ...defaults };
  const serviceUrl = options.required("serviceUrl", undefined, isString, format);
  if (serviceUrl === undefined) return placeholder;
  try {
    const target = toServiceTarget({ serviceUrl }, defaults);
    if (options.has("tls") && !target.usesTls) {
      options.problem("tls", {}, "omitted unless serviceUrl starts with pulsar+ssl:// or https://");
    }
    if (defaults.authentication.methodName === "tls" && !target.usesTls) {
      options.problem(
        "authentication",
        {},
        "a method other than TLS unless serviceUrl starts with pulsar+ssl:// or https://",
      );
    }
    return target;
  } catch (error) {
    // The parser's reason follows the quoted URL. A query may hold a token.
    const reason = reasonOf(error).replace(/^.*": /s, "");
    options.problem("serviceUrl", serviceUrl.replace(/\?[^@]*$/, "?***"), `${format} (${reason})`);
    return placeholder;
  }
}

export function readLogger(options: OptionReader): Logger {
  const logger = options.value("logger", silentLogger, isLogger, "an object with debug, info, warn and error");
  return isDefaultLogger(logger) ? logger : safeLogger(adaptPino(logger));
}

function readBackoff(options: OptionReader): BackoffOptions {
  const backoff = options.nested("backoff");
  const initialMs = backoff.integer("initialMs", { default: DEFAULT_BACKOFF.initialMs, min: 1, max: MAX_TIMER_MS });
  const maxMs = backoff.integer("maxMs", {
    default: Math.max(DEFAULT_BACKOFF.maxMs, initialMs),
    min: initialMs,
    max: MAX_TIMER_MS,
  });
  const unreachableMaxMs = backoff.integer("unreachableMaxMs", {
    default: Math.min(maxMs, Math.max(DEFAULT_BACKOFF.unreachableMaxMs, initialMs)),
    min: initialMs,
    max: maxMs,
  });
  const policy = backoff.value("policy", undefined, isFunction<BackoffOptions["policy"]>, "a function");
  const maxReconnects = backoff.integer("maxReconnects", { default: 0, min: 0 });
  backoff.finish();
  return { initialMs, maxMs, unreachableMaxMs, policy, maxReconnects };
}

function isDescription(value: unknown): value is string {
  return typeof value === "string" && value.length >= 1 && value.length <= 64;
}

function isServiceUrlProvider(value: unknown): value is ServiceUrlProvider {
  if (typeof value !== "object" || value === null) return false;
  const { current, start, close } = value as Partial<Record<keyof ServiceUrlProvider, unknown>>;
  return typeof current === "object" && typeof start === "function" && typeof close === "function";
}

function isAuthentication(value: unknown): value is Authentication {
  if (typeof value !== "object" || value === null) return false;
  const { methodName, getAuthData } = value as Partial<Record<keyof Authentication, unknown>>;
  return typeof methodName === "string" && typeof getAuthData === "function";
}

function isLogger(value: unknown): value is Logger {
  if (typeof value !== "object" || value === null) return false;
  const logger = value as Partial<Record<keyof Logger, unknown>>;
  return [logger.debug, logger.info, logger.warn, logger.error].every((method) => typeof method === "function");
}

/** A misspelled credential would fall back to those of another cluster. @throws InvalidConfigurationError */
export function checkServiceInfo(subject: string, service: unknown): void {
  const read = new OptionReader(subject, service);
  read.skip("serviceUrl");
  readCredentials(read);
  read.finish();
}
