import { COMPRESS_BASE64, DECOMPRESS_BASE64 } from "../gen/wasm-binaries.ts";
import { instantiate, type WasmMemory } from "../instantiate.ts";
import { copyOut } from "./scratch.ts";

const PAGE_BYTES = 65_536;
/** See the memory layout in `compress.wat`. */
const INPUT_AT = PAGE_BYTES;
/** Follows the input and the output, because the modules read and write whole vectors. */
const SPARE_BYTES = 64;
/** WebAssembly memory never shrinks, so larger payloads are left to JavaScript. */
const MAX_PAYLOAD_BYTES = 2 * 1024 * 1024;

export type BlockFormat = "lz4" | "snappy";

interface Modules {
  readonly memory: WasmMemory;
  readonly compress: Record<BlockFormat, (start: number, end: number, out: number) => number>;
  readonly decompress: Record<BlockFormat, (start: number, end: number, out: number, outEnd: number) => 0 | 1>;
}

/** Undefined until first use, and null without WebAssembly. */
let modules: Modules | null | undefined;
let heap: Uint8Array = new Uint8Array(0);

/** Compresses to a raw block. Returns undefined if the JavaScript encoder must do it. */
export function compressInWasm(format: BlockFormat, input: Uint8Array): Uint8Array | undefined {
  const { length } = input;
  // Snappy's worst case, which exceeds that of LZ4.
  const wasm = prepare(input, 32 + length + Math.floor(length / 6));
  if (wasm === undefined) return undefined;
  const out = outputAt(input);
  return copyOut(heap, out, wasm.compress[format](INPUT_AT, INPUT_AT + length, out));
}

/**
 * Decompresses a raw block to exactly `size` bytes. Returns undefined if the JavaScript decoder must do it. That
 * includes corrupt input, so that both give the same error.
 */
export function decompressInWasm(format: BlockFormat, input: Uint8Array, size: number): Uint8Array | undefined {
  const wasm = prepare(input, size);
  if (wasm === undefined) return undefined;
  const out = outputAt(input);
  const isValid = wasm.decompress[format](INPUT_AT, INPUT_AT + input.length, out, out + size) === 1;
  return isValid ? copyOut(heap, out, out + size) : undefined;
}

function outputAt(input: Uint8Array): number {
  return INPUT_AT + input.length + SPARE_BYTES;
}

/** Copies the input into the modules' memory, and makes room for the output. */
function prepare(input: Uint8Array, outputBytes: number): Modules | undefined {
  if (!(input.length <= MAX_PAYLOAD_BYTES && outputBytes <= MAX_PAYLOAD_BYTES && outputBytes >= 0)) return undefined;
  if (modules === undefined) modules = load();
  if (modules === null) return undefined;
  const end = outputAt(input) + outputBytes + SPARE_BYTES;
  if (end > heap.length) {
    modules.memory.grow(Math.ceil((end - modules.memory.buffer.byteLength) / PAGE_BYTES));
    heap = new Uint8Array(modules.memory.buffer);
  }
  heap.set(input, INPUT_AT);
  return modules;
}

function load(): Modules | null {
  const compress = instantiate<Modules["compress"] & Pick<Modules, "memory">>(COMPRESS_BASE64);
  const decompress = compress && instantiate<Modules["decompress"]>(DECOMPRESS_BASE64, { compress });
  return compress && decompress ? { memory: compress.memory, compress, decompress } : null;
}
