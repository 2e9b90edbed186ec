import { monotonicNow } from "@pulsewire/protocol/internal";
import type { Workload } from "../../workload.ts";
import { PAUSE_MS } from "./takeovers.ts";

/** An application may report an uncaught exception before it closes its workers. */
const CLOSES_WITHIN_MS = 5000;

/** The watched workloads, each with the time of the last uncaught exception during one of its calls. */
const workloads: Map<Workload, number> = new Map();

/** Watches how the process ends while the workload has running calls. Neither listener changes whether it ends. */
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

/** Without this, a redelivery could arrive too soon for a busy instance to tell it from a new message. */
function delayExit(): void {
  if (![...workloads.keys()].some(({ calls }) => calls.length > 0)) return;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * PAUSE_MS);
}
