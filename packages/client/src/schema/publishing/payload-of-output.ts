import { formatJson, formatValue, unlessThrown } from "@pulsewire/protocol/internal";
import { MAX_UNPROVEN_LENGTH, type ValidatorPlan } from "../plan/planner.ts";
import type { Schema } from "../schema.ts";

/**
 * Encodes a value that was just read from JSON and validated, without validating it as new input. Returns undefined if
 * a consumer might read something else. The schema's `encode` must then decide.
 *
 * @param source the JSON that the validator's output came from
 */
export function payloadOfOutput(
  output: unknown,
  source: string,
  plan: ValidatorPlan,
  schema: Pick<Schema<unknown>, "decode">,
): Uint8Array | undefined {
  const json = unlessThrown(() => formatValue(output));
  if (json === undefined || json.length > MAX_UNPROVEN_LENGTH) return undefined;
  // If the JSON is unchanged, a consumer would parse exactly what was just validated.
  return json === source || readsBack(output, json, plan, schema) ? Buffer.from(json) : undefined;
}

/** Whether a schema certainly reads its validator's output back from the JSON of that output. */
export function readsBack(
  output: unknown,
  json: string,
  plan: ValidatorPlan,
  schema: Pick<Schema<unknown>, "decode">,
): boolean {
  // Without an input, the plan checks every field that has a default. Zod does not validate defaults.
  if (plan.survives?.(output, undefined)) return true;
  return unlessThrown(() => formatJson(schema.decode(Buffer.from(json)))) === json;
}
