// Finds the size of Node's heap. Pages load this file too, so it stays small and imports no Node module.
import { nodeProcess } from "../host/node.ts";

const MIB = 1024 * 1024;

/** Returns the size of both generations of the heap, or Infinity if it is unknown. */
export function totalHeapBytes(): number {
  return nodeProcess?.getBuiltinModule?.("v8")?.getHeapStatistics?.().heap_size_limit ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the size that the heap was set to, if that may be under 256 MB, and otherwise the total. The total includes up
 * to 192 MiB for short-lived objects, so it does not show whether a heap is that small.
 */
export function heapBytes(): number {
  const mib =
    totalHeapBytes() < 448 * MIB &&
    (heapFlag("old.space.size") ||
      nodeProcess?.getBuiltinModule?.("worker_threads").resourceLimits?.maxOldGenerationSizeMb);
  return Number(mib) * MIB || totalHeapBytes();
}

/** Returns the last value of a flag for a maximum, or NaN. A dot in the name stands for "-" or "_", as Node accepts both. */
export function heapFlag(name: "old.space.size" | "old.space.size.percentage" | "semi.space.size"): number {
  const flags = [nodeProcess?.env["NODE_OPTIONS"], nodeProcess?.execArgv].join();
  return Number(flags.match(`.*max.${name}\\W+([\\d.]+)`)?.[1]);
}
