// Finds the size of Node's heap. Pages load this file too, so it stays small and imports no Node module.
import { nodeProcess } from "../host/node.ts";

const MIB = 1024 * 1024;
/** By default, V8's heap limit includes up to this much for short-lived objects. */
export const YOUNG_HEAP_BYTES: number = 192 * MIB;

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

/** Returns the size of long-lived objects at which the process aborts, if it is known. */
export function oldHeapBytes(): number | undefined {
  const totalBytes = totalHeapBytes();
  if (totalBytes === Number.POSITIVE_INFINITY) return undefined;
  const limits = nodeProcess?.getBuiltinModule?.("worker_threads").resourceLimits;
  return oldGenerationBytes(totalBytes, limits?.maxOldGenerationSizeMb, limits?.maxYoungGenerationSizeMb);
}

/**
 * V8 reports only the sum of both generations: with a 256 MB heap, up to 304 MiB on Node 20 and 448 MiB on Node 24. The
 * flags say how that sum is divided.
 */
export function oldGenerationBytes(totalBytes: number, workerMib?: number, workerYoungMib = 0): number {
  const percent = heapFlag("old.space.size.percentage");
  const given = percent > 0 ? (machineBytes() * percent) / 100 : heapFlag("old.space.size") * MIB;
  // The young generation has three semi-spaces. V8 may round their size up to a power of two.
  const youngBytes = (3 * heapFlag("semi.space.size") || workerYoungMib) * MIB;
  const restBytes = totalBytes - given;
  // A NODE_OPTIONS that was set after the start, as by a .env file, has had no effect on V8's sum.
  if (given > 0 && restBytes > 0 && restBytes <= Math.max(YOUNG_HEAP_BYTES, 2 * youngBytes)) return given;
  if (workerMib && workerMib * MIB < totalBytes) return workerMib * MIB;
  // V8 scales the default size of the young generation with the heap.
  return (
    totalBytes - (youngBytes > 0 && youngBytes < totalBytes ? youngBytes : Math.min(YOUNG_HEAP_BYTES, totalBytes / 10))
  );
}

/** Returns the memory of the machine or container, or Infinity if it is unknown. */
export function machineBytes(): number {
  try {
    return Math.min(
      nodeProcess?.getBuiltinModule?.("os").totalmem() ?? Number.POSITIVE_INFINITY,
      nodeProcess?.constrainedMemory?.() || Number.POSITIVE_INFINITY,
    );
  } catch {
    // Deno throws without --allow-sys.
    return Number.POSITIVE_INFINITY;
  }
}

/** Returns the last value of a flag for a maximum, or NaN. A dot in the name stands for "-" or "_", as Node accepts both. */
function heapFlag(name: "old.space.size" | "old.space.size.percentage" | "semi.space.size"): number {
  const flags = [nodeProcess?.env["NODE_OPTIONS"], nodeProcess?.execArgv].join();
  return Number(flags.match(`.*max.${name}\\W+([\\d.]+)`)?.[1]);
}
