import { heapFlag } from "@pulsewire/protocol/internal";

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
  const { resourceLimits: limits } = process.getBuiltinModule("worker_threads");
  let gc: (() => unknown) | undefined;
  return {
    limitBytes: oldGenerationBytes(
      v8.getHeapStatistics().heap_size_limit,
      limits?.maxOldGenerationSizeMb,
      limits?.maxYoungGenerationSizeMb,
    ),
    usedBytes: () => v8.getHeapStatistics().used_heap_size,
    collect() {
      gc ??= globalThis.gc ?? exposeGc();
      gc?.();
      return gc !== undefined;
    },
  };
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
