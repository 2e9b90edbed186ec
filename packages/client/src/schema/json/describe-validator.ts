import type { StandardValidator } from "@pulsewire/protocol/internal";
import type { JsonSchema } from "./avro-of-json-schema.ts";
import { checkZodSize, partCounter } from "./validator-size.ts";

/** Our own keywords in the result of {@link describeSide}. */
export const ACCEPTS_NULL = "x-accepts-null";
export const IS_INTERSECTION = "x-intersection";

type Side = "input" | "output";

const TARGET = "draft-2020-12";
const NEVER: JsonSchema = { not: {} };
/** A shape needs only the fact that there is a default. */
const DEFAULT: JsonSchema = { default: true };
const FALLBACK: JsonSchema = { ...DEFAULT, [ACCEPTS_NULL]: true };

const ADVICE: Readonly<Record<string, string>> = {
  zod: ' (only "zod" 4.2 and newer have it, not "zod/mini" or "zod/v3")',
  valibot: " (add it with toStandardJsonSchema() from @valibot/to-json-schema)",
};

/** How the types that JSON Schema lacks are stored. Any other, such as the result of a transform, is untyped. */
const STAND_INS: ReadonlyMap<unknown, JsonSchema> = new Map<unknown, JsonSchema>([
  ["date", { type: "string" }],
  ["bigint", { type: "integer" }],
  ["map", { unsupported: "a Map; use a record" }],
  ["set", { unsupported: "a Set; use an array" }],
  ["nan", { unsupported: "NaN; use null" }],
  ["symbol", { unsupported: "a symbol; use a string" }],
]);

/** The facts that Zod's JSON Schema omits or blurs, by type. */
const ZOD_DETAILS: Readonly<Record<string, JsonSchema>> = {
  undefined: NEVER,
  void: NEVER,
  default: DEFAULT,
  prefault: DEFAULT,
  catch: FALLBACK,
  intersection: { [IS_INTERSECTION]: true },
};

interface ValibotContext {
  readonly valibotSchema: {
    readonly type: string;
    readonly entries?: Readonly<Record<string, { readonly fallback?: unknown }>>;
  };
  readonly jsonSchema: JsonSchema;
}

interface ZodContext {
  readonly zodSchema: { readonly _zod: { readonly def: { readonly type: string } } };
  readonly jsonSchema: object;
}

interface ArkTypeContext {
  readonly code: string;
  readonly base: JsonSchema;
  readonly domain?: string;
  readonly proto?: { readonly name: string };
}

/** @throws TypeError if the validator has no JSON Schema, or RangeError if it would be too large */
export function checkDescribable(validator: StandardValidator): void {
  const { jsonSchema, vendor } = validator["~standard"];
  if (jsonSchema === undefined) throw new TypeError(`it has no JSON Schema support${ADVICE[vendor] ?? ""}`);
  if (vendor === "zod") checkZodSize(validator);
}

/** Describes a validator for its Avro definition. Topics store the result, so it must not change between releases. */
export function describeOutput(validator: StandardValidator): JsonSchema {
  const { vendor } = validator["~standard"];
  try {
    // ArkType describes a Date as any value instead of throwing.
    if (vendor !== "arktype")
      return describe(validator, "output", vendor === "valibot" ? { overrideSchema: partCounter() } : undefined);
  } catch (error) {
    if (error instanceof RangeError) throw error;
  }
  return describe(validator, "output", libraryOptions(vendor));
}

/** Describes what a validator accepts or returns, for its shape. */
export function describeSide(validator: StandardValidator, side: Side): JsonSchema {
  return describe(validator, side, libraryOptions(validator["~standard"].vendor, side));
}

function describe(validator: StandardValidator, side: Side, options: object | undefined): JsonSchema {
  const converter = Object(validator["~standard"].jsonSchema);
  return converter[side in converter ? side : "output"]({
    target: TARGET,
    ...(options && { libraryOptions: options }),
  });
}

/** Returns a library's options for the stand-ins. With a side, they also add the details that a shape needs. */
function libraryOptions(vendor: string, side?: Side): object | undefined {
  if (vendor === "zod") {
    const override = ({ zodSchema, jsonSchema }: ZodContext): void => {
      const { type } = zodSchema._zod.def;
      Object.assign(jsonSchema, STAND_INS.get(type), side && ZOD_DETAILS[type]);
    };
    return { unrepresentable: "any", override };
  }
  if (vendor === "valibot") {
    const countPart = partCounter();
    const overrideSchema = (context: ValibotContext): JsonSchema | undefined => {
      countPart();
      const result = STAND_INS.get(context.valibotSchema.type) ?? (side && valibotDetails(context, side));
      return result && { ...result };
    };
    return { errorMode: "ignore", overrideSchema };
  }
  const standIn = ({ code, base, domain, proto }: ArkTypeContext): JsonSchema => ({
    ...base,
    ...STAND_INS.get(domain ?? proto?.name.toLowerCase() ?? code),
  });
  return vendor === "arktype" ? { fallback: { default: standIn } } : undefined;
}

function valibotDetails(
  { valibotSchema: { type, entries }, jsonSchema }: ValibotContext,
  side: Side,
): JsonSchema | undefined {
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
