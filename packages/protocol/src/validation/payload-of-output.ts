import { formatJson } from "../internal/json.ts";
import type { Schema } from "../schema-info/schema.ts";
import { type JsonPlan, survives } from "./json-plan.ts";
import { MAX_UNPROVEN_LENGTH } from "./validated-json.ts";

const encoder = /* @__PURE__ */ new TextEncoder();

/**
 * Encodes a value that was just read from JSON and validated, without validating it as new input. Returns undefined if
 * a consumer might read something else. The schema's `encode` must then decide.
 *
 * @param source the JSON that the validator's output came from
 */
export function payloadOfOutput(
  output: unknown,
  source: string,
  plan: JsonPlan,
  schema: Pick<Schema<unknown>, "decode">,
): Uint8Array | undefined {
  try {
    const json = formatJson(output);
    if (json.length > MAX_UNPROVEN_LENGTH) return undefined;
    const payload = encoder.encode(json);
    // The JSON is unchanged, so a consumer would parse exactly what was just validated.
    if (json === source) return payload;
    // Without an input, the plan checks every field that has a default. Zod does not validate defaults.
    if (plan.isPure && survives(plan, output, undefined)) return payload;
    return formatJson(schema.decode(payload)) === json ? payload : undefined;
  } catch {
    return undefined;
  }
}
