import { encodePublisherInput, hasValidator, type RefusedInput } from "@pulsewire/client/internal";
import { type DefinitionParts, reasonOf } from "@pulsewire/protocol/internal";
import type { Publish } from "@pulsewire/protocol/websocket";
import { exceededJsonLimit } from "./json-items.ts";
import { withoutOwnProperties } from "./reserved-fields.ts";

/** A custom schema's error may have any length. */
const MAX_REASON_LENGTH = 1000;

const REASONS: Readonly<Record<RefusedInput["refusal"], string>> = {
  invalid: "the value does not match the schema",
  syntax: "the value is not valid JSON",
  limit: "the value is too large, too deeply nested or out of range",
  fault: "the server could not validate the value, encode it or derive its key",
};

/**
 * Returns a publish as a producer with the definition would send it, or the reason to refuse it. The schema must be
 * loaded.
 *
 * @param onFault receives an unexpected error from the validator or the key function
 */
export function definedPublish(
  publish: Publish,
  topic: string,
  definition: DefinitionParts,
  onFault: (error: unknown) => void,
): Publish | string {
  const { deliverAfterMs = 0, deliverAt = 0, replicationClusters = [] } = publish;
  // Until it is due, a delayed message keeps the broker from deleting any later one.
  if (deliverAfterMs > 0 || deliverAt > 0) return "deliverAfterMs and deliverAt are not allowed";
  if (replicationClusters.length > 0) return "replicationClusters is not allowed";
  const exceeded = hasValidator(definition.schema) ? exceededJsonLimit(publish.payload) : undefined;
  if (exceeded !== undefined) return exceeded;
  // The payload is encoded again, so that no consumer sees a field that the validator strips.
  const result = encodePublisherInput(definition, publish.payload, { refusesNull: true, topic });
  if (result.refusal === "fault") onFault(result.cause);
  if (result.refusal !== undefined) return reasonOfRefusal(result);
  // The caller's key is not compared, because the validator may generate the key's field on each run.
  const key = definition.encodeWithKey === undefined ? publish.key : result.key;
  return { ...publish, payload: result.payload, key, properties: withoutOwnProperties(publish.properties) };
}

function reasonOfRefusal({ refusal, cause }: RefusedInput): string {
  if (refusal !== "invalid") return REASONS[refusal];
  // Any other error may reveal internals.
  const isSchemasOwn = cause instanceof TypeError && "issues" in cause;
  return isSchemasOwn ? reasonOf(cause).slice(0, MAX_REASON_LENGTH) : REASONS.invalid;
}
