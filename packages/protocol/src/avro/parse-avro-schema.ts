import { formatJson } from "../internal/json.ts";
import { type AvroName, AvroNames } from "./avro-names.ts";
import {
  AVRO_PRIMITIVES,
  type AvroEnum,
  type AvroField,
  type AvroFixed,
  type AvroJson,
  type AvroPrimitiveType,
  type AvroProps,
  type AvroRecord,
  type AvroSchema,
  AvroSchemaError,
  type AvroUnion,
  avroTypeName,
} from "./avro-schema.ts";
import { parseLenientJson } from "./lenient-json.ts";

type JsonObject = { readonly [key: string]: AvroJson };

const RESERVED = ["doc", "fields", "items", "name", "namespace", "size", "symbols", "values", "type", "aliases"];
const ENUM_RESERVED = [...RESERVED, "default"];
const FIELD_RESERVED = ["default", "doc", "name", "order", "type", "aliases"];
const NO_PROPS: AvroProps = /* @__PURE__ */ Object.freeze({});
const ORDERS = ["ASCENDING", "DESCENDING", "IGNORE"];

/**
 * Like Java's parser, validates names but not default values.
 *
 * @param alsoValid matches names to accept in addition to Avro's
 * @throws AvroSchemaError
 */
export function parseAvroSchema(text: string, alsoValid?: RegExp): AvroSchema {
  return parse(parseLenientJson(text), new AvroNames(alsoValid));
}

function parse(json: AvroJson, names: AvroNames): AvroSchema {
  if (typeof json === "string") {
    const schema = primitive(json, NO_PROPS) ?? names.find(json);
    if (schema === undefined) throw new AvroSchemaError(`Undefined name: ${formatJson(json)}`);
    return schema;
  }
  if (Array.isArray(json)) return parseUnion(json as readonly AvroJson[], names);
  if (typeof json !== "object" || json === null) {
    throw new AvroSchemaError(`Schema not yet supported: ${formatJson(json)}`);
  }
  return parseObject(json as JsonObject, names);
}

function parseObject(json: JsonObject, names: AvroNames): AvroSchema {
  const type = requiredString(json, "type", "No type");
  switch (type) {
    case "record":
    case "error":
      return inNamespace(json, names, (name) => parseRecord(json, names, name, type === "error"));
    case "enum":
      return inNamespace(json, names, (name) => parseEnum(json, names, name));
    case "fixed":
      return inNamespace(json, names, (name) => parseFixed(json, names, name));
    case "array":
      if (json["items"] === undefined) throw new AvroSchemaError(`Array has no items type: ${formatJson(json)}`);
      return { type, items: parse(json["items"], names), props: propsOf(json, RESERVED) };
    case "map":
      if (json["values"] === undefined) throw new AvroSchemaError(`Map has no values type: ${formatJson(json)}`);
      return { type, values: parse(json["values"], names), props: propsOf(json, RESERVED) };
    default: {
      const schema = primitive(type, propsOf(json, RESERVED)) ?? names.findExact(type);
      if (schema === undefined) throw new AvroSchemaError(`Type not supported: ${type}`);
      return schema;
    }
  }
}

/** Nested types inherit the enclosing type's namespace by default. */
function inNamespace(json: JsonObject, names: AvroNames, parseNamed: (name: AvroName) => AvroSchema): AvroSchema {
  const outer = names.space;
  const name = names.qualify(
    requiredString(json, "name", "No name in schema"),
    optionalString(json, "namespace") ?? outer,
  );
  names.space = name.space;
  const schema = parseNamed(name);
  names.space = outer;
  return schema;
}

function parseRecord(json: JsonObject, names: AvroNames, name: AvroName, isError: boolean): AvroRecord {
  const record: AvroRecord = { type: "record", ...named(json, names, name, RESERVED), isError, fields: [] };
  names.add(record);
  const fields = json["fields"];
  if (!Array.isArray(fields)) throw new AvroSchemaError(`Record has no fields: ${formatJson(json)}`);
  record.fields = (fields as readonly AvroJson[]).map((field) => parseField(field, names));
  const seen = new Set<string>();
  for (const field of record.fields) {
    if (seen.has(field.name)) throw new AvroSchemaError(`Duplicate field ${field.name} in record ${name.full}`, false);
    seen.add(field.name);
  }
  return record;
}

function parseField(value: AvroJson, names: AvroNames): AvroField {
  const json: JsonObject =
    typeof value === "object" && !Array.isArray(value) && value !== null ? (value as JsonObject) : {};
  const name = requiredString(json, "name", "No field name");
  const type = json["type"];
  if (type === undefined) throw new AvroSchemaError(`No field type: ${formatJson(json)}`);
  if (typeof type === "string" && primitive(type, NO_PROPS) === undefined && names.find(type) === undefined) {
    throw new AvroSchemaError(
      `${formatJson(type)} is not a defined name. The type of the "${name}" field must be a defined name or a {"type": ...} expression.`,
    );
  }
  const schema = parse(type, names);
  const order = json["order"] === undefined ? "ASCENDING" : (optionalString(json, "order") ?? "").toUpperCase();
  if (!ORDERS.includes(order)) throw new AvroSchemaError(`Invalid field order: ${order}`, false);
  return {
    name: names.check(name),
    schema,
    default: defaultOf(json, schema),
    order,
    aliases: aliasesOf(json),
    doc: optionalString(json, "doc"),
    props: propsOf(json, FIELD_RESERVED),
  };
}

function defaultOf(json: JsonObject, { type }: AvroSchema): AvroJson | undefined {
  const value = json["default"];
  if ((type !== "float" && type !== "double") || typeof value !== "string") return value;
  // Java allows the suffix of its literals, as in "1.5f".
  const number = Number(value.replace(/(?<=[\d.])[dDfF]$/, ""));
  if (Number.isNaN(number) && value.trim() !== "NaN") throw new AvroSchemaError(`Not a number: ${value}`, false);
  return number;
}

function parseEnum(json: JsonObject, names: AvroNames, name: AvroName): AvroEnum {
  const list = json["symbols"];
  if (!Array.isArray(list)) throw new AvroSchemaError(`Enum has no symbols: ${formatJson(json)}`);
  const seen = new Set<string>();
  for (const symbol of list as readonly AvroJson[]) {
    if (typeof symbol !== "string") throw new AvroSchemaError("Null name");
    if (seen.has(names.check(symbol))) throw new AvroSchemaError(`Duplicate enum symbol: ${symbol}`);
    seen.add(symbol);
  }
  const symbols = [...seen];
  const defaultSymbol = optionalString(json, "default");
  if (defaultSymbol !== undefined && !symbols.includes(defaultSymbol)) {
    throw new AvroSchemaError(
      `The Enum Default: ${defaultSymbol} is not in the enum symbol set: [${symbols.join(", ")}]`,
    );
  }
  const schema: AvroEnum = { type: "enum", ...named(json, names, name, ENUM_RESERVED), symbols, defaultSymbol };
  names.add(schema);
  return schema;
}

function parseFixed(json: JsonObject, names: AvroNames, name: AvroName): AvroFixed {
  const size = json["size"];
  if (typeof size !== "number" || (size | 0) !== size) {
    throw new AvroSchemaError(`Invalid or no size: ${formatJson(json)}`);
  }
  if (size < 0) throw new AvroSchemaError(`Invalid fixed size: ${size}`, false);
  const schema: AvroFixed = { type: "fixed", ...named(json, names, name, RESERVED), size };
  names.add(schema);
  return schema;
}

function parseUnion(list: readonly AvroJson[], names: AvroNames): AvroUnion {
  const types = list.map((branch) => parse(branch, names));
  const seen = new Set<string>();
  for (const branch of types) {
    if (branch.type === "union") throw new AvroSchemaError("Nested union", false);
    const name = avroTypeName(branch);
    if (seen.has(name)) throw new AvroSchemaError(`Duplicate in union:${name}`, false);
    seen.add(name);
  }
  return { type: "union", types };
}

function named(
  json: JsonObject,
  names: AvroNames,
  name: AvroName,
  reserved: readonly string[],
): Omit<AvroFixed, "type" | "size"> {
  return {
    name: name.name,
    fullName: name.full,
    aliases: aliasesOf(json).map((alias) => names.qualify(alias, name.space).full),
    doc: optionalString(json, "doc"),
    props: propsOf(json, reserved),
  };
}

function aliasesOf(json: JsonObject): readonly string[] {
  const aliases = json["aliases"];
  if (aliases === undefined) return [];
  if (!Array.isArray(aliases)) throw new AvroSchemaError(`aliases not an array: ${formatJson(json)}`);
  return (aliases as readonly AvroJson[]).map((alias) => {
    if (typeof alias !== "string") throw new AvroSchemaError(`alias not a string: ${formatJson(alias)}`);
    return alias;
  });
}

function propsOf(json: JsonObject, reserved: readonly string[]): AvroProps {
  let props: { [key: string]: AvroJson } | undefined;
  for (const key of Object.keys(json)) {
    if (reserved.includes(key)) continue;
    // Use a null prototype because keys may collide with inherited properties.
    props ??= Object.create(null) as { [key: string]: AvroJson };
    props[key] = json[key] ?? null;
  }
  return props ?? NO_PROPS;
}

function primitive(type: string, props: AvroProps): AvroSchema | undefined {
  return (AVRO_PRIMITIVES as readonly string[]).includes(type) ? { type: type as AvroPrimitiveType, props } : undefined;
}

function requiredString(json: JsonObject, key: string, error: string): string {
  const text = optionalString(json, key);
  if (text === undefined) throw new AvroSchemaError(`${error}: ${formatJson(json)}`);
  return text;
}

function optionalString(json: JsonObject, key: string): string | undefined {
  const value = json[key];
  return typeof value === "string" ? value : undefined;
}
