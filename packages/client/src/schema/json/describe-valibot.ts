import type { JsonSchema } from "./avro-of-json-schema.ts";
import { FALLBACK, NEVER, type Side, STAND_INS } from "./stand-ins.ts";
import { partCounter } from "./validator-size.ts";

interface ValibotSchema {
  readonly type: string;
  readonly wrapped?: ValibotSchema;
  readonly fallback?: unknown;
  readonly entries?: Readonly<Record<string, ValibotSchema>>;
}

interface Context {
  readonly valibotSchema: ValibotSchema;
  readonly jsonSchema: JsonSchema;
}

const NOT_NULL: JsonSchema = { type: ["boolean", "number", "string", "array", "object"] };

/** Returns options that only limit the size of a description. */
export function valibotLimit(): object {
  const countPart = partCounter();
  return { overrideSchema: ({ valibotSchema }: Context) => countPart(valibotSchema.type === "literal") };
}

/**
 * Describes a Valibot validator with the stand-ins. With a side, it also adds the details that a shape needs.
 *
 * @param describe calls the converter with these options
 */
export function describeValibot(describe: (options: object) => JsonSchema, side?: Side): JsonSchema {
  const countPart = partCounter();
  // The converter skips what nonOptional() and its relatives wrap. A further pass describes those as definitions.
  const skipped = new Map<ValibotSchema, string>();
  const unwrap = ({ type, wrapped }: ValibotSchema): JsonSchema | undefined => {
    if (!type.startsWith("non_") || wrapped === undefined) return undefined;
    const inner = (wrapped.type === "optional" && wrapped.wrapped) || wrapped;
    if (!skipped.has(inner)) skipped.set(inner, `wrapped${skipped.size}`);
    return { allOf: [{ $ref: `#/$defs/${skipped.get(inner)}` }, type === "non_optional" ? {} : NOT_NULL] };
  };
  const overrideSchema = (context: Context): JsonSchema | undefined => {
    const { valibotSchema } = context;
    countPart(valibotSchema.type === "literal");
    const result = STAND_INS.get(valibotSchema.type) ?? (side && (unwrap(valibotSchema) ?? detailsOf(context, side)));
    return result && { ...result };
  };
  for (;;) {
    const { size } = skipped;
    const definitions = size === 0 ? undefined : Object.fromEntries(Array.from(skipped, ([inner, id]) => [id, inner]));
    const result = describe({ errorMode: "ignore", overrideSchema, definitions });
    if (skipped.size === size) return result;
  }
}

function detailsOf({ valibotSchema: { type, entries }, jsonSchema }: Context, side: Side): JsonSchema | undefined {
  if (type === "undefined" || type === "void" || type === "never") return NEVER;
  const { anyOf, default: given, properties } = jsonSchema;
  // The default also replaces null.
  if (
    (type === "nullish" || type === "nullable") &&
    side === "output" &&
    (given ?? null) !== null &&
    Array.isArray(anyOf)
  ) {
    return { ...jsonSchema, anyOf: anyOf.slice(0, 1) };
  }
  // The hook does not see a fallback around a pipe, so the object's entries are checked.
  for (const [name, { fallback }] of Object.entries(entries ?? {})) {
    if (fallback !== undefined) Object.assign(Object(properties)[name] ?? {}, FALLBACK);
  }
  return undefined;
}
