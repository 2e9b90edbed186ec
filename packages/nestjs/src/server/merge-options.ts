import { isRecord } from "@pulsewire/protocol/internal";
import type { PulsarConsumerOptions } from "./handler-options.ts";

/** Nested options that are merged key by key. */
const NESTED = ["retry", "deadLetter", "consumer"] as const;

/** Merges handler options over the server's, so that setting `retry.maxAttempts` keeps the server's delays. */
export function mergeOptions(
  defaults: PulsarConsumerOptions,
  own: Readonly<Record<string, unknown>>,
): PulsarConsumerOptions {
  const nested = NESTED.filter((name) => isRecord(defaults[name]) && isRecord(own[name]));
  const merged = nested.map((name) => [name, { ...defaults[name], ...given(own[name]) }]);
  return { ...defaults, ...own, ...Object.fromEntries(merged) };
}

/** Treats undefined as omitted. */
function given(options: unknown): object {
  return Object.fromEntries(Object.entries(options ?? {}).filter(([, value]) => value !== undefined));
}
