import type { BrokerCore } from "../core/broker-core.ts";
import type { Topic } from "../topic/topic.ts";

const MINUTE_MS = 60_000;

/** Whether the topic has been idle long enough to be deleted. */
export function isInactive(
  { catalog, clock, config }: Pick<BrokerCore, "catalog" | "clock" | "config">,
  topic: Topic,
): boolean {
  const { inactiveTopicPolicies: policy, retentionPolicies } = catalog.policiesOf(topic.name);
  if (!(policy?.deleteWhileInactive ?? config.inactiveTopicDeletionEnabled)) return false;
  const since = topic.inactiveSinceMs;
  if (since === undefined) return false;
  const limitMs = policy === undefined ? config.inactiveTopicMaxDurationMs : policy.maxInactiveDurationSeconds * 1000;
  // Keep the topic while its messages are retained. A negative retention time means forever.
  const retainedMs = topic.isPersistent ? (retentionPolicies?.retentionTimeInMinutes ?? 0) * MINUTE_MS : 0;
  if (retainedMs < 0 || clock.now() - since < Math.max(limitMs, retainedMs)) return false;
  if (topic.subscriptions.size === 0) return true;
  if (policy?.inactiveTopicDeleteMode !== "delete_when_subscriptions_caught_up") return false;
  return [...topic.subscriptions.values()].every(({ backlog, consumers }) => backlog === 0 && consumers.length === 0);
}
