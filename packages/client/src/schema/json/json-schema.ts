import { parseBoundedJson } from "@pulsewire/protocol";
import { InvalidConfigurationError } from "../../errors.ts";
import type { AvroDefinition } from "../avro/avro-definition.ts";
import { avroInfo } from "../avro/avro-info.ts";
import { textOf } from "../primitive/text-schemas.ts";
import type { Schema } from "../schema.ts";
import { explainStackOverflow } from "../stack-overflow.ts";
import { avroOfJsonSchema } from "./avro-of-json-schema.ts";
import { formatJson, parseJson } from "./json-text.ts";
import { type StandardValidator, validate } from "./standard-schema.ts";

/** What a JSON schema is made of: a definition, a validator or both. */
export interface JsonSchemaOptions {
  /**
   * The Avro definition that is registered for the topic, as an object or its JSON text. Default: what the validator says
   * of itself, where it can. `false` registers nothing: the broker takes the payloads for raw bytes.
   */
  readonly definition?: AvroDefinition | false | undefined;
  /**
   * Checks values when they are sent and when they are read, and gives them their type: a schema of Zod, Valibot, ArkType
   * or of whatever implements https://standardschema.dev. It has to answer at once.
   */
  readonly validator?: StandardValidator | undefined;
  /** Whether integers beyond 2^53 - 1 decode as bigints. Default true; false rounds them, as `JSON.parse` does. */
  readonly bigints?: boolean | undefined;
}

/**
 * Values as JSON.
 *
 * @throws InvalidConfigurationError when there is no definition and the validator cannot give one
 */
export function jsonSchema<T>({ definition, validator, bigints = true }: JsonSchemaOptions): Schema<T> {
  const registered = definition ?? definitionOf(validator);
  const parse = bigints ? parseJson : parseBoundedJson;
  return {
    info: registered === false ? undefined : avroInfo("JSON", registered),
    encode: (value) => Buffer.from(formatJson(validator === undefined ? value : validate(validator, value)), "utf8"),
    decode: (data) => {
      const value = parse(textOf(data));
      try {
        return (validator === undefined ? value : validate(validator, value)) as T;
      } catch (error) {
        throw explainStackOverflow(error);
      }
    },
  };
}

function definitionOf(validator: StandardValidator | undefined): AvroDefinition {
  const refuse = (given: string): InvalidConfigurationError =>
    new InvalidConfigurationError("JSON schema", [
      { option: "definition", given, expected: "an Avro definition, or false to register none" },
    ]);
  if (validator === undefined) throw refuse("nothing");
  const { jsonSchema: description, vendor } = validator["~standard"];
  if (description === undefined) throw refuse(`a ${vendor} validator that does not describe itself`);
  try {
    return avroOfJsonSchema(description.output({ target: "draft-2020-12" }));
  } catch (error) {
    throw refuse(`a ${vendor} validator, of which Avro has no definition: ${(error as Error).message}`);
  }
}
