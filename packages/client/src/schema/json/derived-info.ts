import type { SchemaInfo } from "@pulsewire/protocol";
import { type AvroSchema, AvroSchemaError } from "@pulsewire/protocol/internal";
import { avroInfo, parseWriterDefinition } from "../avro/avro-info.ts";
import type { InfoWithFallback } from "../register-schema.ts";
import { withAdapter } from "../schema-adapter.ts";
import { alignRecords } from "./align-records.ts";
import { avroOfJsonSchema, type JsonSchema } from "./avro-of-json-schema.ts";
import { sameShapeIn } from "./same-shape.ts";
import { withValidatorDefaults } from "./validator-defaults.ts";

/** Returns the declaration for a validator's JSON Schema. @throws TypeError naming a field that JSON cannot store */
export function derivedInfo(describe: () => JsonSchema): InfoWithFallback {
  const fallback = adaptable(avroInfo("JSON", avroOfJsonSchema(describe()).definition));
  const definition = withValidatorDefaults(describe);
  return definition === undefined ? fallback : adaptable({ ...avroInfo("JSON", definition), fallback });
}

/**
 * Brokers pair the records of two unions by name, and a derived record is named after its position. Other names would
 * conflict with what topics and running consumers already have, so the names follow the topic's when they must.
 */
function adaptable(info: InfoWithFallback): InfoWithFallback {
  const compare = <R>(registered: SchemaInfo, use: (own: AvroSchema, other: AvroSchema) => R): R | undefined => {
    if (registered.type !== "JSON") return undefined;
    try {
      return use(parseWriterDefinition(info), parseWriterDefinition(registered));
    } catch (error) {
      // The topic's definition is not Avro, or is too complex to compare.
      if (error instanceof AvroSchemaError || error instanceof RangeError) return undefined;
      throw error;
    }
  };
  return withAdapter(info, {
    matches: (registered) => compare(registered, (own, other) => sameShapeIn(own, other)(own, other)) ?? false,
    alignWith: (registered) => compare(registered, (own, other) => avroInfo("JSON", alignRecords(own, other))) ?? info,
  });
}
