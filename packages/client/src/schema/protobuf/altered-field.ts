// Compares a value with what protobufjs reads back. Static code has no field types, so the decoded values stand in.

import type { ValueIssue } from "@pulsewire/protocol/internal";
import { type Fields, fieldOf, isRecord } from "../avro/avro-values.ts";
import { shown, toText } from "../primitive/primitive-schema.ts";

interface Long {
  readonly low: number;
  readonly high: number;
  readonly unsigned?: boolean;
}

/**
 * Returns the first part of a value that its decoded message does not hold. Ignores properties that are not fields.
 *
 * @param named the decoded message with enums as names
 */
export function findAlteredField(given: unknown, decoded: Fields, named?: unknown): ValueIssue | undefined {
  if (!isRecord(given)) return mismatch("an object with the message's fields", given);
  const { fields, oneofs, isContainer } = layoutOf(decoded);
  for (const oneof of oneofs) {
    if (decoded[oneof] !== undefined) keepMember(decoded, oneof, Object(named));
    else if (isRecord(given[oneof])) return { message: "is a oneof, so set its member on the message", path: [oneof] };
  }
  const compareField = (field: string, value: unknown): ValueIssue | undefined =>
    value === undefined || value === null || value === decoded[field]
      ? undefined
      : compare(value, decoded[field], Object(named)[field], () => !needsInteger(decoded, field, value));
  for (const field of fields) {
    const issue = compareField(field, fieldOf(given, field));
    if (issue !== undefined) return within(field, issue);
  }
  const stray = isContainer ? findStrayKey(given, decoded) : undefined;
  if (stray !== undefined) return { message: `is not a field; use { ${fields.join(", ")} }`, path: [stray] };
  for (const key of Object.keys(given)) {
    const field = key in decoded ? undefined : fields.find((name) => foldCase(name) === foldCase(key));
    if (field === undefined || given[field] !== undefined || compareField(field, given[key]) === undefined) continue;
    return { message: `must be named ${field}`, path: [key] };
  }
  return undefined;
}

/** The setter keeps one member, as other languages do. Before version 8, protobufjs decodes them all. */
function keepMember(decoded: Fields, oneof: string, named: Fields): void {
  const keys = Object.keys(named).filter((key) => Object.hasOwn(decoded, key));
  Reflect.set(decoded, oneof, decoded[oneof]);
  for (const key of keys) if (!Object.hasOwn(decoded, key)) named[key] = undefined;
}

/** Whether a type holds arbitrary data, so that a property that is not a field is the data itself. */
export function isContainerType(nameOrUrl: string): boolean {
  return /(^\.|\/)google\.protobuf\.(Struct|Value|Any)$/.test(nameOrUrl);
}

/** Skips markers such as protobuf-es's `$typeName`. */
function findStrayKey(given: Fields, decoded: Fields): string | undefined {
  return Object.keys(given).find((key) => !(key in decoded) && !key.startsWith("$") && given[key] !== undefined);
}

/** Gives `item_name` in a .proto file and `itemName` in generated code the same form. */
export function foldCase(name: string): string {
  return name.replace(/(?<=.)_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

export function isLongObject(value: unknown): value is Long {
  const long = value as Partial<Long> | null | undefined;
  return Number.isInteger(long?.low) && Number.isInteger(long?.high);
}

interface Layout {
  readonly fields: readonly string[];
  readonly oneofs: readonly string[];
  readonly isContainer: boolean;
}

const layouts = new WeakMap<object, Layout>();

/** A message's prototype has a default for each field, and an accessor for each oneof. */
function layoutOf(message: Fields): Layout {
  const prototype = Object.getPrototypeOf(message);
  const known = layouts.get(prototype);
  if (known !== undefined) return known;
  const properties = Object.entries(Object.getOwnPropertyDescriptors(prototype));
  const layout = {
    fields: Object.keys(prototype).filter((name) => !name.startsWith("$") && typeof prototype[name] !== "function"),
    oneofs: properties.filter(([, property]) => property.set !== undefined).map(([name]) => name),
    isContainer: isContainerType(prototype.$type?.fullName ?? prototype.constructor.getTypeUrl?.() ?? ""),
  };
  layouts.set(prototype, layout);
  return layout;
}

function needsInteger(decoded: Fields, field: string, value: unknown): boolean {
  return /: integer/.test(Object(decoded.constructor).verify?.({ ...decoded, [field]: value }));
}

function compare(given: unknown, stored: unknown, named: unknown, mayRound: () => boolean): ValueIssue | undefined {
  if (given === stored || (typeof given === "string" && given === named)) return undefined;
  if (stored === undefined || stored === null) return given ? { message: "would not be stored", path: [] } : undefined;
  if (typeof stored !== "object") return isSameScalar(given, stored, mayRound) ? undefined : altered(given, stored);
  if (stored instanceof Uint8Array) return isSameBytes(given, stored) ? undefined : mismatch("bytes or base64", given);
  if (Array.isArray(stored)) return compareList(given, stored, named, mayRound);
  if (Object.getPrototypeOf(stored) === Object.prototype) return compareMap(given, stored as Fields, named, mayRound);
  // A message may also have fields named low and high.
  if ("encode" in stored.constructor || !isLongObject(stored)) return findAlteredField(given, stored as Fields, named);
  return integerOf(given, stored.unsigned) === integerOf(stored) ? undefined : altered(given, integerOf(stored));
}

function compareList(
  given: unknown,
  stored: unknown[],
  named: unknown,
  mayRound: () => boolean,
): ValueIssue | undefined {
  // Empty bytes are decoded as an array.
  if (given === "" && stored.length === 0) return undefined;
  if (!Array.isArray(given) && !(ArrayBuffer.isView(given) && "length" in given)) return mismatch("an array", given);
  for (const [index, item] of (given as unknown[]).entries()) {
    if (index >= stored.length) return { message: "has an item that would not be stored", path: [] };
    const issue = compare(item, stored[index], Object(named)[index], mayRound);
    if (issue !== undefined) return within(index, issue);
  }
  return undefined;
}

function compareMap(given: unknown, stored: Fields, named: unknown, mayRound: () => boolean): ValueIssue | undefined {
  if (!isRecord(given) && !(given instanceof Map) && !Array.isArray(given))
    return mismatch("an object or a Map", given);
  for (const [name, item] of given instanceof Map ? given : Object.entries(given)) {
    const key = String(name);
    const storedKey = Object.hasOwn(stored, key) ? key : longKey(key);
    if (!Object.hasOwn(stored, storedKey)) return { message: "is not a valid key", path: [key] };
    const issue = compare(item, stored[storedKey], Object(named)[key] ?? Object(named)[storedKey], mayRound);
    if (issue !== undefined) return within(key, issue);
  }
  return undefined;
}

/** protobufjs decodes a 64-bit map key as a string of its eight bytes. */
function longKey(key: string): string {
  const integer = integerOf(key);
  if (integer === undefined || integer < -(2n ** 63n) || integer >= 2n ** 64n) return key;
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(BigInt.asUintN(64, integer));
  return bytes.toString("latin1");
}

function isSameScalar(given: unknown, stored: unknown, mayRound: () => boolean): boolean {
  if (typeof stored === "string") return Object(given) instanceof String && toText(String(given)) === stored;
  if (given === String(stored)) return true;
  if (typeof given === "bigint") return given === integerOf(Number(stored));
  if (given === null || Array.isArray(given) || (typeof given === "string" && given.trim() === "")) return false;
  const number = Number(isLongObject(given) ? integerOf(given) : given);
  if (number === Number(stored) || Object.is(given, stored)) return true;
  // A 32-bit float holds the nearest value.
  return Math.fround(number) === stored && Number.isFinite(stored) && (!Number.isInteger(stored) || mayRound());
}

function isSameBytes(given: unknown, stored: Uint8Array): boolean {
  if (given instanceof Uint8Array) return Buffer.compare(given, stored) === 0;
  if (typeof given !== "string") {
    return Object(given).length === stored.length && stored.every((byte, index) => isByte(Object(given)[index], byte));
  }
  const urlSafe = given
    .replace(/[\r\n=]/g, "")
    .replaceAll("+", "-")
    .replaceAll("/", "_");
  return urlSafe === Buffer.from(stored).toString("base64url");
}

/** Java's bytes are signed. */
function isByte(given: unknown, byte: number): boolean {
  return given === byte || (byte > 127 && given === byte - 256);
}

function integerOf(value: unknown, isUnsigned?: boolean): bigint | undefined {
  if (typeof value === "bigint") return value;
  if (typeof value === "number") return Number.isInteger(value) ? BigInt(value) : undefined;
  if (typeof value === "string") return /^[+-]?\d+$/.test(value) ? BigInt(value) : undefined;
  if (!isLongObject(value)) return undefined;
  const bits = (BigInt(value.high >>> 0) << 32n) | BigInt(value.low >>> 0);
  return (value.unsigned ?? isUnsigned) ? bits : BigInt.asIntN(64, bits);
}

function altered(given: unknown, stored: unknown): ValueIssue {
  return { message: `is ${shown(given)}, which would be stored as ${shown(stored)}`, path: [] };
}

function mismatch(expected: string, given: unknown): ValueIssue {
  return { message: `must be ${expected}, got ${shown(given)}`, path: [] };
}

function within(key: string | number, { message, path }: ValueIssue): ValueIssue {
  return { message, path: [key, ...path] };
}
