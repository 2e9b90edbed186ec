import { TopicName } from "@pulsewire/protocol";
import { isScalable, parentTopicOf, reasonOf } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, EXIT, exitCodeOf } from "../errors.ts";
import { COMPACTION } from "../holdings.ts";
import { existingPartitions, fullName, unlessMissing } from "./receiving.ts";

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
      const problem = `cannot check that ${fullName(topic)} retains the messages: ${reasonOf(error)}`;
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
  if (isScalable(topic)) return false;
  const retention = await admin.topicPolicies
    .getRetention(parentTopicOf(topic), { applied: true, signal })
    .catch((error: unknown) => {
      if (exitCodeOf(error) !== EXIT.notFound) throw error;
      // The topic was just found, so the broker or a gateway has no routes for topic policies.
      return admin.namespaces.getRetention(TopicName.parse(topic).namespace.toString(), { signal });
    });
  return Boolean(retention?.retentionTimeInMinutes && retention.retentionSizeInMB);
}
