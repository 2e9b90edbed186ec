import type { Row, Table, Update } from "../services/contract.ts";
import type { Load } from "./load.ts";

export interface Audit {
  readonly table: Table;
  readonly accepted: number;
  /** Accepted events that were never written. */
  readonly lost: readonly string[];
  /** Keys whose last write is not their newest, each with its writes. */
  readonly stale: readonly string[];
  /** Handler calls beyond an event's first. */
  readonly repeats: number;
  /** Errors from the handlers' own requests and emits. */
  readonly failures: readonly string[];
}

/** Compares each table with the events that the callers saw accepted. */
export function auditTables({ orders, jobs }: Load["accepted"], rows: readonly Row[]): Audit[] {
  return [audit("orders", orders, rows), audit("invoices", orders, rows), audit("jobs", jobs, rows)];
}

function audit(table: Table, accepted: readonly Update[], rows: readonly Row[]): Audit {
  const rowsOf = (step: Row["step"]): Row[] => rows.filter((row) => row.table === table && row.step === step);
  const writesByKey = new Map<string, Row[]>();
  for (const row of rowsOf("written")) writesByKey.set(row.key, [...(writesByKey.get(row.key) ?? []), row]);
  const written = new Set(rowsOf("written").map(idOf));
  const started = rowsOf("started").map(idOf);
  return {
    table,
    accepted: accepted.length,
    lost: accepted.map(idOf).filter((id) => !written.has(id)),
    stale: [...writesByKey]
      .filter(([, writes]) => writes.at(-1)?.version !== Math.max(...writes.map(({ version }) => version)))
      .map(([key, writes]) => `${key}: ${writes.map((row) => `v${row.version} by ${row.instance}`).join(", ")}`),
    repeats: started.length - new Set(started).size,
    failures: rowsOf("failed").map((row) => `${idOf(row)} in ${row.instance}: ${row.error}`),
  };
}

function idOf({ key, version }: Update): string {
  return `${key} v${version}`;
}
