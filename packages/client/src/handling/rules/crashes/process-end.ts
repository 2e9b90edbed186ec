import { monotonicNow } from "@pulsewire/protocol/internal";
import type { Workload } from "../../workload.ts";
import { PAUSE_MS } from "./takeovers.ts";

/** A close within this time of an uncaught exception counts as a crash. The application may report the error first. */
const CLOSES_WITHIN_MS = 5000;

/** The watched workloads, each with the time of the last uncaught exception during one of its calls. */
const workloads: Map<Workload, number> = new Map();

/**
 * Starts or stops watching for an exit or uncaught exception during the workload's calls. Neither listener changes
 * whether the process ends.
 */
export function watchProcessEnd(workload: Workload, isOn: boolean): void {
  if (isOn) workloads.set(workload, Number.NEGATIVE_INFINITY);
  else workloads.delete(workload);
  process.off("exit", delayExit).off("uncaughtExceptionMonitor", noteException);
  if (workloads.size > 0) process.on("exit", delayExit).on("uncaughtExceptionMonitor", noteException);
}

/** Whether a close is the application's response to an uncaught exception during a call. */
export function followsException(workload: Workload): boolean {
  return monotonicNow() - (workloads.get(workload) ?? Number.NEGATIVE_INFINITY) < CLOSES_WITHIN_MS;
}

function noteException(): void {
  for (const workload of workloads.keys()) if (workload.calls.length > 0) workloads.set(workload, monotonicNow());
}

/**
 * Delays an exit during a call. Otherwise the redelivery could reach a busy instance too soon to be told from a new
 * message.
 */
function delayExit(): void {
  if (![...workloads.keys()].some(({ calls }) => calls.length > 0)) return;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * PAUSE_MS);
}
