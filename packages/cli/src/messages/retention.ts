import { type PulsarAdmin, PulsarAdminError, type RetentionPolicies } from "@pulsewire/admin";
import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, EXIT, exitCodeOf, messageOf } from "../errors.ts";
import { existingPartitions, fullName, unlessMissing } from "./receiving.ts";

/** Keeps only the latest message of each key. */
export const COMPACTION = "__compaction";
const OR_FORCE = "or pass --force";

type Connections = Pick<Context, "admin" | "client" | "settings" | "signal">;

/** Rejects unless a durable subscription or a retention policy keeps what is published. Does not create the topic. */
export async function requireRetained(context: Connections, topic: string): Promise<void> {
  if (!isScalable(topic) && !TopicName.parse(topic).isPersistent) {
    const problem = `${topic} is non-persistent, so it would not retain the messages`;
    throw new CommandError(`${problem}; choose another topic, ${OR_FORCE}`, EXIT.usage);
  }
  for (const partition of await existingPartitions(context, topic)) {
    const retains = await isRetaining(context, partition).catch((error: unknown) => {
      if (exitCodeOf(error) !== EXIT.denied) throw error;
      const problem = `cannot check that ${fullName(topic)} retains the messages: ${messageOf(error)}`;
      throw new CommandError(`${problem}; use a role that may read its stats and policies, ${OR_FORCE}`, EXIT.denied);
    });
    if (retains) continue;
    const problem = `${fullName(partition)} has no durable subscription or retention policy to keep the messages`;
    throw new CommandError(`${problem}; run "subscriptions create", ${OR_FORCE}`);
  }
}

async function isRetaining({ admin, signal }: Connections, topic: string): Promise<boolean> {
  const { subscriptions = {} } = isScalable(topic)
    ? await admin.scalableTopics.getStats(topic, { signal })
    : ((await unlessMissing(admin.topics.getStats(topic, { signal }))) ?? {});
  if (Object.entries(subscriptions).some(([name, { isDurable }]) => name !== COMPACTION && isDurable !== false)) {
    return true;
  }
  const retention = isScalable(topic) ? undefined : await retentionOf(admin, TopicName.parse(topic), signal);
  return Boolean(retention?.retentionTimeInMinutes && retention.retentionSizeInMB);
}

async function retentionOf(
  admin: PulsarAdmin,
  { partitionedTopic, namespace }: TopicName,
  signal: AbortSignal,
): Promise<RetentionPolicies | undefined> {
  try {
    return await admin.topicPolicies.getRetention(partitionedTopic.toString(), { applied: true, signal });
  } catch (error) {
    // Brokers without topic-level policies have only the namespace's.
    if (!(error instanceof PulsarAdminError) || ![404, 405, 501].includes(error.status)) throw error;
    return admin.namespaces.getRetention(namespace.toString(), { signal });
  }
}
