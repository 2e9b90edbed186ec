import { branchName, indexOfExactLong, isWrapped } from "@pulsewire/client/internal";
import { type AvroRecord, type AvroSchema, type AvroUnion, isRecord, nearestName } from "@pulsewire/protocol/internal";
import { fromBase64 } from "./base64.ts";
import {
  dateFromJson,
  doubleFromJson,
  floatFromJson,
  isNonFinite,
  longFromJson,
  stringFromJson,
} from "./scalar-json.ts";
import type { Warn } from "./warnings.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Converts JSON to the values that the client encodes as Avro: bigints, Buffers and Dates. Leaves a mismatch as it is, so
 * that the encoder names the field.
 *
 * @param path has no indexes or map keys, so that one cause gives one warning
 * @throws TypeError for a field that the schema lacks, or a number that is out of range
 */
export function avroFromJson(schema: AvroSchema, json: unknown, warn: Warn, path = ""): unknown {
  if (schema.type === "union") return fromUnion(schema, json, warn, path);
  if (!fits(schema, json)) return json;
  if (schema.type === "record") return fromRecord(schema, json as Fields, warn, path);
  if (schema.type === "array") {
    return (json as unknown[]).map((item) => avroFromJson(schema.items, item, warn, `${path}[]`));
  }
  const name = path === "" ? undefined : `field "${path}"`;
  if (schema.type === "map") {
    const entries = Object.entries(json as Fields).map(([key, value]) => [
      stringFromJson(key, warn, name),
      avroFromJson(schema.values, value, warn, `${path}[]`),
    ]);
    return Object.fromEntries(entries);
  }
  const logicalType = schema.props["logicalType"];
  if (schema.type === "string") return stringFromJson(json as string, warn, name);
  if (schema.type === "long" && logicalType === "timestamp-millis") return dateFromJson(json, warn, name);
  if (schema.type === "long") return longFromJson(json);
  if (schema.type === "float") return floatFromJson(json, warn, name);
  if (schema.type === "double") return doubleFromJson(json, name);
  if (isBinary(schema)) return fromBase64(json) ?? json;
  return json;
}

/** Returns the paths of a definition's string fields and binary fields, which look the same in JSON. */
export function textPaths(schema: AvroSchema): ReadonlyMap<string, "string" | "bytes"> {
  const paths = new Map<string, "string" | "bytes">();
  const seen = new Set<AvroRecord>();
  const visit = (type: AvroSchema, path: string): void => {
    if (type.type === "string" || isBinary(type))
      paths.set(path, paths.get(path) ?? (isBinary(type) ? "bytes" : "string"));
    else if (type.type === "union") for (const branch of type.types) visit(branch, path);
    else if (type.type === "array") visit(type.items, `${path}[]`);
    else if (type.type === "map") visit(type.values, `${path}[]`);
    else if (type.type === "record" && !seen.has(type)) {
      seen.add(type);
      for (const field of type.fields) visit(field.schema, join(path, field.name));
    }
  };
  visit(schema, "");
  return paths;
}

function fromRecord({ fields }: AvroRecord, json: Fields, warn: Warn, path: string): Fields {
  const entries: [string, unknown][] = [];
  for (const [name, value] of Object.entries(json)) {
    const field =
      fields.find((each) => each.name === name) ??
      fields.find((each) => each.aliases.includes(name) && !Object.hasOwn(json, each.name));
    if (field === undefined) {
      const nearest = nearestName(
        name,
        fields.map((each) => each.name),
      );
      const remedy = nearest === undefined ? "; remove it, or add it to the schema" : `: did you mean "${nearest}"?`;
      throw new TypeError(`the topic's schema has no field "${join(path, name)}"${remedy}`);
    }
    entries.push([field.name, avroFromJson(field.schema, value, warn, join(path, name))]);
  }
  return Object.fromEntries(entries);
}

function fromUnion(union: AvroUnion, json: unknown, warn: Warn, path: string): unknown {
  const { types } = union;
  // A value is wrapped as { typeName: value } if the branches look alike. Avro's own JSON wraps every value.
  const [name, ...others] = isRecord(json) ? Object.keys(json) : [];
  const named = name === undefined || others.length > 0 ? undefined : types.find((type) => branchName(type) === name);
  if (name !== undefined && named !== undefined) {
    const convert = (): unknown => avroFromJson(named, (json as Fields)[name], warn, path);
    if (isWrapped(union)) return { [name]: convert() };
    if (!types.some((type) => hasMember(type, name))) return convert();
  }
  // "NaN" is a number only where it cannot be a string.
  const branch =
    (isNonFinite(json) && types.find(({ type }) => type === "string")) || types.find((type) => fits(type, json));
  if (branch === undefined || isWrapped(union)) return json;
  return avroFromJson(types[indexOfExactLong(types, branch, json)] ?? branch, json, warn, path);
}

function hasMember(schema: AvroSchema, name: string): boolean {
  return schema.type === "map" || (schema.type === "record" && schema.fields.some((field) => field.name === name));
}

function isBinary(schema: AvroSchema): boolean {
  return (schema.type === "bytes" || schema.type === "fixed") && schema.props["logicalType"] !== "decimal";
}

function fits(schema: AvroSchema, json: unknown): boolean {
  const { type } = schema;
  if (type === "array") return Array.isArray(json);
  if (type === "map" || type === "record") return isRecord(json);
  if (type === "float" || type === "double") {
    return typeof json === "number" || typeof json === "bigint" || isNonFinite(json);
  }
  if (type === "enum") return schema.symbols.includes(json as string);
  if (type === "string" || type === "bytes" || type === "fixed") return typeof json === "string";
  if (type !== "int" && type !== "long") return false;
  if (typeof json === "string") return "logicalType" in schema.props;
  return type === "int" ? typeof json === "number" && (json | 0) === json : typeof longFromJson(json) === "bigint";
}

function join(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}
