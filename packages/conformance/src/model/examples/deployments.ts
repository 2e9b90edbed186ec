import type { Allowance } from "../allowances.ts";
import {
  crash,
  cut,
  deployment,
  join,
  longWait,
  publish,
  slowUpdate,
  takeKeyGroup,
  unload,
  wait,
} from "../deployment/builders.ts";
import { EXAMPLES } from "../deployment/examples.ts";
import type { Deployment, Step } from "../deployment/program.ts";

const sleep = (ms: 3 | 20 | 100 | 400): Step => ({ op: "sleep", ms });
const refuse: Step = { op: "refuseCopies", count: 1 };
const restart: Step = { ...crash, how: "worker" };
const batches = { batching: "MixedKeys" } as const;
const failsOnce = publish(1, () => ({ failures: 1 }));
const longUpdate = publish(1, () => ({ workMs: 40_000 }));
/** In a batch, the first update succeeds and the second one fails. */
const halfFails = (failures: number | "all"): Step => publish(2, (n) => ({ failures: n === 0 ? 0 : failures }));
const example = (name: string): Deployment | undefined => EXAMPLES[name]?.program as Deployment | undefined;

/** For each allowance, a deployment that fails without it. */
export const DEPLOYMENTS_THAT_NEED: { readonly [Name in Allowance]?: Deployment | undefined } = {
  lostByInstance: deployment({}, [{ op: "cut", at: "ACK", index: 0 }, publish(1), sleep(20), crash]),
  partitionTaken: deployment(
    { type: "Failover", retryMode: "inline" },
    [wait, publish(2, (n) => ({ workMs: 7000 * n })), { ...join, instance: { ...join.instance, name: "a" } }],
    batches,
  ),
  ackTimeoutExpired: deployment({ retryMode: "nack", hasAckTimeout: true }, [slowUpdate]),
  deadLetterRefused: deployment({ maxAttempts: 1 }, [refuse, publish(1, () => ({ failures: "all" }))]),
  refusedCopyMovesEntry: deployment({ retryDelayMs: 1500 }, [refuse, halfFails(1), sleep(100), restart], batches),
  splitBatchStays: example(
    "a batch that two crashed instances acknowledged in parts leaves the backlog after an unload",
  ),
  closeTimesOut: deployment(
    {},
    [
      publish(2, (n) => ({ workMs: 70_000 * n })),
      wait,
      restart,
      { op: "leave", how: "crash", index: 0, instance: join.instance },
    ],
    batches,
  ),
  closeWhilePaused: deployment(
    { concurrency: 1 },
    [publish(2, () => ({ workMs: 200 })), sleep(100), { op: "pause", index: 0 }, restart],
    batches,
  ),
  closeLeavesLateRetry: deployment(
    { retryMode: "inline", retryDelayMs: 70_000 },
    [halfFails(1), wait, restart],
    batches,
  ),
  closeLeavesLastAttempt: deployment(
    { retryMode: "inline", retryDelayMs: 600 },
    [halfFails(2), wait, restart],
    batches,
  ),
  closeLeavesDeadLetter: deployment(
    { retryMode: "inline", maxAttempts: 1, retryDelayMs: 1500 },
    [refuse, halfFails("all"), sleep(400), restart],
    batches,
  ),
  closeLeavesSuspect: example("a close gives up a batch that waits for a suspect"),
  closeWithOpenBreaker: deployment(
    { failureThreshold: 1, retryMode: "inline" },
    [halfFails(1), sleep(100), restart],
    batches,
  ),
  closeLeavesUnconfirmedFailure: deployment(
    { failureThreshold: 5, maxAttempts: 1, maxMessagesPerSecond: 2.5 },
    [publish(2, (n) => ({ failures: 1 - n })), sleep(100), restart],
    batches,
  ),
  unloadCrossesClose: deployment({ ackGroupMs: 100 }, [
    publish(1),
    sleep(20),
    { ...crash, op: "leave", how: "worker" },
    unload,
  ]),
  countEndsWithInstance: deployment({ retryMode: "inline", retryDelayMs: 70_000 }, [failsOnce, wait, restart]),
  retryLostWithInstance: deployment({ retryDelayMs: 600 }, [failsOnce, sleep(100), crash]),
  acknowledgementLostAfterCopy: deployment({ retryDelayMs: 1500 }, [{ op: "cut", at: "ACK", index: 0 }, failsOnce]),
  secondSeriesAfterMove: deployment(
    { retryDelayMs: 70_000 },
    [publish(2, (n) => (n === 0 ? { failures: 2 } : { workMs: 7000 })), wait, crash],
    batches,
  ),
  breakerRefundsAttempts: deployment({ retryMode: "inline", failureThreshold: 1 }, [failsOnce]),
  outageReplacesDelay: deployment({ retryMode: "inline", failureThreshold: 1, retryDelayMs: 70_000 }, [failsOnce]),
  inlineRetryKeepsSlot: deployment({ retryMode: "inline", concurrency: 1, retryDelayMs: 70_000 }, [
    publish(2, (n) => ({ failures: 1 - n })),
  ]),
  keySharedRunsKeyAlone: deployment({ type: "Key_Shared" }, [publish(2, (n) => ({ workMs: n === 0 ? 7000 : 0 }))]),
  keyMovedBetweenChunks: example("a key waits for a minute after it has moved between two chunks"),
  keyGroupMoves: {
    ...deployment(
      { ordering: "key", type: "Key_Shared", retryMode: "inline", retryDelayMs: 70_000 },
      [failsOnce, wait, takeKeyGroup, publish(1, () => ({ key: "b" })), longWait],
      { batching: "KeyBased" },
    ),
    keyGroups: 1,
  },
  lastAttemptWaitsForCalls: deployment({ failureThreshold: 5, maxAttempts: 1 }, [
    publish(2, (n) => (n === 0 ? { failures: "all" } : { workMs: 40_000 })),
    wait,
    wait,
  ]),
  suspectRunsAlone: deployment({ maxCrashes: 2 }, [longUpdate, longWait, crash, longWait, publish(1)]),
  probeHasNoAckTimeout: deployment({ retryMode: "nack", failureThreshold: 1, hasAckTimeout: true }, [
    failsOnce,
    sleep(20),
    publish(1, () => ({ workMs: 7000 })),
  ]),
  refusalReplacesAckTimeout: example("the delay of a refused copy replaces the ack timeout of its batch"),
  forcedCloseCountsAsCrash: deployment({ maxCrashes: 2 }, [
    longUpdate,
    longWait,
    crash,
    longWait,
    { ...crash, how: "force" },
    longWait,
    { ...crash, how: "force" },
  ]),
  offlineCloseCountsAsCrash: deployment({ maxCrashes: 2 }, [
    longUpdate,
    longWait,
    crash,
    longWait,
    { op: "outage", ms: 40_000, index: 0 },
    restart,
    longWait,
    { op: "outage", ms: 40_000, index: 0 },
    restart,
  ]),
  timedOutHandlerOverlaps: {
    ...deployment({ ordering: "key", type: "Key_Shared", retryMode: "inline", hasTimeout: true }, [slowUpdate]),
    instances: [{ ...join.instance, cleanupMs: 1500 }],
  },
  earlierCallReplacesAckTimeout: deployment(
    { retryMode: "nack", hasAckTimeout: true, maxAttempts: 4, retryDelayMs: 600 },
    [publish(1, () => ({ workMs: 2500, failures: 2 }))],
  ),
  standbyOpensOnStall: {
    ...deployment({ type: "Failover", failureThreshold: 5 }, [
      { ...join, instance: { ...join.instance, name: "a" } },
      wait,
      publish(2, (n) => (n === 0 ? { failures: 3 } : { workMs: 7000 })),
    ]),
    partitions: 1,
  },
  timedOutHandlerCountsInCrash: deployment(
    { maxCrashes: 2, hasTimeout: true, retryMode: "inline", retryDelayMs: 70_000 },
    [slowUpdate, wait, crash, longWait, join, cut, wait, crash, longWait, restart],
  ),
  writeBeforeLossIsNoticed: {
    ...deployment({ ordering: "key", type: "Key_Shared", retryMode: "inline" }, [
      publish(2),
      join,
      ...([100, 20, 3, 3, 3, 3, 3, 3] as const).map(sleep),
      cut,
    ]),
    instances: [{ ...join.instance, isSlow: true }],
  },
};
