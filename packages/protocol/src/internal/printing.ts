import { toBase64 } from "../base64/base64.ts";
import { reasonOf } from "./reason-of.ts";

/** The fields to print: a property's name, or a name and a function that computes the value. */
export type PrintedFields<T> = readonly ((keyof T & string) | readonly [name: string, read: (of: T) => unknown])[];

/** A log line must not decode and copy megabytes. */
const MAX_PRINTED_BYTES = 65_536;

/** Makes `console.log` and `JSON.stringify` show these fields of a class's instances, and nothing else. */
export function printAs<T>(type: { readonly prototype: T }, title: string, fields: PrintedFields<T>): void {
  // Node formats and escapes the result like any other object, and takes the title from its class.
  const Titled = Object.defineProperty(class {}, "name", { value: title });
  Object.defineProperties(type.prototype, {
    [Symbol.for("nodejs.util.inspect.custom")]: method(function (this: T) {
      return Object.assign(
        new Titled(),
        readFields(this, fields, (value) => value),
      );
    }),
    toJSON: method(function (this: T) {
      return readFields(this, fields, toJsonValue);
    }),
  });
}

function method(value: () => unknown): PropertyDescriptor {
  return { value, writable: true, configurable: true };
}

/** Never throws. A field that cannot be read or converted is replaced with the reason, such as `valueError`. */
export function readFields<T>(of: T, fields: PrintedFields<T>, convert: (value: unknown) => unknown): object {
  const result: Record<string, unknown> = {};
  for (const field of fields) {
    const [name, read] = typeof field === "string" ? [field] : field;
    try {
      const value = read ? read(of) : of[name as keyof T];
      if (value !== undefined) result[name] = convert(value);
    } catch (error) {
      result[`${name}Error`] = reasonOf(error);
    }
  }
  return result;
}

/** Returns a copy that `JSON.stringify` accepts, with bigints as decimal strings and bytes as base64. */
export function toJsonValue(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value, function (this: Record<string, unknown>, key: string, part: unknown) {
      // `part` is the result of a Buffer's toJSON().
      const given = this[key];
      return given instanceof Uint8Array ? toBase64(given) : typeof part === "bigint" ? `${part}` : part;
    }),
  );
}

/** Returns a message's value. @throws RangeError if the payload is too large to print */
export function printedValue(message: { readonly data: Uint8Array; readonly value: unknown }): unknown {
  const { length } = message.data;
  if (length > MAX_PRINTED_BYTES) throw new RangeError(`${length} bytes are too many to print`);
  return message.value;
}
