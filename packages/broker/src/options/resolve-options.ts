import { isIP } from "node:net";
import type { AuthenticationOptions } from "../auth/authentication-options.ts";
import type { AuthorizationOptions } from "../auth/authorization-options.ts";
import { type Clock, systemClock } from "../util/clock.ts";
import { type Logger, safeLogger, silentLogger } from "../util/logger.ts";
import type { BrokerConfig } from "./broker-config.ts";
import type { AdvertisedListener, BrokerOptions, BrokerTlsOptions, BrokerWebSocketOptions } from "./broker-options.ts";
import { OptionReader } from "./option-reader.ts";
import { readAuthentication, readAuthorization } from "./resolve-auth.ts";
import { resolveConfig } from "./resolve-config.ts";
import { readAdvertisedListeners } from "./resolve-listeners.ts";
import { readTls } from "./resolve-tls.ts";

export interface ResolvedTlsOptions extends BrokerTlsOptions {
  readonly requireClientCertificate: boolean;
  readonly port: number;
  readonly webServicePort: number;
}

export interface ResolvedBrokerOptions {
  readonly host: string;
  readonly advertisedAddress: string;
  readonly advertisedListeners: Readonly<Record<string, AdvertisedListener>>;
  /** If undefined, it depends on the number of brokers. */
  readonly proxyThroughServiceUrl: boolean | undefined;
  readonly port: number;
  readonly webServicePort: number;
  readonly tls: ResolvedTlsOptions | undefined;
  readonly authentication: AuthenticationOptions | undefined;
  readonly authorization: AuthorizationOptions | undefined;
  readonly webSocket: BrokerWebSocketOptions | undefined;
  readonly dataDir: string | undefined;
  readonly fsync: boolean;
  /** Infinity for no limit. */
  readonly maxMemoryBytes: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly config: BrokerConfig;
}

const DEFAULT_MEMORY_BYTES = 512 * 1024 * 1024;
const MIN_MEMORY_BYTES = 1024 * 1024;
const WILDCARDS: ReadonlySet<string> = new Set(["0.0.0.0", "::", "[::]"]);

/** Applies defaults. @throws BrokerError INVALID_OPTIONS listing every invalid option */
export function resolveOptions(given: BrokerOptions): ResolvedBrokerOptions {
  const options = new OptionReader(given);
  const host = readHost(options, "host", "127.0.0.1");
  const dataDir = options.string("dataDir", undefined);
  const defaultBytes = dataDir === undefined ? DEFAULT_MEMORY_BYTES : Number.POSITIVE_INFINITY;
  const tls = readTls(options.nested("tls"));
  const resolved: ResolvedBrokerOptions = {
    host,
    advertisedAddress: readHost(options, "advertisedAddress", WILDCARDS.has(host) ? "localhost" : host),
    advertisedListeners: readAdvertisedListeners(options),
    proxyThroughServiceUrl: options.value("proxyThroughServiceUrl", undefined, isBoolean, "true or false"),
    port: readPort(options, "port"),
    webServicePort: readPort(options, "webServicePort"),
    tls,
    authentication: readAuthentication(options.nested("authentication"), tls),
    authorization: readAuthorization(options.nested("authorization")),
    webSocket: readWebSocket(options.nested("webSocket")),
    dataDir,
    fsync: options.boolean("fsync", true),
    maxMemoryBytes: options.integer("maxMemoryBytes", { default: defaultBytes, min: MIN_MEMORY_BYTES }),
    clock: options.value("clock", systemClock, isClock, "an object with now, setTimeout and clearTimeout"),
    logger: readLogger(options),
    config: resolveConfig(options.nested("config")),
  };
  if (resolved.authorization !== undefined && resolved.authentication === undefined) {
    options.problem("authorization", "requires authentication");
  }
  checkPorts(options, resolved);
  options.finish();
  return Object.freeze(resolved);
}

function readPort(options: OptionReader, name: string): number {
  return options.integer(name, { default: 0, min: 0, max: 65_535 });
}

function readHost(options: OptionReader, name: string, defaultValue: string): string {
  const isHost = (value: unknown): value is string =>
    typeof value === "string" && (isIP(value) !== 0 || /^[\w.-]+$/.test(value));
  return options.value(name, defaultValue, isHost, "a host name or IP address without a scheme or port");
}

function readWebSocket(options: OptionReader | undefined): BrokerWebSocketOptions | undefined {
  if (options === undefined) return undefined;
  const isKeyReader = (value: unknown): value is BrokerWebSocketOptions["cryptoKeyReader"] =>
    hasMethods(value, ["getPublicKey", "getPrivateKey"]);
  const expected = "an object with getPublicKey and getPrivateKey";
  const cryptoKeyReader = options.value("cryptoKeyReader", undefined, isKeyReader, expected);
  options.finish();
  return { cryptoKeyReader };
}

function readLogger(options: OptionReader): Logger {
  return safeLogger(
    options.value("logger", silentLogger, isLogger, "an object with debug, info, warn and error, e.g. console"),
  );
}

/** Rejects duplicate ports, which Node would otherwise report only as "in use". */
function checkPorts(options: OptionReader, { port, webServicePort, tls }: ResolvedBrokerOptions): void {
  const ports: readonly (readonly [string, number])[] = [
    ["port", port],
    ["webServicePort", webServicePort],
    ["tls.port", tls?.port ?? 0],
    ["tls.webServicePort", tls?.webServicePort ?? 0],
  ];
  const takenBy = new Map<number, string>();
  for (const [name, number] of ports) {
    if (number === 0) continue;
    const other = takenBy.get(number);
    if (other !== undefined) options.problem(name, `must differ from ${other}, both are ${number}`);
    takenBy.set(number, name);
  }
}

function hasMethods(value: unknown, names: readonly string[]): boolean {
  if (typeof value !== "object" || value === null) return false;
  return names.every((name) => typeof (value as Readonly<Record<string, unknown>>)[name] === "function");
}

function isBoolean(value: unknown): value is boolean {
  return typeof value === "boolean";
}

function isClock(value: unknown): value is Clock {
  return hasMethods(value, ["now", "setTimeout", "clearTimeout"]);
}

function isLogger(value: unknown): value is Logger {
  return hasMethods(value, ["debug", "info", "warn", "error"]);
}
