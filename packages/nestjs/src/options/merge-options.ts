import { isRecord } from "@pulsewire/protocol/internal";
import type { PulsarConsumerOptions } from "./handler-options.ts";

/** Nested options that are merged key by key. */
const NESTED = ["retry", "deadLetter", "circuitBreaker", "consumer"] as const;

/** Merges handler options over the server's, so that setting `retry.maxAttempts` keeps the server's delays. */
export function mergeOptions(
  defaults: PulsarConsumerOptions,
  own: Readonly<Record<string, unknown>>,
): PulsarConsumerOptions {
  const merged: Record<string, unknown> = { ...defaults, ...own };
  for (const name of NESTED) {
    const inherited = isRecord(defaults[name]) ? defaults[name] : {};
    if (isRecord(merged[name])) merged[name] = without(null, { ...inherited, ...without(undefined, merged[name]) });
  }
  // Null, as in a configuration file, selects the built-in default.
  return without(null, merged);
}

function without(omitted: null | undefined, options: object): object {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== omitted));
}
