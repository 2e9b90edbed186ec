import { escapedIdIn, escapeMemberId } from "../topic/naming.ts";
import { InvalidValueError } from "../validation/invalid-value.ts";
import type { DefinitionParts } from "./definition-parts.ts";

/** The `code` of the TypeError from `for(id)`. */
export const INVALID_TENANT_ID = "INVALID_TENANT_ID";

export function isInvalidTenantId(error: unknown): boolean {
  return error instanceof TypeError && "code" in error && error.code === INVALID_TENANT_ID;
}

/**
 * Returns the subscription that a producer must create with a topic, so that a new tenant's first message is kept.
 * Returns undefined unless the topic is a family's member, or a partition of one.
 */
export function memberSubscriptionOf(parts: DefinitionParts | undefined, topicName: string): string | undefined {
  return parts?.topicPer && escapedIdIn(topicName) && parts.topicPer.subscription;
}

/** Returns a tenant's id as it stands in a topic's name, or an empty string if its type is invalid or it is ill-formed. */
export function escapeTenantId(id: unknown): string {
  // The text of anything else, such as undefined, would put several tenants in one topic.
  const isId = typeof id === "string" ? !/\p{Cs}/u.test(id) : typeof id === "bigint" || Number.isSafeInteger(id);
  return isId ? escapeMemberId(String(id)) : "";
}

/**
 * Checks that a value may go to a topic. Only a family's members and their partitions have a tenant, so its plain topic,
 * retry topics and dead letter topics take any value.
 *
 * @param value the validator's output, with its defaults
 * @throws InvalidValueError, which is a TypeError, for another tenant's value; or what `topicPer.of` throws
 */
export function checkTenant({ topicPer }: Pick<DefinitionParts, "topicPer">, topicName: string, value: unknown): void {
  const id = topicPer && escapedIdIn(topicName);
  if (!id || id === escapeTenantId(topicPer.of(value))) return;
  const message = "the value must belong to the topic's tenant";
  throw new InvalidValueError(message, [{ message, path: [] }]);
}
