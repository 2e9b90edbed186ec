// Creates and deletes scalable topics, with the checks that Pulsar 5.0.1 makes only for classic ones.
import { PulsarAdminError } from "../errors.ts";
import { partitionsOf } from "../paths.ts";
import { mapLimited, unlessMissing } from "../requests.ts";
import type { ScalableTopicMetadata } from "../scalable-metadata.ts";
import type { Content } from "../web-service.ts";
import { hasConnectedConsumer, type TopicCall } from "./topic-call.ts";

export async function createTopic(topic: TopicCall, content: Content): Promise<void> {
  const { classic, classicName, options } = topic;
  const metadata = topic.ifPermitted(classic.getPartitionedTopicMetadata(classicName, options));
  const found = await metadata.catch((error: unknown) => {
    // The broker would create the topic even without its namespace.
    const isMissing =
      error instanceof PulsarAdminError && error.code === "NOT_FOUND" && !error.reason.startsWith("Namespace");
    if (!isMissing) throw error;
  });
  // For a migrated topic, the broker reports the conflict.
  if (found !== undefined && (await unlessMissing(topic.get(""))) === undefined) {
    throw topic.error("creating", 409, `${classicName} exists, and its messages would be hidden; migrate it instead`);
  }
  await topic.create("PUT", "", content);
}

export async function deleteTopic(topic: TopicCall, force: boolean | undefined): Promise<void> {
  const layout = await topic.ifPermitted(topic.get<ScalableTopicMetadata>(""));
  if (layout !== undefined && force !== true && layout["deleted"] !== true) await requireUnused(topic);
  await topic.send("DELETE", "", { query: { force } });
  if (layout !== undefined) await topic.ifPermitted(deleteMigrated(topic, layout));
}

async function requireUnused(topic: TopicCall): Promise<void> {
  const found = await topic.inspect();
  if (
    found !== undefined &&
    (found.producerCount > 0 || [...found.subscriptions.values()].some(hasConnectedConsumer))
  ) {
    throw topic.error("deleting", 412, "the topic has producers or consumers; stop them, or use force");
  }
}

/** The broker ignores a failure to delete a former partition, and always keeps the partition count. */
async function deleteMigrated(topic: TopicCall, { segments }: ScalableTopicMetadata): Promise<void> {
  const { classic, classicName, options } = topic;
  const find = (name: string) => unlessMissing(classic.getPartitionedTopicMetadata(name, options));
  const count = (await find(classicName))?.partitions;
  if (count === undefined) return;
  const names = partitionsOf(classicName, count);
  const found = await mapLimited(names, find);
  const left = names.filter((_, at) => found[at] !== undefined);
  if (left.length === 0) await unlessMissing(classic.deletePartitionedTopic(classicName, options));
  // Otherwise this is a separate classic topic of the same name.
  else if (Object.values(segments).some(({ legacyTopicName = "" }) => left.includes(legacyTopicName))) {
    throw topic.error("deleting", 412, `the topic is deleted, but ${classicName} remains; delete it by that name`);
  }
}
