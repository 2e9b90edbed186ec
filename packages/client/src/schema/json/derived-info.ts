import type { SchemaInfo } from "@pulsewire/protocol";
import { type AvroSchema, findIncompatibility } from "@pulsewire/protocol/internal";
import { avroInfo, parseWriterDefinition } from "../avro/avro-info.ts";
import type { InfoWithFallback } from "../register-schema.ts";
import { withAdapter } from "../schema-adapter.ts";
import { alignRecords } from "./align-records.ts";
import { avroOfJsonSchema } from "./avro-of-json-schema.ts";
import type { Describe } from "./describe-validator.ts";
import { sameShapeIn } from "./same-shape.ts";
import { withValidatorDefaults } from "./validator-defaults.ts";

/** Returns the declaration for a validator's JSON Schema. @throws TypeError naming a field that JSON cannot store */
export function derivedInfo(describe: Describe): InfoWithFallback {
  const plain = () => avroOfJsonSchema(describe());
  const merged = () => avroOfJsonSchema(describe(true), true);
  const inlined = () => avroInfo("JSON", withValidatorDefaults(merged) ?? merged().definition);
  const fallback = adaptable(avroInfo("JSON", plain().definition), inlined);
  const definition = withValidatorDefaults(plain);
  return definition === undefined ? fallback : adaptable({ ...avroInfo("JSON", definition), fallback }, inlined);
}

/**
 * Brokers pair the records of two unions by name, and a derived record is named after its position. Other names would
 * conflict with what topics and running consumers already have, so the names follow the topic's when they must.
 *
 * @param inlined returns a second form, with bigint defaults, and with the shared parts of intersections merged
 */
function adaptable(info: InfoWithFallback, inlined: () => SchemaInfo): InfoWithFallback {
  const compare = <R>(registered: SchemaInfo, use: (own: AvroSchema, other: AvroSchema) => R): R[] =>
    (registered.type === "JSON" ? [() => info, inlined] : []).flatMap((form) => {
      try {
        return [use(parseWriterDefinition(form()), parseWriterDefinition(registered))];
      } catch {
        // The topic's definition may not be Avro, or be too complex to compare. The broker's refusal then stands.
        return [];
      }
    });
  return withAdapter(info, {
    matches: (registered) => compare(registered, (own, other) => sameShapeIn(own, other)(own, other)).includes(true),
    alignWith: (registered) => {
      const forms = compare(registered, (own, other) => {
        const aligned = avroInfo("JSON", alignRecords(own, other));
        const parsed = parseWriterDefinition(aligned);
        return {
          aligned,
          conflicts: [findIncompatibility(parsed, other), findIncompatibility(other, parsed)].filter(Boolean).length,
        };
      });
      return forms.sort((a, b) => a.conflicts - b.conflicts)[0]?.aligned ?? info;
    },
  });
}
