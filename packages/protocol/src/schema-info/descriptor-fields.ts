import type { StepBudget } from "../avro/index.ts";

/** A protobuf message's length-delimited fields, by field number. */
export type DescriptorFields = ReadonlyMap<number, readonly Buffer[]>;

/** Each field allocates a Buffer, so it costs more than a step in other checks. */
const STEPS_PER_FIELD = 4;

/** Splits a FileDescriptorSet, or a message inside one. Only length-delimited fields can contain a name. */
export function descriptorFieldsOf(bytes: Buffer, budget?: StepBudget): DescriptorFields {
  const fields = new Map<number, Buffer[]>();
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let scale = 1; scale < 2 ** 70; scale *= 128) {
      const byte = bytes[at++];
      if (byte === undefined) break;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    throw new Error("malformed FileDescriptorSet");
  };
  while (at < bytes.length) {
    const tag = varint();
    const wireType = tag % 8;
    if (wireType === 0) varint();
    else if (wireType === 1) at += 8;
    else if (wireType === 5) at += 4;
    else if (wireType === 2) {
      budget?.spend(STEPS_PER_FIELD);
      const end = varint() + at;
      if (end > bytes.length) throw new Error("malformed FileDescriptorSet");
      const number = Math.floor(tag / 8);
      const part = bytes.subarray(at, end);
      const known = fields.get(number);
      if (known === undefined) fields.set(number, [part]);
      else known.push(part);
      at = end;
    } else throw new Error("malformed FileDescriptorSet");
  }
  if (at > bytes.length) throw new Error("malformed FileDescriptorSet");
  return fields;
}
