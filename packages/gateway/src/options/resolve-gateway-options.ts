import { InvalidConfigurationError } from "@pulsewire/client";
import { adaptPino, OperatorLog } from "@pulsewire/client/internal";
import {
  BaseOptionReader,
  MAX_TIMER_MS,
  type OptionProblem,
  type Resolved,
  safeLogger,
  silentLogger,
} from "@pulsewire/protocol/internal";
import type { GatewayOptions } from "./gateway-options.ts";

export type ResolvedGatewayOptions = Resolved<
  GatewayOptions,
  "authorize" | "cryptoKeyReader" | "maxTotalBufferedBytes"
> & { readonly operatorLog: OperatorLog };
type Option<K extends keyof GatewayOptions> = NonNullable<GatewayOptions[K]>;

class OptionReader extends BaseOptionReader {
  protected createError(subject: string, problems: readonly OptionProblem[]): Error {
    return new InvalidConfigurationError(subject, problems);
  }
}

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveGatewayOptions(given: GatewayOptions): ResolvedGatewayOptions {
  const options = new OptionReader("gateway options", given);
  // null also selects the default. The maximum timer delay exceeds the maximum string length, so it suits sizes too.
  const integer = (name: keyof GatewayOptions, fallback: number, min: number): number =>
    given[name] === null
      ? (options.value(name, null, (value) => value === null, "null") ?? fallback)
      : options.integer(name, { default: fallback, min, max: MAX_TIMER_MS });
  const resolved: Omit<ResolvedGatewayOptions, "operatorLog"> = {
    client: options.required("client", given.client, isClient, "a PulsarClient or a function that returns one"),
    authorize: options.value("authorize", undefined, isAuthorize, "a function"),
    cryptoKeyReader: options.value(
      "cryptoKeyReader",
      undefined,
      isKeyReader,
      "an object with getPublicKey and getPrivateKey",
    ),
    servesStatistics: options.boolean("servesStatistics", false),
    logger: safeLogger(
      adaptPino(options.value("logger", silentLogger, isLogger, "an object with debug, info, warn and error")),
    ),
    callbackTimeoutMs: integer("callbackTimeoutMs", 60_000, 1),
    maxSessions: integer("maxSessions", 10_000, 1),
    maxTextFrameSizeBytes: integer("maxTextFrameSizeBytes", 1_048_576, 1),
    maxBufferedBytes: integer("maxBufferedBytes", 16 * 1024 * 1024, 1),
    maxTotalBufferedBytes: options.value("maxTotalBufferedBytes", undefined, isSize, "an integer of at least 1"),
    sessionIdleTimeoutMs: integer("sessionIdleTimeoutMs", 300_000, 1),
    maxSessionAgeMs: integer("maxSessionAgeMs", 0, 0),
    pingIntervalMs: integer("pingIntervalMs", 0, 0),
  };
  // Rejects unknown options. A misspelt `authorize` would disable authorisation.
  options.finish();
  return Object.freeze({ ...resolved, operatorLog: new OperatorLog("the WebSocket gateway", resolved.logger) });
}

function isSize(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 1;
}

function isClient(value: unknown): value is Option<"client"> {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

function isAuthorize(value: unknown): value is Option<"authorize"> {
  return typeof value === "function";
}

function isKeyReader(value: unknown): value is Option<"cryptoKeyReader"> {
  return typeof (value as Option<"cryptoKeyReader"> | null)?.getPublicKey === "function";
}

function isLogger(value: unknown): value is Option<"logger"> {
  return typeof value === "object" && value !== null;
}
