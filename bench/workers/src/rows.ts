import { burst, crash, outage, scaleUp } from "./comparisons.ts";
import { asRatio, drainBacklog, steadyCpu } from "./costs.ts";
import type { Server } from "./servers.ts";
import type { Protections, SideName } from "./side.ts";
import { throughput } from "./throughput.ts";

export interface Row {
  readonly name: string;
  readonly title: string;
  readonly protections: Protections;
  /** Default: both sides. */
  readonly only?: SideName;
  /** Runs the sides at the same time, to shorten a row that mostly waits. */
  readonly concurrent?: boolean;
  measure(server: Server, protections: Protections, rounds: number): Promise<string>;
}

export const ROWS: readonly Row[] = [
  {
    name: "outage",
    title: "dead letters among 420 healthy messages, when a dependency is down for 40 s",
    protections: { circuitBreaker: true },
    concurrent: true,
    measure: outage,
  },
  {
    name: "crash",
    title: "healthy messages handled, of 199, when one other kills the process",
    protections: { maxCrashes: 3 },
    measure: crash,
  },
  {
    name: "burst",
    title: "40 slow jobs sent together to four instances; ideal 5 s",
    protections: { shareWork: true },
    measure: burst,
  },
  {
    name: "scale-up",
    title: "80 slow jobs with a scale-up from one instance to four; ideal 5.75 s",
    protections: {},
    measure: scaleUp,
  },
  { name: "empty", title: "k jobs/s with an empty handler", protections: {}, measure: throughput(0) },
  {
    name: "5ms",
    title: "k jobs/s with a 5 ms handler; ideal 20",
    protections: {},
    measure: throughput(5),
  },
  {
    name: "backlog",
    title: "time to drain a backlog after a clean start, with `maxCrashes` to without",
    protections: { maxCrashes: 3 },
    only: "pulsewire",
    measure: asRatio(drainBacklog, "s"),
  },
  {
    name: "cpu",
    title: "CPU time per message in steady work, with `maxCrashes` to without",
    protections: { maxCrashes: 3 },
    only: "pulsewire",
    measure: asRatio(steadyCpu, "µs"),
  },
];
