import { InvalidMessageError } from "../errors.ts";
import type { ProducerMessage } from "../producer-message.ts";
import { ENCODED, type EncodedMessage, toSchemaError } from "./outgoing-message.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

/**
 * Gives a message the key of its topic definition. The key comes from the validated value, and routers and batchers
 * need it, so the value is encoded here already.
 *
 * @throws InvalidMessageError, SchemaSerializationError
 */
export function withDefinedKey<T>(
  message: ProducerMessage<T>,
  { definition, schema }: ResolvedProducerOptions<T>,
): EncodedMessage<T> {
  if (definition === undefined || message?.value === undefined || message.value === null) return message;
  if (message.schema !== undefined && message.schema !== schema) {
    throw new InvalidMessageError("schema must be omitted, because the topic definition sets it");
  }
  if (definition.encodeWithKey === undefined) return message;
  try {
    // In a received message that is passed on, these are getters, which spreading skips.
    const { value, properties, eventTime, orderingKey } = message;
    const { payload, key } = definition.encodeWithKey(schema, value, message.key);
    return { ...message, value, properties, eventTime, orderingKey, key, [ENCODED]: { value, payload } };
  } catch (error) {
    throw toSchemaError(error);
  }
}
