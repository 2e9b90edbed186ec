import type { PulsarAdmin } from "@pulsewire/admin";

const namespace = "public/default";

/** Returns the topics and partitions of the namespace that short topic names belong to. */
export async function listTopics(admin: PulsarAdmin): Promise<readonly string[]> {
  return (await admin.topics.getList(namespace)).filter((topic) => topic.startsWith("persistent://"));
}

/** Deletes those topics with their subscriptions and schemas, so that the next program can use the same names. */
export async function deleteTopics(admin: PulsarAdmin): Promise<void> {
  const partitioned = await admin.topics.getPartitionedTopicList(namespace);
  await Promise.all(partitioned.map((topic) => admin.topics.deletePartitionedTopic(topic, { force: true })));
  await Promise.all((await listTopics(admin)).map((topic) => admin.topics.delete(topic, { force: true })));
}

/** Does the same for scalable topics, which need Pulsar 5. */
export async function deleteScalableTopics({ scalableTopics }: PulsarAdmin): Promise<void> {
  for (const topic of await scalableTopics.listScalableTopics(namespace))
    await scalableTopics.deleteScalableTopic(topic, { force: true });
}
