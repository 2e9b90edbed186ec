import { parseDefinitionJson, type SchemaInfo } from "@pulsewire/protocol";
import { InvalidConfigurationError } from "../../errors.ts";
import { textOf } from "../primitive/text-schemas.ts";
import type { AvroDefinition } from "./avro-definition.ts";

/** Java adds these to every definition; that their names begin with two underscores says that they are its own. */
const JAVA_PROPERTIES: SchemaInfo["properties"] = Object.freeze({
  __alwaysAllowNull: "true",
  __jsr310ConversionEnabled: "false",
});

/**
 * What the broker is told of a schema with an Avro definition, as the Java client tells it.
 *
 * @param definition as an object, or as text, which is then kept as it is
 * @throws InvalidConfigurationError for text that is no JSON
 */
export function avroInfo(type: "AVRO" | "JSON" | "PROTOBUF", definition: AvroDefinition): SchemaInfo {
  const text = typeof definition === "string" ? definition : JSON.stringify(definition);
  parseDefinition(text);
  return { name: "", type, schemaData: Buffer.from(text, "utf8"), properties: JAVA_PROPERTIES };
}

/** The definition in a schema. @throws InvalidConfigurationError when it is no JSON */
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
        : "an Avro schema, as an object or as its JSON text";
    const given = text.length > 100 ? `${text.slice(0, 100)}...` : text;
    throw new InvalidConfigurationError("schema", [{ option: "definition", given, expected }]);
  }
}
