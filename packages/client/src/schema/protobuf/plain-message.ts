import type { Field, Type } from "protobufjs";
import type { Fields } from "../avro/avro-values.ts";
import { isFloat, isText } from "../primitive/primitive-schema.ts";
import { foldCase, isContainerType, isLongObject } from "./altered-field.ts";

type Test = (value: unknown) => boolean;
type FieldTest = readonly [name: string, test: Test];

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
  // A type may contain itself.
  known.set(type, (value) => test(value));
  const fields = type.fieldsArray.map((field): FieldTest => [field.name, fieldTest(field, known)]);
  const test = compile(fields, type.ctor.prototype, otherKeysTest(type), presenceTest(type));
  known.set(type, test);
  return test;
}

/**
 * Generates code, as protobufjs does for a reflected type. A loop over the fields takes three times as long, because
 * V8 cannot optimize its property accesses and calls.
 */
function compile(
  fields: readonly FieldTest[],
  prototype: object,
  hasHarmlessKeys: (message: Fields) => boolean,
  followsRules: ((message: Fields) => boolean) | undefined,
): Test {
  // A field that equals the prototype's is absent, or holds its default.
  const steps = fields.map(([name], index) => {
    const key = JSON.stringify(name);
    return `if ((value = message[${key}]) !== defaults[${key}]) {
      count++;
      if (value !== undefined && value !== null && !test${index}(value)) return false;
    }`;
  });
  // protobufjs skips inherited fields, so an instance of another class, with its getters, is not plain.
  const source = `return (message) => {
    if (typeof message !== "object" || message === null) return false;
    const defaults = Object.getPrototypeOf(message);
    if (defaults !== prototype && defaults !== Object.prototype) return false;
    let count = 0, value;
    ${steps.join("\n")}
    if (count !== Object.keys(message).length && !hasHarmlessKeys(message)) return false;
    return followsRules === undefined || followsRules(message);
  }`;
  const names = ["prototype", "hasHarmlessKeys", "followsRules", ...fields.map((_, index) => `test${index}`)];
  // oxlint-disable-next-line typescript/no-implied-eval -- field names only appear as string literals
  return new Function(...names, source)(prototype, hasHarmlessKeys, followsRules, ...fields.map(([, test]) => test));
}

/** A property that is not a field is ignored, unless it is probably meant to be stored. */
function otherKeysTest(type: Type): (message: Fields) => boolean {
  const fields = new Set(type.fieldsArray.map(({ name }) => name));
  const oneofs = new Set(type.oneofsArray.map(({ name }) => name));
  const folded = new Set([...fields].map(foldCase));
  const isContainer = isContainerType(type.fullName);
  const isHarmless = (key: string, value: unknown): boolean =>
    oneofs.has(key) ? isText(value) : !isContainer && !folded.has(foldCase(key));
  return (message) =>
    Object.keys(message).every((key) => fields.has(key) || isAbsent(message[key]) || isHarmless(key, message[key]));
}

function presenceTest(type: Type): ((message: Fields) => boolean) | undefined {
  const required = type.fieldsArray.filter((field) => field.required).map(({ name }) => name);
  const oneofs = type.oneofsArray.map(({ oneof }) => oneof).filter((members) => members.length > 1);
  if (required.length === 0 && oneofs.length === 0) return undefined;
  return (message) => {
    const isSet = (name: string): boolean => Object.hasOwn(message, name) && !isAbsent(message[name]);
    return required.every(isSet) && oneofs.every((members) => members.filter(isSet).length <= 1);
  };
}

function fieldTest(field: Field, known: Map<Type, Test>): Test {
  field.resolve();
  const { resolvedType: type } = field;
  const isMessage = type !== null && "fieldsArray" in type;
  // Any other resolved type is an enum.
  const item = isMessage ? (known.get(type) ?? plainMessageTest(type, known)) : (SCALARS[field.type] ?? int32);
  if (field.repeated) return (value) => Array.isArray(value) && isEach(value, item);
  if (!("keyType" in field)) return item;
  const isKey =
    field.keyType === "string" ? isText : (key: string) => field.keyType !== "bool" && /^(0|[1-9]\d{0,6})$/.test(key);
  return (value) => isPlainObject(value) && Object.keys(value).every((key) => isKey(key) && item(value[key]));
}

/** Unlike `every()`, this visits the holes of a sparse array. */
function isEach(values: readonly unknown[], test: Test): boolean {
  for (let index = 0; index < values.length; index++) if (!test(values[index])) return false;
  return true;
}

function isPlainObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}
