import { checkTenant } from "@pulsewire/protocol/internal";
import type { Tenancy } from "../../hidden-options/sending.ts";

const MAX_KNOWN_IDS = 4096;

/** Each producer's topics by tenant id, because escaping an id and naming its topic cost as much as the rest of a send. */
const known = new WeakMap<Tenancy, Map<unknown, string>>();

/**
 * Returns the topic for a validated value: its tenant's for a family, and otherwise the producer's own.
 *
 * @throws TypeError for an invalid id or for another tenant's value; or what `topicPer.of` throws
 */
export function memberOf(tenancy: Tenancy, topic: string, value: unknown): string {
  const { topicPer } = tenancy.parts;
  const id = topicPer?.of(value) as string;
  const members = known.get(tenancy) ?? new Map<unknown, string>();
  let member = members.get(id);
  if (member !== undefined) return member;
  // A second call of `of` could return another id than the one that is remembered.
  checkTenant({ topicPer: topicPer && { ...topicPer, of: () => id } }, topic, value);
  member = tenancy.family?.for(id).name ?? topic;
  if (members.size === MAX_KNOWN_IDS) members.clear();
  known.set(tenancy, members.set(id, member));
  return member;
}
