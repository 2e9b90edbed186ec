import { isRecord, parseDefinitionJson, unlessThrown } from "@pulsewire/protocol/internal";

type Test = (value: unknown) => boolean;
type Keywords = Readonly<Record<string, Test>>;

// Pulsar binds a JSON Schema to Jackson's classes for draft 3. Jackson ignores unknown keywords and coerces scalars.
const text: Test = (value) => typeof value !== "object" || value === null;
const flag: Test = (value) => Number.isInteger(value) || (text(value) && /^(true|false|)$/i.test(String(value)));
const number: Test = (value) => text(value) && typeof value !== "boolean" && !Number.isNaN(Number(value));
const count: Test = (value) => number(value) && Math.abs(Number(value)) < 2 ** 31;
const schemas: Test = (value) => Array.isArray(value) && value.every(isJsonSchema);
const schemasByName: Test = (value) => isRecord(value) && Object.values(value).every(isJsonSchema);
const schemaOrBoolean: Test = (value) => typeof value === "boolean" || isJsonSchema(value);

const ANY: Keywords = {
  id: text,
  $ref: text,
  $schema: text,
  title: text,
  description: text,
  default: text,
  required: flag,
  readonly: flag,
  disallow: schemas,
  extends: schemas,
  links: (value) => Array.isArray(value) && value.every(isRecord),
};
const ENUMERABLE: Keywords = { ...ANY, enum: (value) => Array.isArray(value) && value.every(text) };
const SCALAR: Keywords = { ...ENUMERABLE, format: (value) => typeof value === "string" || Number.isInteger(value) };
const NUMBER: Keywords = {
  ...SCALAR,
  minimum: number,
  maximum: number,
  multipleOf: number,
  exclusiveMinimum: flag,
  exclusiveMaximum: flag,
};

const KEYWORDS_BY_TYPE: ReadonlyMap<unknown, Keywords> = new Map(
  Object.entries<Keywords>({
    any: ANY,
    null: ANY,
    boolean: SCALAR,
    number: NUMBER,
    integer: { ...NUMBER, divisibleBy: count },
    string: { ...SCALAR, minLength: count, maxLength: count, pattern: text },
    array: {
      ...ENUMERABLE,
      oneOf: Array.isArray,
      items: (value) => schemas(value) || isJsonSchema(value),
      additionalItems: schemaOrBoolean,
      minItems: count,
      maxItems: count,
      uniqueItems: flag,
    },
    object: {
      ...ENUMERABLE,
      oneOf: Array.isArray,
      properties: schemasByName,
      patternProperties: schemasByName,
      additionalProperties: schemaOrBoolean,
      dependencies: isRecord,
    },
  }),
);

/**
 * Returns the `id` of a JSON Schema, the format clients used before protocol version 13. Returns undefined if the data
 * is not one that Pulsar can read, such as a later draft with a list in `required`.
 */
export function legacyJsonSchemaId(schemaData: Uint8Array): { readonly id: string | undefined } | undefined {
  const json = unlessThrown(() => parseDefinitionJson(Buffer.from(schemaData).toString("utf8")));
  if (json === undefined || !isJsonSchema(json)) return undefined;
  const { id } = Object(json);
  return { id: typeof id === "string" ? id : undefined };
}

function isJsonSchema(json: unknown): boolean {
  // Java treats null as an empty schema.
  if (!isRecord(json)) return json === null;
  const keywords = KEYWORDS_BY_TYPE.get(json["type"]);
  if (keywords === undefined) return false;
  return Object.entries(json).every(
    ([name, value]) => value === null || !Object.hasOwn(keywords, name) || keywords[name]?.(value),
  );
}
