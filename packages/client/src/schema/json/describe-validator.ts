import type { StandardValidator } from "@pulsewire/protocol/internal";
import type { JsonSchema } from "./avro-of-json-schema.ts";
import { describeValibot, valibotLimit } from "./describe-valibot.ts";
import { DEFAULT, FALLBACK, IS_INTERSECTION, NEVER, type Side, STAND_INS } from "./stand-ins.ts";
import { checkZodSize } from "./validator-size.ts";

const ADVICE: Readonly<Record<string, string>> = {
  zod: ' (only "zod" 4.2 and newer have it, not "zod/mini" or "zod/v3")',
  valibot: " (add it with toStandardJsonSchema() from @valibot/to-json-schema)",
};

/** The facts that Zod's JSON Schema omits or blurs, by type. */
const ZOD_DETAILS: Readonly<Record<string, JsonSchema>> = {
  undefined: NEVER,
  void: NEVER,
  default: DEFAULT,
  prefault: DEFAULT,
  catch: FALLBACK,
  intersection: { [IS_INTERSECTION]: true },
};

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
  if (vendor === "zod") checkZodSize(validator, "output");
}

/** Describes a validator for its Avro definition. Topics store the result, so it must not change between releases. */
export function describeOutput(validator: StandardValidator): JsonSchema {
  const { vendor } = validator["~standard"];
  try {
    // ArkType describes a Date as any value instead of throwing.
    if (vendor !== "arktype") return describe(validator, "output", vendor === "valibot" ? valibotLimit() : undefined);
  } catch (error) {
    if (error instanceof RangeError) throw error;
  }
  return describeLeniently(validator);
}

/** Describes a validator's output with the stand-ins. With a side, it describes that side with the details for a shape. */
export function describeLeniently(validator: StandardValidator, side?: Side): JsonSchema {
  const withOptions = (options?: object): JsonSchema => describe(validator, side ?? "output", options);
  const override = ({ zodSchema, jsonSchema }: ZodContext): void => {
    const { type } = zodSchema._zod.def;
    Object.assign(jsonSchema, STAND_INS.get(type), side && ZOD_DETAILS[type]);
  };
  const { vendor } = validator["~standard"];
  if (vendor === "zod" && side === "input") checkZodSize(validator, side);
  if (vendor === "zod") return withOptions({ unrepresentable: "any", override });
  if (vendor === "valibot") return describeValibot(withOptions, side);
  return withOptions(vendor === "arktype" ? { fallback: { default: arkTypeStandIn } } : undefined);
}

function arkTypeStandIn({ code, base, domain, proto }: ArkTypeContext): JsonSchema {
  return { ...base, ...STAND_INS.get(domain ?? proto?.name.toLowerCase() ?? code) };
}

function describe(validator: StandardValidator, side: Side, libraryOptions: object | undefined): JsonSchema {
  const converter = Object(validator["~standard"].jsonSchema);
  return converter[side]({ target: "draft-2020-12", ...(libraryOptions && { libraryOptions }) });
}
