import type { SchemaInfo } from "@pulsewire/protocol";
import {
  type AvroSchema,
  formatJson,
  isValidator,
  parseAvroSchema,
  parseLenientJson,
} from "@pulsewire/protocol/internal";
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
 * @param definition an object, or a JSON string that is kept verbatim except for a byte order mark, which brokers reject
 * @throws InvalidConfigurationError for invalid JSON
 */
export function avroInfo(type: "AVRO" | "JSON" | "PROTOBUF", definition: AvroDefinition): SchemaInfo {
  if (isValidator(definition)) {
    const expected = "an Avro schema; a validator belongs in Schema.json({ validator })";
    throw new InvalidConfigurationError("schema", [{ option: "definition", given: "a validator", expected }]);
  }
  const text = checked(() =>
    typeof definition === "string" ? definition.replace(/^\uFEFF/, "") : formatJson(definition),
  );
  checked(() => parseLenientJson(text));
  return { name: "", type, schemaData: Buffer.from(text, "utf8"), properties: JAVA_PROPERTIES };
}

/**
 * Parses the user's definition. Older Java clients put a `$` into the names of inner classes, so that is allowed.
 *
 * @throws InvalidConfigurationError
 */
export function parseOwnDefinition({ schemaData }: SchemaInfo): AvroSchema {
  return checked(() => parseAvroSchema(textOf(schemaData), /^[A-Za-z_$][\w$]*$/));
}

/** Parses a definition from a broker. Any name is allowed, since the broker accepted it. @throws AvroSchemaError */
export function parseWriterDefinition({ schemaData }: SchemaInfo): AvroSchema {
  return parseAvroSchema(textOf(schemaData), /./);
}

function checked<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    const given = `an invalid one (${(error as Error).message.slice(0, 300)})`;
    throw new InvalidConfigurationError("schema", [
      { option: "definition", given, expected: "an Avro schema, as an object or a JSON string" },
    ]);
  }
}
