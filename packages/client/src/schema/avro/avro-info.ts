import { parseDefinitionJson, type SchemaInfo } from "@pulsewire/protocol";
import { InvalidConfigurationError } from "../../errors.ts";
import { textOf } from "../primitive/text-schemas.ts";
import type { AvroDefinition } from "./avro-definition.ts";

/** Internal properties that the Java client adds to every definition. */
const JAVA_PROPERTIES: SchemaInfo["properties"] = Object.freeze({
  __alwaysAllowNull: "true",
  __jsr310ConversionEnabled: "false",
});

/**
 * Builds the same SchemaInfo as the Java client for an Avro definition.
 *
 * @param definition an object, or a JSON string that is kept verbatim
 * @throws InvalidConfigurationError for invalid JSON
 */
export function avroInfo(type: "AVRO" | "JSON" | "PROTOBUF", definition: AvroDefinition): SchemaInfo {
  const text = typeof definition === "string" ? definition : JSON.stringify(definition);
  parseDefinition(text);
  return { name: "", type, schemaData: Buffer.from(text, "utf8"), properties: JAVA_PROPERTIES };
}

/** @throws InvalidConfigurationError if the definition is not valid JSON */
export function definitionOf({ schemaData }: Pick<SchemaInfo, "schemaData">): AvroDefinition {
  return parseDefinition(textOf(schemaData));
}

function parseDefinition(text: string): AvroDefinition {
  try {
    return parseDefinitionJson(text) as AvroDefinition;
  } catch (error) {
    const expected =
      error instanceof RangeError
        ? `a smaller schema (${error.message})`
        : "an Avro schema, as an object or a JSON string";
    const given = text.length > 100 ? `${text.slice(0, 100)}...` : text;
    throw new InvalidConfigurationError("schema", [{ option: "definition", given, expected }]);
  }
}
