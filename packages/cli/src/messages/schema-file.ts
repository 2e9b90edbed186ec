// Reads schema files: those of `schemas show` and `list`, of `pulsar-admin schemas upload` and `get`, and of the REST API.
import type { SchemaInfo } from "@pulsewire/protocol";
import { formatJson, isRecord, isSchemaType, packKeyValue, parseJson } from "@pulsewire/protocol/internal";
import { formatWithDecimals, parseWithDecimals, splitObjects } from "./json-text.ts";
import { schemaFromJson } from "./schema-json.ts";
import type { Warn } from "./warnings.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Returns each version in a file, in order. */
export function schemasOfFile(text: string, warn: Warn): SchemaInfo[] {
  if (text.trim() === "") throw new Error("the input is empty");
  return splitObjects(text).map((object) => {
    const fields = fieldsOf(parseJson(object));
    if (fields["type"] === "BYTES") throw new Error("BYTES is the default, and is not registered");
    if ("schema" in fields && !isSchemaType(String(fields["type"]))) {
      throw new Error(`"type" must be a schema type such as "AVRO", got ${formatJson(fields["type"] ?? null)}`);
    }
    // For Apache Pulsar, a default of 0 instead of 0.0 makes another schema.
    const info = schemaFromJson({ ...fields, ...definitionIn(fieldsOf(parseWithDecimals(object)), warn) });
    if (info === undefined) throw new Error("for an Avro definition, add --type avro or --type json");
    return info;
  });
}

function fieldsOf(json: unknown): Fields {
  if (!isRecord(json)) return {};
  return isRecord(json["schemaInfo"]) ? json["schemaInfo"] : json;
}

/** Returns the definition as `schemas show` prints it. */
function definitionIn(fields: Fields, warn: Warn): Fields {
  const { type, schema, data, definition, definitionBase64 } = fields;
  if (typeof type !== "string" || !isSchemaType(type)) return {};
  // With --all-version, pulsar-admin prints the exact bytes.
  const exact = "schemaDefinition" in fields ? schema : definitionBase64;
  if (exact !== undefined) return { schema: undefined, definition: definition ?? undefined, definitionBase64: exact };
  const given = definition ?? schema ?? data ?? "";
  if (type !== "KEY_VALUE") {
    if (typeof given === "string") return { definition: given };
    return { definition: formatWithDecimals(isPrinted(fields) ? withNullDefaults(given, warn) : given) };
  }
  const pair = typeof given === "string" ? parseWithDecimals(given || "{}") : given;
  if (!isRecord(pair) || !("key" in pair && "value" in pair)) {
    throw new Error('a KEY_VALUE definition must be {"key":…,"value":…}, with "" for a primitive type');
  }
  const bytes = packKeyValue({ key: halfOf(pair["key"], warn), value: halfOf(pair["value"], warn) });
  return { schema: undefined, definition: undefined, definitionBase64: Buffer.from(bytes).toString("base64") };
}

function halfOf(half: unknown, warn: Warn): Buffer {
  const definition = isRecord(half) && isPrinted(half) ? withNullDefaults(half["schema"], warn) : half;
  // Any other string is the name of an Avro type.
  const isText = typeof definition === "string" && /^\s*(?:[{["]|$)/.test(definition);
  return Buffer.from(isText ? definition : formatWithDecimals(definition));
}

/** Whether `pulsar-admin schemas get` printed this. A file for `upload` cannot have a name. */
function isPrinted(fields: Fields): boolean {
  return "name" in fields && "schema" in fields;
}

/** The pulsar-admin of 4.0 omits every null. Without its default, an optional field would break compatibility. */
function withNullDefaults(definition: unknown, warn: Warn): unknown {
  if (!isRecord(definition) || formatJson(definition).includes('"default":null')) return definition;
  const restore = (type: unknown): unknown => {
    if (Array.isArray(type)) return type.map(restore);
    if (!isRecord(type)) return type;
    const nested = ["items", "values"].filter((name) => name in type).map((name) => [name, restore(type[name])]);
    const fields = Array.isArray(type["fields"]) ? { fields: type["fields"].map(restoreField) } : {};
    return { ...type, ...Object.fromEntries(nested), ...fields };
  };
  const restoreField = (field: unknown): unknown => {
    if (!isRecord(field)) return field;
    const restored = { ...field, type: restore(field["type"]) };
    if ("default" in field || [field["type"]].flat()[0] !== "null") return restored;
    warn(
      'older versions of pulsar-admin omit "default": null, so each field whose first type is null gets it back; ' +
        "get --all-version prints the exact definition",
    );
    return { ...restored, default: null };
  };
  return restore(definition);
}
