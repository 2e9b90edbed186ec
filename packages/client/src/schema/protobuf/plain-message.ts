import type { Field, Type } from "protobufjs";
import type { Fields } from "../avro/avro-values.ts";
import { isFloat, isText } from "../primitive/primitive-schema.ts";
import { foldCase, isContainerType, isLongObject } from "./altered-field.ts";

type Test = (value: unknown) => boolean;

const int32: Test = (value) => typeof value === "number" && (value | 0) === value;
const uint32: Test = (value) => typeof value === "number" && value >>> 0 === value;
const digits: Test = (value) => typeof value === "string" && /^\d{1,15}$/.test(value);
const int64: Test = (value) =>
  Number.isSafeInteger(value) || digits(value) || (isLongObject(value) && value.unsigned === false);
const uint64: Test = (value) =>
  Number.isSafeInteger(value)
    ? (value as number) >= 0
    : digits(value) || (isLongObject(value) && value.unsigned === true);

const SCALARS: Readonly<Record<string, Test>> = {
  int32,
  sint32: int32,
  sfixed32: int32,
  uint32,
  fixed32: uint32,
  int64,
  sint64: int64,
  sfixed64: int64,
  uint64,
  fixed64: uint64,
  float: isFloat,
  double: (value) => typeof value === "number",
  bool: (value) => typeof value === "boolean",
  string: isText,
  bytes: (value) => value instanceof Uint8Array,
};

/** Returns a quick test for the usual values, which a reflected type certainly stores unaltered. Others may be valid too. */
export function plainMessageTest(type: Type, known: Map<Type, Test> = new Map()): Test {
  const tests = new Map<string, Test>();
  const folded = new Set(type.fieldsArray.map(({ name }) => foldCase(name)));
  const isContainer = isContainerType(type.fullName);
  const isExtra = (key: string): boolean => !isContainer && !folded.has(foldCase(key));
  const required = type.fieldsArray.filter((field) => field.required).map(({ name }) => name);
  const oneofs = type.oneofsArray.map(({ oneof }) => oneof).filter((members) => members.length > 1);
  const hasPresenceRules = required.length > 0 || oneofs.length > 0;
  const followsRules = (message: Fields): boolean => {
    const isSet = (name: string): boolean => Object.hasOwn(message, name) && !isAbsent(message[name]);
    return required.every(isSet) && oneofs.every((members) => members.filter(isSet).length <= 1);
  };
  const test: Test = (value) => {
    // protobufjs skips inherited fields, such as a class's getters.
    if (!inherits(value, Object.prototype, type.ctor.prototype)) return false;
    // A for-in loop is slow on a message instance, whose prototype has enumerable defaults.
    for (const key of Object.keys(value)) {
      const field = value[key];
      if (!isAbsent(field) && !(tests.get(key)?.(field) ?? isExtra(key))) return false;
    }
    return !hasPresenceRules || followsRules(value);
  };
  known.set(type, test);
  for (const { name } of type.oneofsArray) tests.set(name, isText);
  for (const field of type.fieldsArray) tests.set(field.name, fieldTest(field, known));
  return test;
}

function fieldTest(field: Field, known: Map<Type, Test>): Test {
  field.resolve();
  const { resolvedType: type } = field;
  const isMessage = type !== null && "fieldsArray" in type;
  // Any other resolved type is an enum.
  const item = isMessage ? (known.get(type) ?? plainMessageTest(type, known)) : (SCALARS[field.type] ?? int32);
  // Unlike every(), findIndex() visits the holes of a sparse array.
  const isUnusual: Test = (value) => !item(value);
  if (field.repeated) return (value) => Array.isArray(value) && value.findIndex(isUnusual) < 0;
  if (!("keyType" in field)) return item;
  const isKey =
    field.keyType === "string" ? isText : (key: string) => field.keyType !== "bool" && /^(0|[1-9]\d{0,6})$/.test(key);
  return (value) =>
    inherits(value, Object.prototype) && Object.keys(value).every((key) => isKey(key) && item(value[key]));
}

function inherits(value: unknown, prototype: unknown, other: unknown = prototype): value is Fields {
  if (typeof value !== "object" || value === null) return false;
  const own: unknown = Object.getPrototypeOf(value);
  return own === prototype || own === other;
}

function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}
