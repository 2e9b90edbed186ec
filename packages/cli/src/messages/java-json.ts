import { checkValue } from "@pulsewire/client/internal";
import { type AvroSchema, isRecord } from "@pulsewire/protocol/internal";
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
  // Such as Date, Object, Duration, JsonNode and every interface.
  if (schema.type === "record") {
    return schema.fields.length === 0 || /^(?:javax?|org\.joda|com\.fasterxml)\./.test(schema.fullName);
  }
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
  // A map whose keys are not strings is defined as an array of pairs.
  const isPairs = schema.type === "array" && schema.items.type === "record";
  return isPairs && schema.items.fullName.startsWith("org.apache.avro.reflect.Pair") && isRecord(json);
}
