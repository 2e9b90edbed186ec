import { schemaOfDefinition, withoutFailureProperties } from "@pulsewire/client/internal";
import { type DefinitionParts, isOwnException, reasonOf } from "@pulsewire/protocol/internal";
import type { Publish } from "@pulsewire/protocol/websocket";
import { exceededJsonLimit } from "./json-items.ts";

/** Our workers and NestJS handlers act on these, for example by replying to the topic that one names. */
const RESERVED_PROPERTY = /^(?:pw-|PULSEWIRE_)/;
/** A custom schema's error may have any length. */
const MAX_REASON_LENGTH = 1000;

/**
 * Returns a publish as a producer with the definition would send it, or the reason to refuse it. The schema must be
 * loaded.
 *
 * @param onFault receives an unexpected error from the validator or the key function
 */
export function definedPublish(
  publish: Publish,
  definition: DefinitionParts,
  onFault: (error: unknown) => void,
): Publish | string {
  const { deliverAfterMs = 0, deliverAt = 0, replicationClusters = [] } = publish;
  // Until it is due, a delayed message keeps the broker from deleting any later one.
  if (deliverAfterMs > 0 || deliverAt > 0) return "deliverAfterMs and deliverAt are not allowed";
  if (replicationClusters.length > 0) return "replicationClusters is not allowed";
  const { encodeWithKey } = definition;
  const schema = schemaOfDefinition(definition);
  const hasValidator = isValidating(schema);
  const exceeded = hasValidator ? exceededJsonLimit(publish.payload) : undefined;
  if (exceeded !== undefined) return exceeded;
  let value: unknown;
  try {
    value = schema.decode(publish.payload);
  } catch (error) {
    if (isInvalidValue(error)) return shortReasonOf(error);
    if (!isOwnException(error)) {
      if (error instanceof SyntaxError) return "the value is not valid JSON";
      if (error instanceof RangeError) return "the value is too large, too deeply nested or out of range";
    }
    if (hasValidator) onFault(error);
    // Any other error may reveal internals.
    return "the value does not match the schema";
  }
  if (value === null || value === undefined) return "the value must not be null";
  try {
    // Encoded again, so that no consumer sees a field that the validator strips. The caller's key is not compared,
    // because the validator may generate the key's field on each run.
    const { payload, key } = encodeWithKey?.(schema, value) ?? { payload: schema.encode(value), key: publish.key };
    return { ...publish, payload, key, properties: withoutReserved(publish.properties) };
  } catch (error) {
    if (isInvalidValue(error)) return shortReasonOf(error);
    if (hasValidator || encodeWithKey !== undefined) onFault(error);
    return "the server could not encode the value or derive its key";
  }
}

/** False for an error from the application's own code, whose issues may describe another value. */
function isInvalidValue(error: unknown): boolean {
  return error instanceof TypeError && "issues" in error && !isOwnException(error);
}

function shortReasonOf(error: unknown): string {
  return reasonOf(error).slice(0, MAX_REASON_LENGTH);
}

function withoutReserved(properties: Publish["properties"]): Publish["properties"] {
  const entries = Object.entries(withoutFailureProperties(properties));
  return Object.fromEntries(entries.filter(([name]) => !RESERVED_PROPERTY.test(name)));
}

/** Also true for `Schema.json({ validator })` as a definition's `schema`. */
export function isValidating(schema: { readonly encode: object }): boolean {
  return "withOutput" in schema.encode;
}
