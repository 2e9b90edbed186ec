// Pulsar 5.0.1 creates cursors only on active segments, and reports success for a segment that has no cursor.
import { QUEUE_MEMBER } from "@pulsewire/client/internal";
import { withoutDomain } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "../errors.ts";
import { isDenied } from "../requests.ts";
import type { ScalableSubscriptionStats, ScalableSubscriptionType } from "../scalable-metadata.ts";
import { subscriptionRoute } from "./names.ts";
import {
  consumersOf,
  hasConnectedConsumer,
  type Inspection,
  isLegacy,
  type Segment,
  type TopicCall,
} from "./topic-call.ts";

/** @param isMigrating also gives an existing subscription the partitions that lack it */
export async function createSubscription(
  topic: TopicCall,
  name: string,
  type: ScalableSubscriptionType,
  isMigrating = false,
): Promise<void> {
  const route = subscriptionRoute(name);
  const before = await topic.inspect();
  if (before === undefined) return await topic.send("PUT", route, { query: { type } });
  const existing = before.subscriptions.get(name);
  const isNew = isMigrating || !before.segments.some((one) => one.state === "ACTIVE" && hasCursor(existing, one));
  // Sealed segments first, so that the subscription still counts as new if the call has to be repeated.
  await createSealedCursors(topic, name, before, isNew);
  await topic.send("PUT", route, { query: { type } });
  const after = (await topic.inspect()) ?? before;
  const created = after.subscriptions.get(name);
  if (created === undefined || (created.uncoveredSegmentIds?.length ?? 0) > 0) {
    throw topic.error(`creating subscription "${name}" of`, 500, "the broker did not create it on every segment");
  }
  // A consumer's registration leaves a ZooKeeper node, which the broker takes for the subscription's record. Without a
  // record, the reported type is STREAM while a consumer is registered, and QUEUE otherwise.
  if (created.type !== type || (isMigrating && type === "STREAM" && created.consumers.length > 0)) {
    const problem = `the broker may not have stored subscription "${name}" as ${type}, because it already existed`;
    const advice = "set a retention policy, or create it again when it has had no consumer for a few minutes";
    topic.service.warn(`${topic.name}: ${problem}. So that it outlasts a split, ${advice}`);
  }
  // A segment may have been sealed in the meantime.
  const denied = await createSealedCursors(topic, name, after, isNew);
  if (denied.length > 0) topic.service.warn(`${topic.name}: ${describeDenied(name, denied)}`);
}

export async function deleteSubscription(topic: TopicCall, name: string): Promise<void> {
  const route = subscriptionRoute(name);
  const action = `deleting subscription "${name}" of`;
  const before = await topic.inspect();
  const existing = before?.subscriptions.get(name);
  // The broker would keep the cursors that are in use, and stop assigning segments to their consumers.
  if (existing !== undefined && hasConnectedConsumer(existing)) {
    throw topic.error(action, 412, "the subscription has consumers, which Pulsar cannot disconnect; stop them first");
  }
  await topic.send("DELETE", route);
  if (before !== undefined && (await topic.inspect())?.subscriptions.has(name)) {
    throw topic.error(action, 412, "the broker kept the subscription on some segments; stop its consumers and retry");
  }
}

export async function seekSubscription(topic: TopicCall, name: string, timestamp: number): Promise<void> {
  const route = `${subscriptionRoute(name)}/seek`;
  const action = `moving subscription "${name}" of`;
  const found = await topic.inspect();
  if (found !== undefined) {
    const isReplayed = ({ sealedAt }: Segment): boolean => sealedAt !== undefined && Date.parse(sealedAt) > timestamp;
    const subscription = requireSubscription(topic, name, found, action);
    // The broker does not assign a drained segment again until the last consumer has left.
    const isSkipped = (segment: Segment): boolean => isReplayed(segment) && !staysAttached(subscription, segment);
    if (consumersOf(subscription).length > 0 && found.segments.some(isSkipped)) {
      const reason = "the position is in a sealed segment, to which consumers do not return; close them all first";
      throw topic.error(action, 412, reason);
    }
    const denied = (await createAllCursors(topic, name, found, action)).filter(isReplayed);
    if (denied.length > 0) throw topic.error(action, 403, describeDenied(name, denied));
  }
  await topic.send("POST", route, { query: { timestamp } });
}

export async function clearBacklog(topic: TopicCall, name: string): Promise<void> {
  const route = `${subscriptionRoute(name)}/skip-all`;
  const found = await topic.inspect();
  // A consumer would read a segment without a cursor from its start.
  if (found !== undefined) await createAllCursors(topic, name, found, `clearing subscription "${name}" of`);
  await topic.send("POST", route);
}

function requireSubscription(
  topic: TopicCall,
  name: string,
  { subscriptions }: Inspection,
  action: string,
): ScalableSubscriptionStats {
  const subscription = subscriptions.get(name);
  if (subscription === undefined) throw topic.error(action, 404, "the subscription does not exist");
  return subscription;
}

/** Returns the segments on which the role may not create a cursor. */
async function createAllCursors(topic: TopicCall, name: string, found: Inspection, action: string): Promise<Segment[]> {
  const { type, uncoveredSegmentIds = [] } = requireSubscription(topic, name, found, action);
  if (uncoveredSegmentIds.length > 0) await topic.send("PUT", subscriptionRoute(name), { query: { type } });
  return await createSealedCursors(topic, name, found, true);
}

/**
 * Creates cursors at the start of all sealed segments, or only of those that are newer than the subscription. Returns
 * the segments on which the role may not do so.
 */
async function createSealedCursors(
  topic: TopicCall,
  name: string,
  { segments, subscriptions }: Inspection,
  includesOlder: boolean,
): Promise<Segment[]> {
  const subscribed = new Set<number>();
  const denied: Segment[] = [];
  for (const segment of segments.filter(({ state }) => state === "SEALED")) {
    const exists = hasCursor(subscriptions.get(name), segment);
    if (!exists && !includesOlder && !segment.parentIds?.some((id) => subscribed.has(id))) continue;
    subscribed.add(segment.id);
    if (exists) continue;
    await createCursor(topic, name, segment).catch((error: unknown) => {
      if (isDenied(error)) denied.push(segment);
      // Another client has created the cursor, or the broker has deleted the segment.
      else if (!(error instanceof PulsarAdminError && ["CONFLICT", "NOT_FOUND"].includes(error.code))) throw error;
    });
  }
  return denied;
}

async function createCursor({ classic, service, options }: TopicCall, name: string, segment: Segment): Promise<void> {
  if (isLegacy(segment)) return await classic.createSubscription(segment.name, name, "earliest", options);
  // Only a superuser may call this route.
  const path = `/admin/v2/segments/${withoutDomain(segment.name)}/subscription/${encodeURIComponent(name)}`;
  await service.send("PUT", path, options);
}

function hasCursor(subscription: ScalableSubscriptionStats | undefined, { id }: Segment): boolean {
  return subscription?.segments[id] !== undefined && !subscription.uncoveredSegmentIds?.includes(id);
}

/** Pulsewire's Shared consumers stay attached to a drained segment. Java's queue consumers leave it. */
function staysAttached({ consumers, segments }: ScalableSubscriptionStats, { id }: Segment): boolean {
  return (
    consumers.some(({ consumerName }) => consumerName === QUEUE_MEMBER) && Boolean(segments[id]?.["consumerCount"])
  );
}

function describeDenied(name: string, segments: readonly Segment[]): string {
  const ids = segments.map(({ id }) => id).join(", ");
  const advice = 'a superuser can, and so can a consumer whose initial position is "Earliest"';
  return `this role may not add the sealed segments ${ids} to subscription "${name}"; ${advice}`;
}
