import {
  type AvroSchema,
  formatJson,
  isValidator,
  parseJson,
  parseLenientJson,
  planOf,
  type StandardValidator,
  showValue,
  silentLogger,
  validatingEncode,
  validatingParser,
  type WhenMissing,
  warnOnce,
} from "@pulsewire/protocol/internal";
import { InvalidConfigurationError } from "../../errors.ts";
import type { AvroDefinition } from "../avro/avro-definition.ts";
import { avroInfo, parseOwnDefinition } from "../avro/avro-info.ts";
import { checkValue } from "../avro/check-value.ts";
import { textOf } from "../primitive/text-schemas.ts";
import type { InfoWithFallback } from "../register-schema.ts";
import type { Schema } from "../schema.ts";
import { explainStackOverflow } from "../stack-overflow.ts";
import { derivedInfo } from "./derived-info.ts";
import { describerOf } from "./describe-validator.ts";
import { JsonDefaults } from "./json-defaults.ts";

const JSON_SCHEMA_WARNING =
  'the "definition" of Schema.json() is a JSON Schema, which a topic accepts from one producer at most; ' +
  'pass an Avro definition or a "validator"';

const ADVICE: Readonly<Record<string, string>> = {
  zod: ' (only "zod" 4.2 and newer have it, not "zod/mini" or "zod/v3")',
  valibot: " (add it with toStandardJsonSchema() from @valibot/to-json-schema)",
};

/** Options for a JSON schema. Provide a definition, a validator or both. */
export interface JsonSchemaOptions {
  /**
   * The Avro definition to register, as an object or JSON string. By default it is derived from the validator, if
   * possible. With `false`, no schema is registered and the broker treats payloads as raw bytes.
   *
   * An invalid record definition fails `createProducer()` or `subscribe()`. On receive, missing fields get their
   * defaults at any depth, including `null`, which the Java client omits. In a union of records, the field names must
   * identify the record. A validator's own defaults and optional fields take precedence, and `null` in an optional
   * field counts as missing.
   *
   * In a derived definition:
   *
   * - A date is a `string` (ISO 8601), a bigint is a `long`, and a tuple is an `array`.
   * - An unknown value, or the result of a transform, is a union of JSON's types.
   * - A name that Avro forbids, such as `content-type`, is omitted. The field is still sent, but the broker does not
   *   check changes to it.
   * - A random default or the current time becomes `0` or `""`, so that a restart adds no version. If the topic rejects
   *   the definition, a producer tries it without the `.default()` values, since the topic may have that form.
   * - The records of a union are named after their position. If the topic rejects that, the client declares an
   *   equivalent version of the topic's schema, or takes its record names. `admin.schemas` does neither.
   * - An intersection is untyped if a part has an id, so removing that id is an incompatible change.
   */
  readonly definition?: AvroDefinition | false | undefined;
  /**
   * Validates values on send and receive, and provides their type. Accepts any synchronous https://standardschema.dev
   * implementation, such as Zod, Valibot or ArkType. A send rejects if a consumer with the same validator would
   * reject or change the value. Dates and bigints are restored on receive.
   *
   * The payload holds the validator's output, with its defaults and coerced values, and without stripped keys. A field
   * that differs on every run, such as a generated timestamp, is allowed, and the consumer sets it again. `Map`, `Set`
   * and `NaN` are rejected.
   *
   * If a field also accepts the stored form, as `z.unknown()` does, a date arrives as a string and a small bigint as a
   * number. To give a date or bigint a fallback, coerce it: `z.coerce.date().catch(…)`.
   */
  readonly validator?: StandardValidator | undefined;
  /**
   * Whether to reject a value on send if it does not match the definition. Default false.
   *
   * Extra fields are allowed. Fields that are nullable or have a default may be omitted.
   */
  readonly validate?: boolean | undefined;
  /** Whether integers beyond 2^53 - 1 decode as bigints. Default true; false rounds them, as `JSON.parse` does. */
  readonly bigints?: boolean | undefined;
}

/**
 * Creates a JSON schema.
 *
 * @throws InvalidConfigurationError if there is no definition and none can be derived from the validator
 */
export function jsonSchema<T>(
  options: JsonSchemaOptions = { definition: false },
  whenMissing?: WhenMissing,
): Schema<T> {
  checkValidatorPlace(options);
  const { definition, validator, bigints = true, validate: isChecked = false } = options;
  const info = infoOf(definition ?? undefined, validator);
  if (isChecked && info === undefined) {
    throw new InvalidConfigurationError("JSON schema", [
      { option: "definition", given: "false", expected: "an Avro definition when validate is true" },
    ]);
  }
  const schema = info && parse(info, isChecked);
  const integers = bigints ? "unsafe" : "none";
  const defaults = schema && new JsonDefaults(schema, integers);
  const fill = (json: string): unknown => {
    const value = parseJson(json, integers);
    defaults?.fill(value);
    return value;
  };
  const repair = defaults?.repair.bind(defaults);
  const read: ReturnType<typeof validatingParser> =
    validator === undefined ? fill : validatingParser(validator, integers, repair, planOf);
  const toBytes = (json: string): Uint8Array => {
    // Checks what consumers will see: serialising turns a Date into a string and NaN into null.
    if (isChecked && schema !== undefined) checkValue(schema, parseJson(json, "unsafe"), "json");
    return Buffer.from(json, "utf8");
  };
  const invalidType = info !== undefined && schema === undefined ? rootTypeOf(info) : undefined;
  // Brokers accept some JSON Schemas from the first producer, so a test may pass where a restart would fail.
  if (invalidType === "object") warnOnce(silentLogger, "PULSEWIRE_JSON_SCHEMA", JSON_SCHEMA_WARNING);
  return {
    info,
    // Apache Pulsar never responds to a producer with such a definition.
    ...(info !== undefined && invalidType === "record" ? { load: async () => parseOwnDefinition(info) } : {}),
    encode:
      validator === undefined
        ? (value) => toBytes(formatJson(value))
        : validatingEncode(validator, read, toBytes, bigints ? planOf : undefined),
    decode: (data) => {
      try {
        return read(textOf(data), whenMissing) as T;
      } catch (error) {
        throw explainStackOverflow(error);
      }
    },
  };
}

/** @throws InvalidConfigurationError */
function checkValidatorPlace(options: JsonSchemaOptions): void {
  const invalid = (option: string, given: string, expected: string): InvalidConfigurationError =>
    new InvalidConfigurationError("JSON schema", [{ option, given, expected }]);
  if (isValidator(options)) throw invalid("options", "a validator", "an object, as in Schema.json({ validator })");
  const { definition, validator } = options;
  if (validator !== undefined) {
    if (isValidator(validator)) return;
    const expected = "a Standard Schema validator, such as z.object({ … }) from Zod 3.24 or newer";
    const given =
      typeof validator === "function" ? "a function (pass Order, not Order.safeParse)" : showValue(validator);
    throw invalid("validator", given, expected);
  }
  const [name] = Object.entries(options).find(([name, value]) => name !== "definition" && isValidator(value)) ?? [];
  if (name === undefined) {
    if (typeof options.validate !== "function") return;
    const remedy = 'pass the whole validator as "validator", as in Schema.json({ validator: Order })';
    if (!definition) throw invalid("validate", "a function", `true or false (${remedy})`);
    // With a definition, the function counts as true, and released programs run that way.
    warnOnce(silentLogger, "PULSEWIRE_IGNORED_OPTION", `Schema.json() never calls "validate"; ${remedy}`);
    return;
  }
  if (definition === undefined || (name === "validate" && !definition))
    throw invalid(name, "a validator", 'passed as "validator"');
  // Released programs run with this mistake.
  const message = `Schema.json() ignores the validator in "${name}"; pass it as "validator"`;
  warnOnce(silentLogger, "PULSEWIRE_IGNORED_OPTION", message);
}

function parse(info: InfoWithFallback, isRequired: boolean): AvroSchema | undefined {
  try {
    return parseOwnDefinition(info);
  } catch (error) {
    // Brokers also accept the JSON Schema format of old clients.
    if (isRequired) throw error;
    return undefined;
  }
}

function rootTypeOf({ schemaData }: InfoWithFallback): unknown {
  return Object(parseLenientJson(textOf(schemaData))).type;
}

function infoOf(
  given: JsonSchemaOptions["definition"],
  validator: StandardValidator | undefined,
): InfoWithFallback | undefined {
  if (given !== undefined) return given === false ? undefined : avroInfo("JSON", given);
  const invalid = (given: string): InvalidConfigurationError =>
    new InvalidConfigurationError("JSON schema", [
      { option: "definition", given, expected: "an Avro definition, or false to skip registration" },
    ]);
  if (validator === undefined) throw invalid("nothing");
  const { vendor } = validator["~standard"];
  const describe = describerOf(validator);
  if (describe === undefined) throw invalid(`a ${vendor} validator without JSON Schema support${ADVICE[vendor] ?? ""}`);
  try {
    return derivedInfo(describe);
  } catch (error) {
    throw invalid(`a ${vendor} validator that cannot be converted to Avro: ${(error as Error).message}`);
  }
}
