// Node's globals, where they exist. The "browser" field of package.json replaces this file, so that a bundler drops the
// code that uses them.

/** The types must also compile without @types/node. */
interface Host {
  readonly Buffer?: {
    from(bytes: ArrayBufferLike, offset: number, length: number): { toString(encoding: "base64"): string };
    from(bytes: Uint8Array): { toString(encoding: "base64"): string };
    from(text: string, encoding: "base64"): Uint8Array;
  };
  readonly process?: {
    readonly env: Readonly<Record<string, string | undefined>>;
    readonly execArgv: readonly string[];
    readonly versions?: { readonly bun?: string };
    constrainedMemory?(): number | undefined;
    emitWarning?(warning: string, options: { readonly type: string; readonly code: string }): void;
    getBuiltinModule?(name: "events"): { setMaxListeners(limit: number, target: object): void };
    getBuiltinModule?(name: "os"): { totalmem(): number };
    getBuiltinModule?(name: "v8"): { getHeapStatistics?(): { readonly heap_size_limit: number } } | undefined;
    getBuiltinModule?(name: "worker_threads"): {
      readonly resourceLimits?: {
        readonly maxOldGenerationSizeMb?: number;
        readonly maxYoungGenerationSizeMb?: number;
      };
    };
  };
}

export const NodeBuffer: Host["Buffer"] = (globalThis as unknown as Host).Buffer;
export const nodeProcess: Host["process"] = (globalThis as Host).process;
