import type { StandardValidator } from "@pulsewire/protocol/internal";
import type { JsonSchema } from "./avro-of-json-schema.ts";

/** How the types that JSON Schema lacks are stored. Any other, such as the result of a transform, is untyped. */
const STAND_INS: ReadonlyMap<unknown, JsonSchema> = new Map<unknown, JsonSchema>([
  ["date", { type: "string" }],
  ["bigint", { type: "integer" }],
  ["map", { unsupported: "a Map; use a record" }],
  ["set", { unsupported: "a Set; use an array" }],
  ["nan", { unsupported: "NaN; use null" }],
  ["symbol", { unsupported: "a symbol; use a string" }],
]);

interface ZodContext {
  readonly zodSchema: { readonly _zod: { readonly def: { readonly type: string; readonly defaultValue?: unknown } } };
  readonly jsonSchema: object;
}

interface ArkTypeContext {
  readonly code: string;
  readonly base: JsonSchema;
  readonly domain?: string;
  readonly proto?: { readonly name: string };
}

function overrideZod({ zodSchema, jsonSchema }: ZodContext): void {
  Object.assign(jsonSchema, STAND_INS.get(zodSchema._zod.def.type));
}

/** Zod leaves a bigint's default out of its JSON Schema. */
const ZOD_WITH_BIGINT_DEFAULTS = {
  unrepresentable: "any",
  override: (context: ZodContext) => {
    overrideZod(context);
    const { defaultValue } = context.zodSchema._zod.def;
    if (typeof defaultValue !== "bigint") return;
    const number = Number(defaultValue);
    Object.assign(context.jsonSchema, { default: Number.isSafeInteger(number) ? number : 0 });
  },
};

/** @param withBigintDefaults false for the form that released versions register */
export type Describe = (withBigintDefaults?: boolean) => JsonSchema;

/** Each library's own options for those types. */
const LIBRARY_OPTIONS: Readonly<Record<string, Record<string, unknown>>> = {
  zod: { unrepresentable: "any", override: overrideZod },
  valibot: {
    errorMode: "ignore",
    overrideSchema: ({ valibotSchema }: { readonly valibotSchema: { readonly type: string } }) =>
      STAND_INS.has(valibotSchema.type) ? { ...STAND_INS.get(valibotSchema.type) } : undefined,
  },
  arktype: {
    fallback: {
      default: ({ code, base, domain, proto }: ArkTypeContext) => ({
        ...base,
        ...STAND_INS.get(domain ?? proto?.name.toLowerCase() ?? code),
      }),
    },
  },
};

/** Returns a function that describes a validator's output as JSON Schema, or undefined if the validator cannot. */
export function describerOf(validator: StandardValidator): Describe | undefined {
  const { jsonSchema, vendor } = validator["~standard"];
  if (jsonSchema === undefined) return undefined;
  const plain = { target: "draft-2020-12" };
  const lenient = { ...plain, libraryOptions: LIBRARY_OPTIONS[vendor] };
  const complete = vendor === "zod" ? { ...plain, libraryOptions: ZOD_WITH_BIGINT_DEFAULTS } : lenient;
  // ArkType describes a Date as any value instead of throwing.
  if (vendor === "arktype") return () => jsonSchema.output(lenient);
  return (withBigintDefaults) => {
    try {
      // Tried first, so that what released versions registered stays the same.
      return jsonSchema.output(plain);
    } catch {
      return jsonSchema.output(withBigintDefaults ? complete : lenient);
    }
  };
}
