import type { SchemaInfo } from "@pulsewire/protocol";
import { isSameDefinition, type StandardValidator, type WhenMissing } from "@pulsewire/protocol/internal";
import { avroInfo, parseWriterDefinition } from "../avro/avro-info.ts";
import type { InfoWithFallback } from "../schema-adapter.ts";
import { withAdapter } from "../schema-adapter.ts";
import type { Shape } from "../shape/shape.ts";
import { shapeOfAvro } from "../shape/shape-of-avro.ts";
import { shapeOfValidator } from "../shape/shape-of-validator.ts";
import { avroOfJsonSchema } from "./avro-of-json-schema.ts";
import { DerivedAdapter, withShape } from "./derived-adapter.ts";
import { checkDescribable, describeOutput } from "./describe-validator.ts";
import { formatDefinition } from "./format-definition.ts";
import { addDefaults } from "./shape-defaults.ts";
import { withValidatorDefaults } from "./validator-defaults.ts";

/** A broker closes the connection if a request is much larger. */
const MAX_DEFINITION_BYTES = 5 * 1024 * 1024;
/** Describing a larger validator twice more would delay the start by seconds. */
const MAX_BYTES_WITH_SHAPE = 512 * 1024;

export interface Derived {
  readonly info: InfoWithFallback;
  /** The definition of the validator's output. Unlike `info`, it has no defaults that exist only for the broker. */
  readonly output: SchemaInfo;
}

/**
 * Derives a validator's declaration. Its Avro types are those that every release derives, so that all can share a topic.
 *
 * @throws UnstorableFieldError, or any other error if the validator cannot be described
 */
export function deriveInfo(validator: StandardValidator, whenMissing: WhenMissing | undefined): Derived {
  checkDescribable(validator);
  const translate = () => avroOfJsonSchema(describeOutput(validator));
  const plain = checkSize(avroInfo("JSON", translate().definition));
  const definition = withValidatorDefaults(translate);
  const output = definition === undefined ? plain : { ...checkSize(avroInfo("JSON", definition)), fallback: plain };
  const derived = (info: InfoWithFallback, avro: SchemaInfo, shape: Shape): Derived => ({
    info: withAdapter(info, new DerivedAdapter(shape, avro, output)),
    output,
  });
  const withoutShape = (): Derived => derived(output, output, shapeOfAvro(parseWriterDefinition(output)));
  if (output.schemaData.length > MAX_BYTES_WITH_SHAPE) return withoutShape();
  try {
    const parsed = parseWriterDefinition(output);
    const shape = shapeOfValidator(validator, whenMissing);
    addDefaults(parsed, shape);
    const avro = formatDefinition(parsed);
    const info = checkSize(withShape(avro, shape));
    return derived(isSameDefinition(info, output) ? output : { ...info, fallback: output }, avro, shape);
  } catch {
    // The shape is too complex, but the broker can still check the Avro types.
    return withoutShape();
  }
}

function checkSize(info: SchemaInfo): SchemaInfo {
  if (info.schemaData.length <= MAX_DEFINITION_BYTES) return info;
  throw new RangeError(`its Avro definition exceeds ${MAX_DEFINITION_BYTES} bytes`);
}
