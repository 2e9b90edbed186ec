import {
  type AvroSchema,
  AvroSchemaError,
  findInvalidDefault,
  formatJson,
  parseAvroSchema,
  StepBudget,
} from "@pulsewire/protocol/internal";
import type { AvroDefinition } from "../avro/avro-definition.ts";
import { hasType, isObject } from "../avro/avro-values.ts";
import { defaultValue } from "../avro/default-value.ts";
import type { Translated } from "./avro-of-json-schema.ts";
import { recordsOf } from "./json-defaults.ts";

const DAY_MS = 86_400_000;

/** Returns a validator's Avro definition with its defaults, or undefined if it has none to register. */
export function withValidatorDefaults(translate: () => Translated): AvroDefinition | undefined {
  const { definition, defaults } = translate();
  if (defaults.length === 0) return undefined;
  const again = translate().defaults;
  for (const [index, { field, value }] of defaults.entries()) field.default = stable(value, again[index]?.value);
  try {
    fitDefaults({ definition, defaults });
    return definition;
  } catch (error) {
    if (error instanceof AvroSchemaError) return undefined;
    throw error;
  }
}

/**
 * Replaces random values and the current time with 0 or "". A validator reports only the result of a default such as
 * `() => randomUUID()`, which would register a new version at every start. The defaults of ArkType and `whenMissing`
 * get such a placeholder too. The validator still uses the real default.
 */
function stable(value: unknown, again: unknown): unknown {
  const part = (key: string | number, item: unknown): unknown => stable(item, Object(again)[key]);
  if (Array.isArray(value)) return value.map((item, index) => part(index, item));
  if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, part(key, item)]));
  if (typeof value === "number") return value !== again || isNow(value) || isNow(value * 1000) ? 0 : value;
  if (typeof value === "string") return value !== again || isNow(Date.parse(value)) ? "" : value;
  return value;
}

function isNow(timeMs: number): boolean {
  return Math.abs(timeMs - Date.now()) < 2 * DAY_MS;
}

/** Pulsar requires a default to match the first branch of a union, and rejects later producers if it does not. */
function fitDefaults({ definition, defaults }: Translated): void {
  const parse = () => {
    const root = parseAvroSchema(formatJson(definition));
    const records = new Map(recordsOf(root).map(({ name, fields }) => [name, fields]));
    return {
      root,
      fields: defaults.map(({ record, field }) => records.get(record)?.find(({ name }) => name === field.name)),
    };
  };
  const parsed = parse().fields;
  for (const [index, { field }] of defaults.entries()) {
    const schema = parsed[index]?.schema;
    if (schema?.type !== "union" || !Array.isArray(field.type)) continue;
    const fits = (branch: AvroSchema): boolean =>
      defaultValue({ schema: branch, default: field.default }, "json") !== undefined;
    const first = Math.max(0, schema.types.findIndex(fits));
    field.type = [field.type[first], ...field.type.toSpliced(first, 1)];
  }
  // Unions inside a default cannot be reordered, so such a default becomes a placeholder.
  const replaced = new Set<unknown>();
  for (;;) {
    const { root, fields } = parse();
    const invalid = findInvalidDefault(root);
    const field = invalid && defaults[fields.indexOf(invalid)]?.field;
    if (invalid === undefined || field === undefined) return;
    field.default = replaced.has(field) ? undefined : placeholder(invalid.schema, [], new StepBudget());
    replaced.add(field);
  }
}

/** Returns an empty value of a type. */
export function placeholder(
  schema: AvroSchema | undefined,
  parents: readonly AvroSchema[],
  budget: StepBudget,
): unknown {
  budget.spend();
  if (schema === undefined || parents.includes(schema)) return null;
  if (schema.type === "union") return placeholder(schema.types[0], parents, budget);
  if (schema.type !== "record") return [null, false, 0, "", [], {}].find((value) => hasType(schema, value, "json"));
  return Object.fromEntries(
    schema.fields.map((field) => [field.name, placeholder(field.schema, [...parents, schema], budget)]),
  );
}
