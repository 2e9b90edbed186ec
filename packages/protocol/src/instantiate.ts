/** TypeScript's ES libs do not declare it. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports?: object) => { readonly exports: unknown };
};

export interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

/**
 * Returns the exports of an embedded module, or undefined if WebAssembly is missing or blocked. Synchronous, because
 * these modules compile in well under a millisecond.
 */
export function instantiate<Exports>(base64: string, imports?: object): Exports | undefined {
  try {
    return new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(base64, "base64")), imports).exports as Exports;
  } catch {
    return undefined;
  }
}
