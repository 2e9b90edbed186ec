import { InvalidConfigurationError, type Logger, type OptionProblem } from "@pulsewire/client";
import type { GatewayOptions } from "./gateway-options.ts";

export type ResolvedGatewayOptions = {
  readonly [K in keyof GatewayOptions]-?: K extends "authorize" | "cryptoKeyReader"
    ? GatewayOptions[K]
    : Exclude<GatewayOptions[K], undefined>;
};

/** Numeric options as [default, minimum]. */
const NUMBERS = {
  maxSessions: [10_000, 1],
  maxTextFrameSizeBytes: [1_048_576, 1],
  maxBufferedBytes: [16 * 1024 * 1024, 1],
  sessionIdleTimeoutMs: [300_000, 1],
  pingIntervalMs: [0, 0],
} as const;

/** The maximum timer delay. It also exceeds the maximum string length. */
const MAX_INT32 = 2 ** 31 - 1;

const silent: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** Applies defaults. @throws InvalidConfigurationError listing every invalid option */
export function resolveGatewayOptions(options: GatewayOptions): ResolvedGatewayOptions {
  const { client, authorize, cryptoKeyReader, servesStatistics = false, logger = silent } = options;
  const problems: OptionProblem[] = [];
  const check = (isValid: boolean, option: keyof GatewayOptions, expected: string): void => {
    if (!isValid) problems.push({ option, given: formatValue(options[option]), expected });
  };
  const number = (name: keyof typeof NUMBERS): number => {
    const [defaultValue, min] = NUMBERS[name];
    const value = options[name] ?? defaultValue;
    check(
      Number.isInteger(value) && value >= min && value <= MAX_INT32,
      name,
      `an integer from ${min} to ${MAX_INT32}`,
    );
    return value;
  };
  const isClient = typeof client === "function" || (typeof client === "object" && client !== null);
  check(isClient, "client", "a PulsarClient or a function that returns one");
  check(authorize === undefined || typeof authorize === "function", "authorize", "a function");
  check(
    cryptoKeyReader === undefined || typeof cryptoKeyReader?.getPublicKey === "function",
    "cryptoKeyReader",
    "an object with getPublicKey and getPrivateKey",
  );
  check(typeof servesStatistics === "boolean", "servesStatistics", "true or false");
  check(typeof logger === "object" && logger !== null, "logger", "an object with debug, info, warn and error");
  const resolved = {
    client,
    authorize,
    cryptoKeyReader,
    servesStatistics,
    logger,
    maxSessions: number("maxSessions"),
    maxTextFrameSizeBytes: number("maxTextFrameSizeBytes"),
    maxBufferedBytes: number("maxBufferedBytes"),
    sessionIdleTimeoutMs: number("sessionIdleTimeoutMs"),
    pingIntervalMs: number("pingIntervalMs"),
  };
  for (const option of Object.keys(options)) {
    // A misspelt `authorize` would disable authorisation.
    // InvalidConfigurationError renders this exact `expected` value as `unknown option "name"`.
    if (!Object.hasOwn(resolved, option))
      problems.push({ option, given: "a value", expected: "omitted (unknown option)" });
  }
  if (problems.length > 0) throw new InvalidConfigurationError("gateway options", problems);
  return Object.freeze(resolved);
}

function formatValue(value: unknown): string {
  return typeof value === "object" && value !== null ? "an object" : String(JSON.stringify(value));
}
