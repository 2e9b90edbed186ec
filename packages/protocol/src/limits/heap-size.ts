// Finds the size of Node's heap. It imports no Node module, because it also runs in browsers.
const MIB = 1024 * 1024;
/** By default, V8's heap limit includes up to this much for short-lived objects. */
export const YOUNG_HEAP_BYTES: number = 192 * 1024 * 1024;

interface Modules {
  v8: { getHeapStatistics?(): { readonly heap_size_limit: number } };
  os: { totalmem(): number };
  worker_threads: { readonly resourceLimits?: WorkerLimits };
}

interface WorkerLimits {
  readonly maxOldGenerationSizeMb?: number | undefined;
  readonly maxYoungGenerationSizeMb?: number | undefined;
}

interface Host {
  readonly process?: {
    readonly env?: Readonly<Record<string, string | undefined>>;
    readonly execArgv?: readonly string[];
    constrainedMemory?(): number | undefined;
    getBuiltinModule?<Name extends keyof Modules>(name: Name): Modules[Name] | undefined;
  };
}

function builtin<Name extends keyof Modules>(name: Name): Modules[Name] | undefined {
  return (globalThis as Host).process?.getBuiltinModule?.(name);
}

/** Returns the size of both generations of the heap, or Infinity if it is unknown. */
export function totalHeapBytes(): number {
  return builtin("v8")?.getHeapStatistics?.().heap_size_limit ?? Number.POSITIVE_INFINITY;
}

export interface HeapSettings {
  /** The size of long-lived objects at which the process aborts. Undefined if V8 has chosen it. */
  readonly oldBytes: number | undefined;
  /** 0 if V8 has chosen it. */
  readonly youngBytes: number;
}

/** Returns the sizes that this thread was started with. */
export function heapSettings(): HeapSettings {
  const { env, execArgv } = (globalThis as Host).process ?? {};
  const flags = `${env?.["NODE_OPTIONS"]} ${execArgv?.join(" ")}`;
  return parseHeapSettings(totalHeapBytes(), flags, builtin("worker_threads")?.resourceLimits);
}

/**
 * V8 reports only the sum of both generations: with a 256 MB heap, up to 304 MiB on Node 20 and 448 MiB on Node 24. The
 * flags say how that sum is divided.
 */
export function parseHeapSettings(totalBytes: number, flags: string, worker?: WorkerLimits): HeapSettings {
  const flag = (name: string): number => {
    const matches = flags.replaceAll("_", "-").matchAll(new RegExp(`-${name}[= ]"?([\\d.]+)`, "g"));
    return Number([...matches].at(-1)?.[1] ?? 0);
  };
  const percent = flag("max-old-space-size-percentage");
  const given = percent > 0 ? (machineBytes() * percent) / 100 : flag("max-old-space-size") * MIB;
  // The young generation has three semi-spaces. V8 may round their size up to a power of two.
  const youngBytes = (3 * flag("max-semi-space-size") || (worker?.maxYoungGenerationSizeMb ?? 0)) * MIB;
  const restBytes = totalBytes - given;
  // A NODE_OPTIONS that was set after the start, as by a .env file, has had no effect on V8's sum.
  if (given > 0 && restBytes > 0 && restBytes <= Math.max(YOUNG_HEAP_BYTES, 2 * youngBytes))
    return { oldBytes: given, youngBytes };
  const workerBytes = (worker?.maxOldGenerationSizeMb ?? 0) * MIB;
  return { oldBytes: workerBytes > 0 && workerBytes < totalBytes ? workerBytes : undefined, youngBytes };
}

function machineBytes(): number {
  const limit = (globalThis as Host).process?.constrainedMemory?.() || Number.POSITIVE_INFINITY;
  return Math.min(builtin("os")?.totalmem() ?? limit, limit);
}
