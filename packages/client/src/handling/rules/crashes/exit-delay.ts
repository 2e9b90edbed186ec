import type { Workload } from "../../workload.ts";
import { PAUSE_MS } from "./takeovers.ts";

const workloads: Set<Workload> = new Set();

/**
 * Delays an exit during a call by a moment. After an uncaught exception, the redelivery would otherwise arrive too soon
 * for a busy instance to tell it from a new message.
 */
export function setExitDelay(workload: Workload, isOn: boolean): void {
  if (isOn) workloads.add(workload);
  else workloads.delete(workload);
  process.off("exit", delay);
  if (workloads.size > 0) process.on("exit", delay);
}

function delay(): void {
  if (![...workloads].some(({ calls }) => calls.length > 0)) return;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * PAUSE_MS);
}
