// The types and timings that the services share with the code that runs them.

/** The `callTimeoutMs` of a rolling deploy. */
export const CALL_TIMEOUT_MS = 3000;
export const LAME_DUCK_MS = 5000;
/** Outlasts each of the two above. With its final request, a job still fits the default `drainTimeoutMs` of 10 s. */
export const JOB_MS = 7000;

/** The partitions of the topics under load, on two brokers. */
export const PARTITIONS = 4;
export const MAX_CRASHES = 2;
/** Takes long enough for the caller to send heartbeats, which begin after a second. */
export const PROGRESS_STEPS = 15;

/** The `DEPLOY_SETTINGS` of every process, as JSON. An instance also has `INSTANCE_NAME`, `PORT` and `PULSAR_TOKEN`. */
export interface Settings {
  readonly serviceUrl: string;
  /** Selects the services in `regions`, which can fail over to this cluster. */
  readonly standbyUrl?: string | undefined;
  readonly databaseFile: string;
  /** How long the balancer waits for a response, and a job for its reply. */
  readonly callTimeoutMs: number;
  /** Adds the payments, and makes a hybrid check its role. The rolling deploy runs without it. */
  readonly isLockedDown?: boolean | undefined;
  /** The Avro definition of an `Update`, as JSON. Without one, the services register no schema. */
  readonly definition?: string | undefined;
}

export interface Update {
  readonly key: string;
  readonly version: number;
}

/** Workers write `invoices` and `receipts`, and hybrids the others. Each is fed by the topic of the same name. */
export type Table = "orders" | "invoices" | "jobs" | "payments" | "receipts" | "payments.progress" | RegionTable;
type RegionTable = "bills" | "prices" | "tasks";

/** A payment's key, which chooses how the handlers fail. */
export type PaymentKey = "valid" | "aborted-once" | "fails-once" | "always-fails" | "crashes";

/** A line of the database file. */
export interface Row extends Update {
  readonly table: Table;
  readonly step: "started" | "written" | "failed";
  readonly instance: string;
  readonly time: number;
  readonly error?: string | undefined;
}
