// The types and timings that the services share with the code that runs them.

export const CALL_TIMEOUT_MS = 3000;
export const LAME_DUCK_MS = 5000;
/** Outlasts each of the two above. With its final request, a job still fits the default `drainTimeoutMs` of 10 s. */
export const JOB_MS = 7000;

/** A process's only argument, as JSON. */
export interface Settings {
  readonly name: string;
  readonly port: number;
  readonly serviceUrl: string;
  readonly databaseFile: string;
}

export interface Update {
  readonly key: string;
  readonly version: number;
}

/** Hybrids write `orders` and `jobs`, and workers write `invoices`. Each is fed by the topic of the same name. */
export type Table = "orders" | "invoices" | "jobs";

/** A line of the database file. */
export interface Row extends Update {
  readonly table: Table;
  readonly step: "started" | "written" | "failed";
  readonly instance: string;
  readonly error?: string | undefined;
}
