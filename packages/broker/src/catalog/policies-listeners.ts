import type { TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";

/** Notifies loaded topics of a policy change. If one throws, logs the error and continues. */
export function notifyPoliciesChanged(
  { topics, logger }: Pick<BrokerCore, "topics" | "logger">,
  isAffected: (topic: TopicName) => boolean,
): void {
  for (const topic of Array.from(topics.loaded)) {
    if (!isAffected(topic.name)) continue;
    try {
      topic.onPoliciesChanged();
    } catch (error) {
      logger.error("Failed to apply updated policies", { topic: topic.name.toString(), error });
    }
  }
}
