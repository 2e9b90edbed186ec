// Pulsar 5.0.1 migrates a topic without its subscriptions, and deletes them with the drained partitions.
import { expectedStreamSubscription } from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "../errors.ts";
import { partitionsOf, subscriptionPath } from "../paths.ts";
import { isDenied, mapLimited, unlessMissing } from "../requests.ts";
import type { ScalableSubscriptionType, ScalableTopicMetadata } from "../scalable-metadata.ts";
import type { TopicStats } from "../stats.ts";
import { durableSubscriptions } from "../subscriptions.ts";
import { createSubscription } from "./subscriptions.ts";
import { isLegacy, type TopicCall } from "./topic-call.ts";

interface Subscription {
  readonly name: string;
  readonly type: ScalableSubscriptionType;
  /** A partition that has it. */
  readonly partition: string;
}

export interface Stranded {
  readonly name: string;
  readonly status: number;
  readonly problem: string;
}

/** Repeating the call completes a migration, for as long as one of the former partitions exists. */
export async function migrateTopic(topic: TopicCall, force: boolean | undefined): Promise<void> {
  if (force !== true) await requireMovable(topic);
  await topic.create("POST", "/migrate", { query: { force } }).catch(async (error: unknown) => {
    // The broker can also fail after it has written the layout. Since 5.0.2, a missing partition makes that a 404.
    if (!(error instanceof PulsarAdminError) || !([404, 409].includes(error.status) || error.status >= 500)) {
      throw error;
    }
    const layout = await topic.get<ScalableTopicMetadata>("").catch(() => undefined);
    if (!Object.values(layout?.segments ?? {}).some(({ legacyTopicName }) => legacyTopicName)) throw error;
  });
  const failures: PulsarAdminError[] = [];
  const attempt = (task: string, work: Promise<unknown>): Promise<unknown> =>
    work.catch((error: unknown) => {
      if (!(error instanceof PulsarAdminError)) throw error;
      const failure = topic.error("migrating", error.status, `could not ${task}: ${error.reason}`);
      if (force === true && isDenied(error)) topic.service.warn(failure.message);
      else failures.push(failure);
    });
  const { classic, options } = topic;
  for (const { name, type } of await subscriptionsOf(topic)) {
    if (expectedStreamSubscription(name)) topic.service.warn(`${topic.name} cannot have subscription "${name}"`);
    else await attempt(`create subscription "${name}"`, createSubscription(topic, name, type, true));
  }
  // A producer on the old name could still publish to these.
  const open = (await topic.inspect())?.segments.filter((segment) => isLegacy(segment) && !segment.terminated);
  for (const { name } of open ?? []) await attempt(`terminate ${name}`, classic.terminateTopic(name, options));
  if (failures[0] === undefined) return;
  const reasons = failures.map(({ reason }) => reason).join("; ");
  throw topic.error("migrating", failures[0].status, `the migration is incomplete, so repeat it now: ${reasons}`);
}

/** Rejects before anything is changed if a subscription would be left behind. */
async function requireMovable(topic: TopicCall): Promise<void> {
  const [first] = await strandedSubscriptions(topic);
  if (first === undefined) return;
  const { name, status, problem } = first;
  throw topic.error("migrating", status, `subscription "${name}" would miss later messages, because ${problem}`);
}

/** Returns the subscriptions that a migration would leave behind. */
export async function strandedSubscriptions(topic: TopicCall): Promise<Stranded[]> {
  const found = await mapLimited(await subscriptionsOf(topic), async ({ name, partition }): Promise<Stranded[]> => {
    if (expectedStreamSubscription(name)) {
      return [{ name, status: 412, problem: "a scalable topic cannot have that name; replace it, or use force" }];
    }
    try {
      // This needs the same permission as creating the subscription.
      await unlessMissing(topic.service.send("GET", `${subscriptionPath(partition, name)}/properties`, topic.options));
      return [];
    } catch (error) {
      if (!isDenied(error)) throw error;
      return [{ name, status: 403, problem: "this role may not consume from it; use another role, or force" }];
    }
  });
  return found.flat();
}

/** Returns the durable subscriptions that any partition of the classic topic has. */
async function subscriptionsOf(topic: TopicCall): Promise<Subscription[]> {
  const found = new Map<string, Subscription>();
  for (const [partition, stats] of (await topic.ifPermitted(unlessMissing(partitionStats(topic)))) ?? []) {
    for (const [name, { type }] of durableSubscriptions(stats)) {
      found.set(name, { name, partition, type: type === "Shared" ? "QUEUE" : "STREAM" });
    }
  }
  return [...found.values()];
}

/** Asks each partition, because the statistics of a partitioned topic omit those that cannot be read. */
async function partitionStats(topic: TopicCall): Promise<(readonly [string, TopicStats | undefined])[]> {
  const { classic, classicName, options } = topic;
  const { partitions } = await classic.getPartitionedTopicMetadata(classicName, options);
  const stats = async (name: string) => [name, await unlessMissing(classic.getStats(name, options))] as const;
  return await mapLimited(partitionsOf(classicName, partitions), stats);
}
