import { oldHeapBytes } from "@pulsewire/protocol/internal";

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
  let gc: (() => unknown) | undefined;
  return {
    limitBytes: oldHeapBytes() ?? Number.POSITIVE_INFINITY,
    usedBytes: () => v8.getHeapStatistics().used_heap_size,
    collect() {
      gc ??= globalThis.gc ?? exposeGc();
      gc?.();
      return gc !== undefined;
    },
  };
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
