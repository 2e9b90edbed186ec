import { checkDecodedSize, HEAP_BYTES, maxDecodedBytes } from "@pulsewire/protocol/internal";
import type { Field, Reader, Type } from "protobufjs";

const LENGTH_DELIMITED = 2;
const START_GROUP = 3;
const END_GROUP = 4;
/** The same as in protobufjs and protoc. */
const MAX_DEPTH = 100;

/**
 * Returns a function that rejects a message whose decoded form would not fit in memory. An empty nested message takes
 * two bytes, but decodes to an object with a default value for every field.
 */
export function createProtobufScanner(root: Type): (reader: Reader) => void {
  const sizes = new Map([[root, emptySizeOf(root)]]);
  let largest = 0;
  for (const [type, size] of sizes) {
    largest = Math.max(largest, size);
    for (const nested of type.fieldsArray.map(messageTypeOf)) {
      if (nested !== undefined && !sizes.has(nested)) sizes.set(nested, emptySizeOf(nested));
    }
  }

  const measure = (type: Type, reader: Reader, end: number, depth: number, mapValue?: Type): number => {
    if (depth > 2 * MAX_DEPTH) throw new RangeError("max depth exceeded");
    let bytes = sizes.get(type) ?? 0;
    while (reader.pos < end) {
      const tag = reader.uint32();
      const wireType = tag & 7;
      if (wireType === END_GROUP) break;
      // A map entry is a message with the value as field 2.
      const field = mapValue === undefined ? type.fieldsById[tag >>> 3] : undefined;
      const nested = field === undefined ? (tag >>> 3 === 2 ? mapValue : undefined) : messageTypeOf(field);
      if (nested !== undefined && (wireType === LENGTH_DELIMITED || wireType === START_GROUP)) {
        const nestedEnd = wireType === START_GROUP ? end : reader.uint32() + reader.pos;
        bytes += measure(nested, reader, nestedEnd, depth + 1, field?.map === true ? nested : undefined);
        if (wireType === LENGTH_DELIMITED && reader.pos !== nestedEnd) throw new RangeError("wrong message length");
      } else {
        const start = reader.pos;
        reader.skipType(wireType);
        const length = reader.pos - start;
        bytes += field === undefined ? 2 * length : scalarSizeOf(field, wireType === LENGTH_DELIMITED ? length : 1);
      }
      checkDecodedSize("the Protobuf message", bytes);
    }
    return bytes;
  };

  return (reader) => {
    if (reader.len * largest > maxDecodedBytes()) measure(root, reader, reader.len, 0);
  };
}

function messageTypeOf({ resolvedType }: Field): Type | undefined {
  return resolvedType !== null && "fieldsArray" in resolvedType ? resolvedType : undefined;
}

/** Values count twice: protobufjs builds a message, then copies it to a plain object. */
function emptySizeOf({ fieldsArray }: Type): number {
  let bytes = 2 * HEAP_BYTES.object;
  for (const { repeated, map, type, typeDefault } of fieldsArray) {
    if (repeated || map) bytes += 2 * HEAP_BYTES.object;
    else if (type === "bytes") bytes += 2 * HEAP_BYTES.buffer + (typeDefault as Uint8Array).length;
    else bytes += 2 * HEAP_BYTES.slot;
  }
  return bytes;
}

function scalarSizeOf({ map, type, long }: Field, length: number): number {
  if (map) return 2 * (HEAP_BYTES.mapEntry + length);
  if (type === "bytes") return HEAP_BYTES.buffer;
  if (type === "string") return 2 * (HEAP_BYTES.string + length);
  const width =
    type === "double" || type.endsWith("fixed64") ? 8 : type === "float" || type.endsWith("fixed32") ? 4 : 1;
  return Math.ceil(length / width) * (HEAP_BYTES.slot + (long ? HEAP_BYTES.object : 0));
}
