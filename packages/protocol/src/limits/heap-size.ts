// Finds the size of Node's heap. Pages load this file too, so it stays small and imports no Node module.
const MIB = 1024 * 1024;

interface NodeProcess {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly execArgv: readonly string[];
  getBuiltinModule?(name: "v8"): { getHeapStatistics?(): { readonly heap_size_limit: number } } | undefined;
  getBuiltinModule?(name: "worker_threads"): { readonly resourceLimits?: { readonly maxOldGenerationSizeMb?: number } };
}

const { process } = globalThis as { readonly process?: NodeProcess };

/** Returns the size of both generations of the heap, or Infinity if it is unknown. */
export function totalHeapBytes(): number {
  return process?.getBuiltinModule?.("v8")?.getHeapStatistics?.().heap_size_limit ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the size that the heap was set to, if that may be under 256 MB, and otherwise the total. The total includes up
 * to 192 MiB for short-lived objects, so it does not show whether a heap is that small.
 */
export function heapBytes(): number {
  const mib =
    totalHeapBytes() < 448 * MIB &&
    (heapFlag("old.space.size") ||
      process?.getBuiltinModule?.("worker_threads").resourceLimits?.maxOldGenerationSizeMb);
  return Number(mib) * MIB || totalHeapBytes();
}

/** Returns the last value of a flag for a maximum, or NaN. A dot in the name stands for "-" or "_", as Node accepts both. */
export function heapFlag(name: "old.space.size" | "old.space.size.percentage" | "semi.space.size"): number {
  const flags = [process?.env["NODE_OPTIONS"], process?.execArgv].join();
  return Number(flags.match(`.*max.${name}\\W+([\\d.]+)`)?.[1]);
}
