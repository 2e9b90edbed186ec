import { appendFileSync } from "node:fs";
import type { Row, Table, Update } from "./contract.ts";
import { instanceName, settings } from "./settings.ts";

/** Runs `work`, then writes the update. Nothing compares versions, so the last write wins. */
export async function store(table: Table, update: Update, work: () => Promise<unknown>): Promise<void> {
  append(table, update, "started");
  try {
    await work();
  } catch (error) {
    append(table, update, "failed", String(error));
    throw error;
  }
  append(table, update, "written");
}

export function append(table: Table, update: Update, step: Row["step"], error?: string): void {
  const row: Row = { ...update, table, step, instance: instanceName, time: Date.now(), error };
  // Appends to one file have a single order across processes, and survive SIGKILL.
  appendFileSync(settings.databaseFile, `${JSON.stringify(row)}\n`);
}

/** A key's first update is the slowest, so a later one overtakes it unless they run in order. */
export function durationMsOf({ version }: Update): number {
  return version === 1 ? 150 : 5;
}
