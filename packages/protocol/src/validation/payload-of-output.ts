import { formatValue } from "../internal/format-value.ts";
import { formatJson } from "../internal/json.ts";
import type { Schema } from "../schema-info/schema.ts";
import { MAX_UNPROVEN_LENGTH, type Plan } from "./planner.ts";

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
  plan: Plan,
  schema: Pick<Schema<unknown>, "decode">,
): Uint8Array | undefined {
  try {
    const json = formatValue(output);
    if (json.length > MAX_UNPROVEN_LENGTH) return undefined;
    // If the JSON is unchanged, a consumer would parse exactly what was just validated.
    return json === source || readsBack(output, json, plan, schema) ? encoder.encode(json) : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a schema certainly reads its validator's output back from the JSON of that output. */
export function readsBack(output: unknown, json: string, plan: Plan, schema: Pick<Schema<unknown>, "decode">): boolean {
  try {
    // Without an input, the plan checks every field that has a default. Zod does not validate defaults.
    if (plan.survives?.(output, undefined)) return true;
    return formatJson(schema.decode(encoder.encode(json))) === json;
  } catch {
    return false;
  }
}
