import {
  type AnyDefinition,
  type DefinitionParts,
  isDefinition,
  isFamily,
  partsOf,
  unregisteredSchema,
  type WithNames,
  wholeFamily,
  withoutDefinitions,
} from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../errors.ts";
import { type JsonSchemaOptions, jsonSchema } from "./json/json-schema.ts";
import { planOf } from "./plan/planner.ts";
import { exposingValidator } from "./publishing/exposed-validator.ts";
import type { Schema } from "./schema.ts";
import { acceptingAnySchema } from "./untyped-topic.ts";

/** Deriving an Avro definition is too slow to repeat for each tenant's topic. */
const schemas = new WeakMap<DefinitionParts, Schema<unknown>>();

/**
 * Returns the schema of a topic definition, with what it registers. It is the same object for all `named()` copies.
 *
 * @throws InvalidConfigurationError if JSON cannot store the validator's values
 */
export function schemaOfDefinition(parts: DefinitionParts): Schema<unknown> {
  const { validator, maxValidationBytes, avroDefinition, whenMissing } = parts;
  if (validator === undefined) return parts.schema;
  let schema = schemas.get(parts);
  if (schema === undefined) {
    const validation = { validator, maxValidationBytes };
    schema =
      avroDefinition === false
        ? acceptingAnySchema(exposingValidator(unregisteredSchema(validation, planOf, whenMissing), validation))
        : jsonSchema({ ...validation, definition: avroDefinition as JsonSchemaOptions["definition"] }, whenMissing);
    schemas.set(parts, schema);
  }
  return schema;
}

/**
 * Replaces the definitions in `topic` or `topics` with their names and a `schema`.
 *
 * @param subject names the options in an error
 * @throws InvalidConfigurationError if the options contradict the definition
 */
export function applyDefinition<Options>(subject: string, options: Options): WithNames<Options> {
  return withoutDefinitions(
    options,
    schemaOfDefinition,
    (problem) => new InvalidConfigurationError(subject, [problem]),
  );
}

/** @throws InvalidConfigurationError for a whole family, whose name would reach only its plain topic */
export function refuseFamily(call: string, topic: unknown): void {
  if (isFamily(topic)) throw new InvalidConfigurationError(`${call} arguments`, [wholeFamily("topic")]);
}

/** Returns the name of a topic that joins a consumer. @throws InvalidConfigurationError for a family, or another schema */
export function nameOfAdded(topic: string | AnyDefinition, schema: Schema<unknown>): string {
  if (!isDefinition(topic)) return topic;
  refuseFamily("addTopic()", topic);
  if (schemaOfDefinition(partsOf(topic)) === schema) return topic.name;
  const expected = "a name, or a named() copy of the consumer's definition";
  throw new InvalidConfigurationError("addTopic() arguments", [
    { option: "topic", given: "another definition", expected },
  ]);
}
