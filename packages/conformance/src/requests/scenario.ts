import { seededRandom } from "../fault-proxy/random-faults.ts";

export const REQUEST_TIMEOUT_MS = 30_000;
export const DRAIN_TIMEOUT_MS = 3000;
/** Leaves room for every long stream, even if each disruption starts another run of it. */
export const STREAM_CONCURRENCY = 32;
const MAX_LONG_STREAMS = 6;
const MAX_DISRUPTIONS = 4;

/** Tells the handler what to do, and the caller how to read it. */
export interface CallPlan {
  /** `charge` returns a promise, and `watch` an Observable. */
  readonly handler: "charge" | "watch";
  readonly method: "requestFrom" | "streamFrom";
  /** The pause before each value. */
  readonly pausesMs: readonly number[];
  /** The number of values that all runs have in common. Later values name their run. */
  readonly repeatable: number;
  /** Whether each further run has one value less. */
  readonly shrinks: boolean;
  readonly ending: "complete" | "throw" | "never";
  readonly cancelAfterMs: number | undefined;
}

const MAINTENANCE = [
  "deploy",
  "unload requests",
  "unload replies",
  "unload control",
  "cut instance",
  "cut caller",
  "restart broker",
] as const;
const FAILURES = ["kill broker", "crash instance", "crash caller", "isolate instance", "isolate caller"] as const;
export type Disruption = (typeof MAINTENANCE | typeof FAILURES)[number];

export interface Scenario {
  readonly seed: number;
  readonly atMostOnce: "handler" | "server" | undefined;
  readonly isStored: boolean;
  readonly partitions: number;
  readonly replyPartitions: number;
  /** Whether the shared reply topic has a durable subscription, as after `pulsewire apply`. */
  readonly hasDurableReplies: boolean;
  readonly batchIndexAckEnabled: boolean;
  readonly concurrency: number;
  readonly instances: number;
  readonly callers: number;
  readonly steps: readonly { readonly pauseMs: number; readonly action: Disruption | readonly CallPlan[] }[];
}

export type Choose = <const T>(choices: readonly T[]) => T;

export function chooser(seed: number): Choose {
  const random = seededRandom(seed);
  return <T>(choices: readonly T[]) => choices[Math.floor(random() * choices.length)] as T;
}

const times = <T>(length: number, create: () => T): T[] => Array.from({ length }, create);

/** The load always fits into the timeout, so a queue never explains a missing reply. */
export function scenarioOf(seed: number): Scenario {
  const choose = chooser(seed);
  const charge = (pausesMs: readonly number[]): CallPlan => ({
    handler: "charge",
    method: choose(["requestFrom", "requestFrom", "streamFrom"]),
    pausesMs: [choose(pausesMs)],
    repeatable: 0,
    shrinks: false,
    ending: choose(["complete", "complete", "complete", "throw"]),
    cancelAfterMs: choose([true, false, false, false, false]) ? choose([0, 5, 300, 2500]) : undefined,
  });
  const watch = (pausesMs: readonly number[], values: number = choose([1, 3, 6])): CallPlan => ({
    ...charge([0]),
    handler: "watch",
    method: choose(["requestFrom", "streamFrom", "streamFrom"]),
    pausesMs: times(values, () => choose(pausesMs)),
    repeatable: choose([0, 2, values, values]),
    shrinks: values > 1 && choose([true, false, false, false]),
  });
  const longStreams = times(
    MAX_LONG_STREAMS,
    (): CallPlan =>
      choose([
        watch([300, 900], 10),
        watch([0, 7000], 2),
        watch([12_000], 4),
        { ...watch([0, 1500], choose([0, 0, 1])), ending: "never" },
      ]),
  );
  const calls = (): CallPlan[] =>
    choose([
      () => times(3, () => charge([0, 100, 1000])),
      () => [charge([DRAIN_TIMEOUT_MS + 1000])],
      () => times(4, () => watch([0, 50, 300])),
      () => longStreams.splice(0, 3),
      () => longStreams.splice(0, 3),
      // A caller batches its requests once 32 are pending.
      () => times(50, () => charge([0, 20, 100])),
      () => times(40, () => watch([0, 50], 3)),
    ])();
  const disruptions = choose<readonly Disruption[]>([
    ["deploy"],
    MAINTENANCE,
    MAINTENANCE,
    [...MAINTENANCE, ...FAILURES],
    FAILURES,
  ]);
  const step = (action: Disruption | CallPlan[]) => ({ pauseMs: choose([0, 1, 3, 10, 40, 200, 600, 1500]), action });
  const disruption = () => step(choose(disruptions));
  // Finds streams that have outlived their request's deadline.
  const lateDisruption = () => ({ ...disruption(), pauseMs: REQUEST_TIMEOUT_MS });
  const round = () => [step(calls()), choose([...times(9, () => disruption), lateDisruption])(), step(calls())];
  return {
    seed,
    atMostOnce: choose([undefined, undefined, "handler", "server"]),
    isStored: choose([true, true, true, false]),
    partitions: choose([0, 0, 3]),
    replyPartitions: choose([0, 2]),
    batchIndexAckEnabled: choose([false, true]),
    concurrency: choose([4, 16]),
    instances: choose([1, 2, 3]),
    callers: choose([1, 2, 3]),
    steps: [step(calls()), ...times(choose([0, 1, 2, 2, 3, MAX_DISRUPTIONS]), round).flat()],
    hasDurableReplies: choose([false, true]),
  };
}

export const stopsBroker = ({ steps }: Scenario): boolean =>
  steps.some(({ action }) => action === "restart broker" || action === "kill broker");
