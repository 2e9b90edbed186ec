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
  const failed = calls.filter(({ error }) => error !== undefined);
  const slowest = calls.reduce((a, b) => (b.latencyMs > a.latencyMs ? b : a));
  return [
    `calls: ${failed.length} of ${calls.length} failed, slowest ${slowest.latencyMs.toFixed(0)} ms (${slowest.kind}, ${slowest.phase})`,
    ...tables.map(
      ({ table, accepted, lost, stale, repeats, failures }) =>
        `${table}: ${accepted} accepted, ${lost.length} lost, ${stale.length} stale keys, ${repeats} repeats, ${failures.length} handler errors`,
    ),
    `exits: ${exits.map(({ instance, afterMs }) => `${instance} ${afterMs} ms`).join(", ")}`,
  ].join("\n");
}
