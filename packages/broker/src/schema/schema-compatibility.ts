import type { SchemaInfo } from "@pulsewire/protocol";
import {
  type AvroSchema,
  AvroSchemaError,
  findIncompatibility,
  hasAvroDefinition,
  producerCheckOf,
  versionsToCheck,
} from "@pulsewire/protocol/internal";
import { avroText } from "./avro/avro-text.ts";
import { parsedAvroSchema } from "./avro/parsed-avro-schema.ts";
import type { SchemaCompatibilityStrategy } from "./compatibility-strategy.ts";
import { legacyJsonSchemaId } from "./legacy-json-schema.ts";
import { incompatible } from "./schema-failure.ts";
import { schemaText } from "./schema-text.ts";
import { keyValueOf, rootMessageOf } from "./validate-schema-data.ts";

/**
 * Checks a schema against existing versions of the same type (oldest first), as Pulsar does. Non-transitive strategies
 * check only the latest version.
 *
 * @throws ServerFailure IncompatibleSchema
 */
export function checkCompatible(
  existing: readonly SchemaInfo[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
): void {
  if (schema.type === "JSON") checkJson(existing, schema, strategy);
  else if (hasAvroDefinition(schema)) checkAvro(existing, schema, strategy);
  else if (schema.type === "PROTOBUF_NATIVE") checkProtobufNative(existing, schema, strategy);
  else if (schema.type === "KEY_VALUE") checkKeyValue(existing, schema, strategy);
  else if (producerCheckOf(strategy).alwaysFails) {
    throw incompatible("Schema compatibility strategy is ALWAYS_INCOMPATIBLE");
  }
}

function checkAvro(existing: readonly SchemaInfo[], schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): void {
  const check = producerCheckOf(strategy);
  const newestFirst = versionsToCheck(check, existing.map(parsed)).toReversed();
  const next = parsed(schema);
  for (const old of newestFirst) {
    if (check.alwaysFails) throw unreadable(old, next, strategy);
    if (check.forward) requireReadable(next, old, strategy);
    if (check.backward) requireReadable(old, next, strategy);
  }
}

function parsed(schema: SchemaInfo): AvroSchema {
  try {
    return parsedAvroSchema(schemaText(schema));
  } catch (error) {
    if (!(error instanceof AvroSchemaError)) throw error;
    throw incompatible(`org.apache.avro.SchemaParseException: ${error.message}`);
  }
}

function requireReadable(writer: AvroSchema, reader: AvroSchema, strategy: SchemaCompatibilityStrategy): void {
  let isReadable = false;
  try {
    isReadable = findIncompatibility(writer, reader) === undefined;
  } catch (error) {
    // A RangeError means that the definitions are too complex to compare.
    if (!(error instanceof AvroSchemaError || error instanceof RangeError)) throw error;
  }
  if (!isReadable) throw unreadable(writer, reader, strategy);
}

function unreadable(writer: AvroSchema, reader: AvroSchema, strategy: SchemaCompatibilityStrategy): Error {
  return incompatible(
    `Error during schema compatibility check with strategy ${strategy}: org.apache.avro.SchemaValidationException: Unable to read schema: \n${avroText(writer)}\nusing schema:\n${avroText(reader)}`,
  );
}

/** Old clients send JSON Schemas, which are compared by id only. */
function checkJson(existing: readonly SchemaInfo[], schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): void {
  const [old] = existing;
  // Pulsar applies this rule only when comparing with a single schema. Otherwise it assumes Avro.
  const mayBeLegacy = old !== undefined && existing.length === 1 && producerCheckOf(strategy).versions !== "all";
  const wasAvro = !mayBeLegacy || isAvro(old);
  const isNowAvro = !mayBeLegacy || isAvro(schema);
  if (wasAvro && isNowAvro) checkAvro(existing, schema, strategy);
  if (isNowAvro || old === undefined) return;
  const next = legacyJsonSchemaId(schema.schemaData);
  if (next === undefined) throw incompatible("Unknown schema format");
  const previous = wasAvro ? undefined : legacyJsonSchemaId(old.schemaData);
  // An existing schema without an id is incompatible with everything.
  if (previous !== undefined && (previous.id === undefined || previous.id !== next.id)) {
    throw incompatible(`Incompatible Schema from ${schemaText(old)} + to ${schemaText(schema)}`);
  }
}

function isAvro(schema: SchemaInfo): boolean {
  try {
    parsedAvroSchema(schemaText(schema));
    return true;
  } catch (error) {
    if (!(error instanceof AvroSchemaError)) throw error;
    // Invalid Avro is still Avro: the caller parses it again and reports the error.
    return !error.isParseError;
  }
}

function checkProtobufNative(
  existing: readonly SchemaInfo[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
): void {
  const next = rootMessageOf(schema.schemaData);
  const check = producerCheckOf(strategy);
  for (const old of versionsToCheck(check, existing)) {
    if (check.alwaysFails) throw incompatible("Unknown SchemaCompatibilityStrategy.");
    const previous = rootMessageOf(old.schemaData);
    if (previous !== next) {
      throw incompatible(
        `Protobuf root message change is not allowed under the '${strategy}' strategy. Original message name: '${previous}', new message name: '${next}'.`,
      );
    }
  }
}

function checkKeyValue(
  existing: readonly SchemaInfo[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
): void {
  if (producerCheckOf(strategy).versions === "none") return;
  const next = keyValueOf(schema);
  const previous = existing.map(keyValueOf);
  for (const { key, value } of previous) {
    if (key.type !== next.key.type || value.type !== next.value.type) {
      throw incompatible(
        `Key schemas or Value schemas are different schema type, from key schema type is ${nameOf(key)} and to key schema is ${nameOf(next.key)}, from value schema is ${nameOf(value)} and to value schema is ${nameOf(next.value)}`,
      );
    }
  }
  // Pulsar passes the key and value schemas newest first, so non-transitive strategies check the oldest one.
  const halves = previous.toReversed();
  checkCompatible(
    halves.map(({ key }) => key),
    next.key,
    strategy,
  );
  checkCompatible(
    halves.map(({ value }) => value),
    next.value,
    strategy,
  );
}

function nameOf({ type }: SchemaInfo): string {
  return type === "NONE" ? "BYTES" : type;
}
