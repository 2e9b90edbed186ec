import type { SchemaInfo } from "@pulsewire/protocol";
import { AvroSchemaError, hasAvroDefinition, reasonOf, unpackKeyValueSchema } from "@pulsewire/protocol/internal";
import { parsedAvroSchema } from "./avro/parsed-avro-schema.ts";
import { legacyJsonSchemaId } from "./legacy-json-schema.ts";
import { protobufRootMessage } from "./protobuf-native.ts";
import { invalidSchemaData } from "./schema-failure.ts";
import { schemaText } from "./schema-text.ts";

/** A parser error may quote the whole definition. */
const MAX_REASON_LENGTH = 300;

/**
 * Validates a definition against its type. An invalid JSON definition always gets an error with the parser's reason,
 * whereas Pulsar may not respond to the producer. A consumer with an invalid definition is refused even on an unused
 * topic, where Pulsar usually accepts it.
 *
 * @throws ServerFailure IncompatibleSchema, status 422
 */
export function validateSchemaData(schema: SchemaInfo): void {
  const { type, schemaData } = schema;
  if (hasAvroDefinition(schema)) validateStruct(schema);
  else if (type === "PROTOBUF_NATIVE") rootMessageOf(schemaData);
  else if (type === "STRING") validateString(schema);
  else if (type === "AUTO_CONSUME") throw invalidSchemaData(`Schema ${type} is a client-side schema type`);
  else if (type === "KEY_VALUE") {
    const { key, value } = keyValueOf(schema);
    validateSchemaData(key);
    validateSchemaData(value);
  } else if (type !== "NONE" && schemaData.length > 0) {
    throw invalidSchemaData(
      `Invalid schema definition data for primitive schemas :length of schema data should be zero, but ${schemaData.length} bytes is found`,
    );
  }
}

/** The Python client sends `null` as the definition. */
function validateString(schema: SchemaInfo): void {
  const text = schemaText(schema);
  if (text === "" || text === "null") return;
  throw invalidSchemaData(`Invalid schema definition data for string schema : '${text}'`);
}

/** @throws ServerFailure IncompatibleSchema if the definition is not a key-value pair */
export function keyValueOf(schema: SchemaInfo): { readonly key: SchemaInfo; readonly value: SchemaInfo } {
  try {
    return unpackKeyValueSchema(schema);
  } catch (error) {
    throw invalidSchemaData(`Invalid schema definition data for KEY_VALUE schema: ${reasonOf(error)}`);
  }
}

function validateStruct(schema: SchemaInfo): void {
  const { type, schemaData } = schema;
  try {
    const avro = parsedAvroSchema(schemaText(schema));
    if (type === "AVRO" && avro.type === "union") throw invalidSchemaData("Avro schema typed [UNION] is not supported");
  } catch (error) {
    if (!(error instanceof AvroSchemaError)) throw error;
    if (type === "JSON" && error.isParseError && legacyJsonSchemaId(schemaData) !== undefined) return;
    const reason = error.message.slice(0, MAX_REASON_LENGTH);
    throw invalidSchemaData(`Invalid schema definition data for ${type} schema: ${reason}`);
  }
}

/** Returns the root message of a PROTOBUF_NATIVE definition. @throws ServerFailure if the definition is invalid */
export function rootMessageOf(schemaData: Uint8Array): string {
  try {
    return protobufRootMessage(schemaData);
  } catch {
    throw invalidSchemaData("deserialize ProtobufNative Schema failed");
  }
}
