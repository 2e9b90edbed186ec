import { SCHEMA_COMPATIBILITY_STRATEGIES } from "../schema/schema-registry.ts";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "./broker-config.ts";
import type { OptionReader } from "./option-reader.ts";

/** Settings that 0 disables. */
const MAY_BE_ZERO: ReadonlySet<string> = new Set([
  "activeConsumerFailoverDelayMs",
  "maxUnackedMessagesPerConsumer",
  "maxUnackedMessagesPerSubscription",
  "minLedgerRolloverMs",
]);

const WORDS: Readonly<Record<string, readonly string[]>> = {
  allowAutoTopicCreationType: ["partitioned", "non-partitioned"],
  schemaCompatibilityStrategy: SCHEMA_COMPATIBILITY_STRATEGIES,
};

// The maximum delay of a Node timer.
const LONGEST_MS = 2 ** 31 - 1;

/** Merges the user's settings with the defaults and freezes the result. */
export function resolveConfig(reader: OptionReader | undefined): BrokerConfig {
  if (reader === undefined) return DEFAULT_BROKER_CONFIG;
  const config: Record<string, unknown> = {};
  for (const [name, byDefault] of Object.entries(DEFAULT_BROKER_CONFIG)) {
    config[name] = readSetting(reader, name, byDefault);
  }
  reader.finish();
  // The cast is safe because the keys and value types match the defaults.
  return Object.freeze(config) as unknown as BrokerConfig;
}

function readSetting(reader: OptionReader, name: string, byDefault: unknown): unknown {
  if (typeof byDefault === "boolean") return reader.boolean(name, byDefault);
  if (typeof byDefault === "number") {
    const min = MAY_BE_ZERO.has(name) ? 0 : 1;
    return reader.integer(name, { default: byDefault, min, ...(name.endsWith("Ms") ? { max: LONGEST_MS } : {}) });
  }
  if (typeof byDefault === "string") {
    const words = WORDS[name];
    return words === undefined ? reader.text(name, byDefault) : reader.oneOf(name, words, byDefault);
  }
  return reader.value(name, byDefault, isPolicies, "a policies object");
}

function isPolicies(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
