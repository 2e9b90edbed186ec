import type { CallPlan, Disruption } from "./scenario.ts";

/** A caller or an instance of the service. All times are monotonic. */
export interface Process {
  readonly name: string;
  /** Whether it runs the last release. Only shown in a report. */
  readonly isOld: boolean;
  stoppedAtMs?: number;
  crashedAtMs?: number;
}

/** One run of a handler. */
export interface Run {
  readonly instance: Process;
  readonly requestId: string | undefined;
  readonly startMs: number;
  readonly values: string[];
  end?: { readonly atMs: number; readonly kind: "complete" | "throw" | "unsubscribed" };
}

export interface Call {
  readonly id: number;
  readonly plan: CallPlan;
  readonly caller: Process;
  readonly startMs: number;
  readonly runs: Run[];
  /** The values that the caller has seen. */
  readonly values: string[];
  lastValueMs?: number;
  end?: {
    readonly atMs: number;
    readonly kind: "complete" | "cancelled" | "error";
    /** The code of the service's error, or else of the caller's. */
    readonly code?: string | undefined;
    readonly message?: string | undefined;
  };
}

export interface History {
  readonly calls: Call[];
  readonly disruptions: {
    readonly kind: Disruption;
    readonly target: Process | undefined;
    readonly startMs: number;
    readonly endMs: number;
  }[];
}
