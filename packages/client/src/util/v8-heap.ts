const MIB = 1024 * 1024;
/** By default, V8's heap limit includes up to this much for short-lived objects. */
export const YOUNG_HEAP_BYTES: number = 192 * MIB;

export interface Heap {
  /** The size of long-lived objects at which the process aborts. */
  readonly limitBytes: number;
  /** Includes garbage. */
  usedBytes(): number;
  /** Blocks for a full garbage collection. Returns false if the runtime does not allow that. */
  collect(): boolean;
}

export function v8Heap(): Heap {
  const v8 = process.getBuiltinModule("v8");
  const flags = [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
  const workerMib = process.getBuiltinModule("worker_threads").resourceLimits?.maxOldGenerationSizeMb;
  let gc: (() => unknown) | undefined;
  return {
    limitBytes: oldGenerationBytes(v8.getHeapStatistics().heap_size_limit, flags, workerMib),
    usedBytes: () => v8.getHeapStatistics().used_heap_size,
    collect() {
      gc ??= globalThis.gc ?? exposeGc();
      gc?.();
      return gc !== undefined;
    },
  };
}

/** V8 reports only the sum of both generations: with a 256 MB heap, up to 304 MiB on Node 20 and 448 MiB on Node 24. */
export function oldGenerationBytes(totalBytes: number, flags: string, workerMib?: number): number {
  const flag = (name: string): number => {
    const matches = flags.replaceAll("_", "-").matchAll(new RegExp(`-${name}[= ]"?([\\d.]+)`, "g"));
    return Number([...matches].at(-1)?.[1] ?? 0);
  };
  const percent = flag("max-old-space-size-percentage");
  const given = percent > 0 ? (machineBytes() * percent) / 100 : (flag("max-old-space-size") || workerMib || 0) * MIB;
  if (given > 0 && given < totalBytes) return given;
  // The young generation has three semi-spaces. V8 scales their default size with the heap.
  return totalBytes - (3 * flag("max-semi-space-size") * MIB || Math.min(YOUNG_HEAP_BYTES, totalBytes / 10));
}

function machineBytes(): number {
  return Math.min(process.getBuiltinModule("os").totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/** The flag only affects contexts that are created while it is set, so the application gets no `gc` global. */
function exposeGc(): (() => void) | undefined {
  const v8 = process.getBuiltinModule("v8");
  const find = (): (() => void) | undefined => process.getBuiltinModule("vm").runInNewContext("globalThis.gc");
  try {
    const exposed = find();
    if (exposed !== undefined) return exposed;
    v8.setFlagsFromString("--expose-gc");
    const gc = find();
    v8.setFlagsFromString("--no-expose-gc");
    return gc;
  } catch {
    return undefined;
  }
}
