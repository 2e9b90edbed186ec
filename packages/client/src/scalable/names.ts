import { TopicName } from "@pulsewire/protocol";
import { InvalidTopicNameError } from "../errors.ts";
import { splitPartition } from "../lookup/partition-name.ts";

const SCALABLE_NAME = /^topic:\/\/[^/]+\/[^/]+\/[^/]+$/;

export function isScalable(topic: string): boolean {
  return topic.startsWith("topic://");
}

export function isSegment(topic: string): boolean {
  return topic.startsWith("segment://");
}

/** Returns the scalable topic that a segment belongs to. Returns any other name unchanged. */
export function withoutSegment(topic: string): string {
  return isSegment(topic) ? splitPartition(topic).topic : topic;
}

/** Returns the `persistent://` name that a scalable topic or segment shares its schema with. Other names are unchanged. */
export function classicNameOf(topic: string): string {
  return withoutSegment(topic).replace(/^topic:/, "persistent:");
}

/** Like `TopicName.restPath`, but also for scalable topics and segments. */
export function restPathOf(topic: string): string {
  if (!isScalable(topic) && !isSegment(topic)) return TopicName.parse(topic).restPath;
  const [domain, tenant, namespace, ...name] = topic.replace("://", "/").split("/");
  return `${domain}/${tenant}/${namespace}/${encodeURIComponent(name.join("/"))}`;
}

/** @throws InvalidTopicNameError. A broker would close the connection on a name that it cannot parse. */
export function checkScalableName(topic: string): void {
  let cause: unknown;
  try {
    if (SCALABLE_NAME.test(topic) && !TopicName.parse(classicNameOf(topic)).isPartition) return;
  } catch (error) {
    cause = error;
  }
  const rule = "a scalable topic is named topic://tenant/namespace/topic, without a partition suffix";
  throw new InvalidTopicNameError(`invalid topic ${JSON.stringify(topic)}: ${rule}`, { topic, cause });
}
