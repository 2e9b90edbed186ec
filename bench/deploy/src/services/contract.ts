// The types and timings that the services share with the code that runs them.

/** The `callTimeoutMs` of a rolling deploy. */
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
  /** How long the balancer waits for a response, and a job for its reply. */
  readonly callTimeoutMs: number;
  readonly token?: string | undefined;
  /** The Avro definition of an `Update`, as JSON. Without one, the services register no schema. */
  readonly definition?: string | undefined;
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
