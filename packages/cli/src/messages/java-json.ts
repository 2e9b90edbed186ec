import { checkValue } from "@pulsewire/client/internal";
import { type AvroRecord, type AvroSchema, isRecord } from "@pulsewire/protocol/internal";
import { isNonFinite } from "./scalar-json.ts";
import type { Warn } from "./warnings.ts";

const JAVA_PRIMITIVES = new Set(["boolean", "int", "long", "float", "double"]);

/** Checks a value against a JSON schema's definition, and accepts what the Java client writes. */
export function checkJson(definition: AvroSchema, json: unknown, warn: Warn): void {
  const missing: unknown[] = [];
  checkValue(definition, json, "json", (schema, value, path) => {
    // Java's definition requires a private primitive field, but its JSON has it only if there is a getter.
    const isOmitted = value === undefined && JAVA_PRIMITIVES.has(schema.type);
    if (isOmitted) missing.push(path.at(-1));
    return isOmitted || isJavaJson(schema, value);
  });
  for (const name of missing) warn(`field "${String(name)}" is missing, although the topic's schema requires it`);
}

/**
 * Whether the Java client may write this JSON for a type, although the definition says otherwise. It derives the
 * definition with Avro, but writes values with Jackson.
 */
function isJavaJson(schema: AvroSchema, json: unknown): boolean {
  if (json === undefined || json === null) return false;
  if (schema.type === "union") return schema.types.some((branch) => isJavaJson(branch, json));
  if (schema.type === "record") return isOpaqueRecord(schema);
  if (schema.type === "float" || schema.type === "double") return isNonFinite(json);
  const isNumber = typeof json === "number" || typeof json === "bigint";
  const { logicalType, "java-class": javaClass } = schema.props;
  if (logicalType === "decimal" || javaClass === "java.math.BigDecimal" || javaClass === "java.math.BigInteger") {
    return isNumber;
  }
  // A time is a number of seconds, a string, or an array such as [2025, 3, 1].
  if (typeof logicalType === "string" && /date|time/.test(logicalType)) {
    return isNumber || typeof json === "string" || Array.isArray(json);
  }
  if (javaClass === "java.lang.Character" || javaClass === "[C") return typeof json === "string";
  return schema.type === "array" && mapValuesOf(schema) !== undefined && isRecord(json);
}

/** Whether a record's fields say nothing about its JSON, as for Date, Object, Duration, JsonNode and every interface. */
export function isOpaqueRecord({ fields, fullName }: AvroRecord): boolean {
  return fields.length === 0 || /^(?:javax?|org\.joda|com\.fasterxml)\./.test(fullName);
}

/** Returns the type of a map's values. Java defines a map whose keys are not strings as an array of pairs. */
export function mapValuesOf(schema: AvroSchema): AvroSchema | undefined {
  if (schema.type === "map") return schema.values;
  if (schema.type !== "array" || schema.items.type !== "record") return undefined;
  // The usual Java client has its own copy of Avro, under a longer package name.
  const isPair = /(?:^|\.)org\.apache\.avro\.reflect\.Pair/.test(schema.items.fullName);
  return isPair ? schema.items.fields.find(({ name }) => name === "value")?.schema : undefined;
}

/** Returns the class that a type was derived from, if the schema names it. */
export function javaClassOf(schema: AvroSchema): string | undefined {
  if (schema.type === "record") return schema.fullName;
  const name = schema.type === "union" ? undefined : schema.props["java-class"];
  return typeof name === "string" ? name : undefined;
}
