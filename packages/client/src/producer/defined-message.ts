import type { ValidatingEncode } from "@pulsewire/protocol/internal";
import { InvalidMessageError } from "../errors.ts";
import { ENCODED, type EncodedValue, MEMBER, type Tenancy } from "../hidden-options/sending.ts";
import { groupOrderingKey, isKeyGroup, keyGroupsOn } from "../key-groups.ts";
import { type EncodedMessage, encodedWith, toSchemaError } from "./outgoing-message.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";
import { memberOf } from "./tenants/member-of.ts";

/**
 * Gives a message the key, the key group and the tenant of its topic definition. They come from the validated value, and
 * routers and batchers need them, so the value is encoded here already.
 *
 * @throws InvalidMessageError, SchemaSerializationError
 */
export function withDefinedKey<T>(message: EncodedMessage<T>, options: ResolvedProducerOptions<T>): EncodedMessage<T> {
  const { topic, definition, schema, tenancy } = options;
  // A getter could return another tenant's value the second time.
  const value = message?.value;
  if (tenancy?.family !== undefined) checkFamilyMessage(message, value, topic);
  if (definition === undefined || value === undefined) return message;
  if (value !== null && message.schema !== undefined && message.schema !== schema) {
    throw new InvalidMessageError("schema must be omitted, because the topic definition sets it");
  }
  const tenant = tenancy && value !== null ? encodeForTenant(message, value, tenancy, options) : undefined;
  // In a class, these may be getters, which spreading skips.
  const { properties, eventTime } = message;
  if (definition.encodeWithKey === undefined) {
    if (tenant === undefined) return message;
    const { encoded, member } = tenant;
    return { ...message, value, key: message.key, properties, eventTime, [ENCODED]: encoded, [MEMBER]: member };
  }
  const output = tenant ? tenant.output : value;
  let encoded = value === null ? undefined : (tenant?.encoded ?? encodedWith(schema, message));
  // encodeForTenant() encodes without a key.
  const hasOtherKey = message.key === undefined ? tenancy !== undefined : message.key !== encoded?.key;
  if (value !== null && (encoded === undefined || hasOtherKey)) {
    try {
      const known = encoded?.payload;
      const { payload, key } = definition.encodeWithKey(known ? { encode: () => known } : schema, output, message.key);
      encoded = { schema, value, payload, key };
    } catch (error) {
      throw toSchemaError(error);
    }
  }
  const { key } = encoded ?? message;
  const orderingKey = orderingKeyOf(key, message.orderingKey, keyGroupsOn(topic, definition));
  const keyed = { ...message, value, properties, eventTime, orderingKey, key, [ENCODED]: encoded };
  if (tenant !== undefined) keyed[MEMBER] = tenant.member;
  return keyed;
}

function checkFamilyMessage<T>(message: EncodedMessage<T>, value: unknown, topic: string): void {
  if (value === undefined || value === null) {
    const problem = "a message to a whole family needs a value, which chooses its tenant";
    throw new InvalidMessageError(`${problem}; send null with a producer of for(id)`, { topic });
  }
  if (message.sequenceId === undefined) return;
  const problem = "sequenceId must be omitted for a whole family, because each tenant's topic has its own sequence";
  throw new InvalidMessageError(`${problem}; use idempotencyKey, or a producer of for(id)`, { topic });
}

/** Chooses the member of a family, or checks that the value belongs to this one. Also returns the validated value. */
function encodeForTenant<T>(
  message: EncodedMessage<T>,
  value: T,
  tenancy: Tenancy,
  { topic, schema }: ResolvedProducerOptions<T>,
): { readonly encoded: EncodedValue<T> | undefined; readonly member: string; readonly output: unknown } {
  try {
    const known = encodedWith(schema, message);
    const validated = known ? undefined : (schema.encode as ValidatingEncode).withOutput?.(value);
    const output = validated ? validated.output : value;
    // A schema without a validator must refuse a value before `of` reads it.
    const payload = (known ?? validated)?.payload ?? (schema.split ? undefined : schema.encode(value));
    const encoded = payload && { schema, value, payload, key: known?.key };
    return { encoded, member: memberOf(tenancy, topic, output), output };
  } catch (error) {
    throw toSchemaError(error);
  }
}

function orderingKeyOf(key: unknown, given: Uint8Array | undefined, keyGroups: number): Uint8Array | undefined {
  // A received message that is passed on still has its old group, which does not apply to this topic.
  if (given === undefined || (given instanceof Uint8Array && isKeyGroup(given)))
    return groupOrderingKey(key, keyGroups);
  if (keyGroups === 0) return given;
  throw new InvalidMessageError("orderingKey must be omitted, because the topic definition has keyGroups");
}
