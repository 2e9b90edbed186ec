import type { AvroSchema } from "@pulsewire/protocol/internal";
import { checkDecodedSize, HEAP_BYTES, maxDecodedBytes } from "@pulsewire/protocol/internal";
import { conversionOf } from "./avro-logical-types.ts";
import { hasPlainFields } from "./avro-type.ts";
import { isWrapped } from "./avro-values.ts";

// Nulls and empty records take no bytes, so a short payload gets a smaller limit than the heap allows.
const BASE_LIMIT_BYTES = 32 * 1024 * 1024;
const LIMIT_BYTES_PER_BYTE = 1024;

/** How the values of a type are laid out in a payload. */
interface Layout {
  readonly kind: "fixed" | "varint" | "bytes" | "string" | "record" | "union" | "blocks";
  /** Encoded size of a fixed-size value. */
  readonly size: number;
  /** Estimated size of a decoded value, without its parts. */
  readonly heapBytes: number;
  readonly parts: Layout[];
}

/**
 * Returns a function that checks a payload before avsc decodes it. avsc trusts item counts and block sizes, and only
 * notices the end of the payload after it has built the whole value.
 */
export function createAvroScanner(writer: AvroSchema): (data: Uint8Array) => void {
  const root = layoutOf(writer, new Map());
  if (isSmall(root)) return (data) => checkDecodedSize("the Avro value", 2 * data.length);
  const values = [root];
  return (data) => new Scanner(data).scan(values);
}

/**
 * Returns a function that checks an encoded value against the decoder's limit, or undefined if the schema has no
 * array whose items take no bytes. Scanning every other value would slow down sends.
 */
export function createEncodedCheck(schema: AvroSchema): ((data: Uint8Array) => void) | undefined {
  const layouts = new Set([layoutOf(schema, new Map())]);
  // A record is empty only if all its fields are, so one that contains itself is not.
  const empty = new Map<Layout, boolean>();
  const isEmpty = (value: Layout): boolean => {
    if (value.kind !== "record") return value.kind === "fixed" && value.size === 0;
    if (!empty.has(value)) empty.set(value, false).set(value, value.parts.every(isEmpty));
    return empty.get(value) === true;
  };
  for (const { kind, parts } of layouts) {
    if (kind === "blocks" && parts.every(isEmpty)) return createAvroScanner(schema);
    for (const part of parts) layouts.add(part);
  }
  return undefined;
}

/** Whether the decoded size is small for any payload, which makes scanning unnecessary. */
function isSmall(root: Layout): boolean {
  const layouts = [root];
  let heapBytes = 0;
  for (const { kind, parts, heapBytes: own } of layouts) {
    heapBytes += own;
    if (kind === "blocks" || heapBytes > BASE_LIMIT_BYTES || layouts.length + parts.length > 10_000) return false;
    layouts.push(...parts);
  }
  return true;
}

function layout(kind: Layout["kind"], heapBytes = 0, parts: Layout[] = [], size = 0): Layout {
  return { kind, size, heapBytes: HEAP_BYTES.slot + heapBytes, parts };
}

const SCALARS = {
  null: layout("fixed"),
  boolean: layout("fixed", 0, [], 1),
  float: layout("fixed", 0, [], 4),
  double: layout("fixed", 0, [], 8),
  int: layout("varint"),
  enum: layout("varint"),
  long: layout("varint", HEAP_BYTES.slot),
  bytes: layout("bytes", HEAP_BYTES.buffer),
  string: layout("string", HEAP_BYTES.string),
};

function layoutOf(schema: AvroSchema, records: Map<AvroSchema, Layout>): Layout {
  if (schema.type === "array") return layout("blocks", HEAP_BYTES.object, [layoutOf(schema.items, records)]);
  if (schema.type === "map") {
    return layout("blocks", HEAP_BYTES.object, [
      layout("string", HEAP_BYTES.mapEntry),
      layoutOf(schema.values, records),
    ]);
  }
  if (schema.type === "union") {
    const branches = schema.types.map((branch) => layoutOf(branch, records));
    // An unwrapped union shares the slot of its branch.
    return layout("union", isWrapped(schema) ? HEAP_BYTES.slot : -HEAP_BYTES.slot, branches);
  }
  if (schema.type === "record") {
    const known = records.get(schema);
    if (known !== undefined) return known;
    const record = layout(
      "record",
      hasPlainFields(schema) ? HEAP_BYTES.slot : schema.fields.length * HEAP_BYTES.mapEntry,
    );
    records.set(schema, record);
    for (const field of schema.fields) record.parts.push(layoutOf(field.schema, records));
    return record;
  }
  const scalar = schema.type === "fixed" ? layout("fixed", HEAP_BYTES.buffer, [], schema.size) : SCALARS[schema.type];
  const logical = conversionOf(schema);
  return logical === undefined
    ? scalar
    : layout("record", 2 * HEAP_BYTES.object + (logical.paddingBytes ?? 0), [scalar]);
}

class Scanner {
  readonly #data: Uint8Array;
  readonly #limit: number;
  #at = 0;
  #heapBytes = 0;

  constructor(data: Uint8Array) {
    this.#data = data;
    this.#limit = Math.min(maxDecodedBytes(), BASE_LIMIT_BYTES + LIMIT_BYTES_PER_BYTE * data.length);
  }

  scan(values: readonly Layout[]): void {
    for (let i = 0; i < values.length; i++) {
      let value = values[i] as Layout;
      // Loops instead of recursing, so that a recursive type uses no more stack here than in avsc.
      while (value.kind === "union") {
        this.#heapBytes += value.heapBytes;
        value = value.parts[this.#long()] ?? this.#fail("invalid union index");
      }
      const { kind } = value;
      if (kind === "varint") this.#skipVarints(1);
      else if (kind === "string") this.#heapBytes += 2 * this.#skip(this.#long());
      else if (kind === "fixed") this.#skip(value.size);
      else if (kind === "record") this.scan(value.parts);
      else if (kind === "bytes") this.#skip(this.#long());
      else this.#blocks(value.parts);
      this.#heapBytes += value.heapBytes;
    }
    if (this.#heapBytes > this.#limit) checkDecodedSize("the Avro value", this.#heapBytes, this.#limit);
  }

  #blocks(parts: readonly Layout[]): void {
    for (let count = this.#long(); count !== 0; count = this.#long()) {
      const size = count < 0 ? this.#long() : 0;
      const start = this.#at;
      this.#items(parts, Math.abs(count));
      // avsc reads a block by its count but skips it by its size, so the two must agree.
      if (count < 0 && size !== this.#at - start) this.#fail("wrong block size");
    }
  }

  #items(parts: readonly Layout[], count: number): void {
    const item = parts[0] as Layout;
    if (item.kind === "fixed") this.#skip(count * item.size);
    else if (item.kind === "varint") this.#skipVarints(count);
    else {
      for (let left = count; left > 0; left--) this.scan(parts);
      return;
    }
    this.#heapBytes += count * item.heapBytes;
  }

  #skipVarints(count: number): void {
    const data = this.#data;
    let at = this.#at;
    let seen = 0;
    while (seen < count && at < data.length) seen += 1 - ((data[at++] as number) >> 7);
    this.#at = at;
    if (seen < count) this.#fail("truncated buffer");
  }

  #skip(bytes: number): number {
    if (bytes < 0 || bytes > this.#data.length - this.#at) this.#fail("truncated buffer");
    this.#at += bytes;
    return bytes;
  }

  #long(): number {
    const first = this.#data[this.#at++] ?? this.#fail("truncated buffer");
    let value = (first & 0x7f) >> 1;
    for (let byte = first, scale = 64; byte > 0x7f; scale *= 128) {
      if (scale > 2 ** 62) this.#fail("integer longer than 64 bits");
      byte = this.#data[this.#at++] ?? this.#fail("truncated buffer");
      value += (byte & 0x7f) * scale;
    }
    return (first & 1) === 0 ? value : -1 - value;
  }

  #fail(reason: string): never {
    throw new RangeError(`invalid Avro payload near byte ${this.#at}: ${reason}`);
  }
}
