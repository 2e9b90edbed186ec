export const SIDES = ["pulsewire", "bullmq"] as const;
export type SideName = (typeof SIDES)[number];

export interface Job {
  readonly id: number;
  /** How long the handler sleeps. A job without it is quick: the handler only counts it. */
  readonly sleepMs?: number;
  /** How long a quick job waits before it is counted. */
  readonly waitMs?: number;
  /** The handler throws until this time, as if a dependency were down. */
  readonly failsUntil?: number;
  readonly killsProcess?: boolean;
  readonly tenant?: string;
  /** Set to have the job's wait for its handler reported. */
  readonly sentAt?: number;
}

export interface Protections {
  readonly circuitBreaker?: boolean;
  readonly maxCrashes?: number;
  readonly shareWork?: boolean;
}

export interface Settings extends Protections {
  readonly concurrency: number;
}

export interface Target {
  readonly side: SideName;
  readonly url: string;
  readonly queue: string;
  /** Whether each job names its tenant. Only Pulsewire makes use of that. */
  readonly hasTenants: boolean;
}

export interface Closable {
  close(): Promise<void>;
}

export interface JobQueue extends Closable {
  send(jobs: readonly Job[]): Promise<unknown>;
  /** Returns the ids of the jobs that the server has stored as dead letters. */
  deadLetters(): Promise<readonly number[]>;
}

/** A benchmarked library. */
export interface Side {
  openQueue(target: Target, batchingEnabled: boolean): Promise<JobQueue>;
  startWorker(target: Target, settings: Settings, handler: (job: Job) => Promise<void>): Promise<Closable>;
}

/** Imports one library, so that an instance never holds the other. */
export async function loadSide(name: SideName): Promise<Side> {
  return name === "bullmq" ? (await import("./bullmq.ts")).bullmq : (await import("./pulsewire.ts")).pulsewire;
}
