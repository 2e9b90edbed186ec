// Finds the size of Node's heap. Pages load this file too, so it stays small and imports no Node module.
const MIB = 1024 * 1024;

interface NodeProcess {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly execArgv: readonly string[];
  getBuiltinModule?(name: "v8"): { getHeapStatistics?(): { readonly heap_size_limit: number } } | undefined;
  getBuiltinModule?(name: "worker_threads"): { readonly resourceLimits?: { readonly maxOldGenerationSizeMb?: number } };
}

type Host = { readonly process?: NodeProcess };

/** Returns the size of both generations of the heap, or Infinity if it is unknown. */
export function totalHeapBytes(): number {
  const { process } = globalThis as Host;
  return process?.getBuiltinModule?.("v8")?.getHeapStatistics?.().heap_size_limit ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the size that the heap was set to, if that may be under 256 MB, and otherwise the total. The total includes up
 * to 192 MiB for short-lived objects, so it does not show whether a heap is that small.
 */
export function heapBytes(): number {
  const totalBytes = totalHeapBytes();
  if (totalBytes >= (256 + 192) * MIB) return totalBytes;
  const { process } = globalThis as Host;
  const mib =
    /.*max.old.space.size.(\d+)/.exec([process?.env["NODE_OPTIONS"], process?.execArgv].join())?.[1] ??
    process?.getBuiltinModule?.("worker_threads").resourceLimits?.maxOldGenerationSizeMb;
  return Number(mib) * MIB || totalBytes;
}
