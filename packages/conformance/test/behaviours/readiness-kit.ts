import type { Logger, PulsarClient } from "@pulsewire/client";
import { findingsOf } from "@pulsewire/client/internal";
import { silentLogger } from "@pulsewire/protocol/internal";

export const WAIT = { timeout: 20_000, interval: 10 } as const;
export const QUICK_BACKOFF = { initialMs: 10, maxMs: 50 } as const;

/** Returns the reasons that a probe would log. */
export async function problemsOf(client: PulsarClient): Promise<readonly string[]> {
  return (await findingsOf(client)).reasons.map(({ text }) => text);
}

/** Collects warnings and errors, each as its code and its text. */
export function collectLog(): { readonly logger: Logger; readonly lines: string[] } {
  const lines: string[] = [];
  const log: Logger["warn"] = (text, fields) => void lines.push(`${String(fields?.["code"])} ${text}`);
  return { logger: { ...silentLogger, warn: log, error: log }, lines };
}
