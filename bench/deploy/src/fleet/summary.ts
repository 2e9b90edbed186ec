import type { Audit } from "./audit.ts";
import type { Outcome } from "./deploy.ts";
import type { Call } from "./load.ts";

/** Returns a line for each distinct failure, with its count. */
export function failuresOf(calls: readonly Call[]): string[] {
  const counts = new Map<string, number>();
  for (const { kind, phase, error } of calls) {
    const failure = `${kind} (${phase}) ${error}`;
    if (error !== undefined) counts.set(failure, (counts.get(failure) ?? 0) + 1);
  }
  return [...counts].map(([failure, count]) => `${count} × ${failure}`);
}

export function summarize({ calls, exits, tables }: Outcome): string {
  return [
    `calls: ${summarizeCalls(calls)}`,
    ...tables.map(summarizeTable),
    `exits: ${exits.map(({ instance, afterMs }) => `${instance} ${afterMs} ms`).join(", ")}`,
  ].join("\n");
}

export function summarizeCalls(calls: readonly Call[]): string {
  if (calls.length === 0) return "none";
  const failed = calls.filter(({ error }) => error !== undefined);
  const slowest = calls.reduce((a, b) => (b.latencyMs > a.latencyMs ? b : a));
  return `${failed.length} of ${calls.length} failed, slowest ${slowest.latencyMs.toFixed(0)} ms (${slowest.kind}, ${slowest.phase})`;
}

export function summarizeTable({ table, accepted, lost, stale, repeats, failures }: Audit): string {
  return `${table}: ${accepted} accepted, ${lost.length} lost, ${stale.length} stale keys, ${repeats} repeats, ${failures.length} handler errors`;
}
