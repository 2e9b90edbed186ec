import { type NamespaceName, TopicsMode } from "@pulsewire/protocol";
import type { Session } from "./session.ts";

type ListMode = "PERSISTENT" | "NON_PERSISTENT" | "ALL";

const SYSTEM_TOPIC =
  /\/(?:__change_events|__transaction_\w+|transaction_coordinator_assign|.+__transaction_pending_ack)(?:-partition-\d+)?$/;

export function isUserTopic(topic: string): boolean {
  return !SYSTEM_TOPIC.test(topic);
}

/** Returns the sorted full topic names, or an empty list if the namespace does not exist. */
export function listTopics({ core }: Session, namespace: NamespaceName, mode: ListMode): string[] {
  if (!core.catalog.hasNamespace(namespace)) return [];
  return core.topics.list(namespace, mode).filter(isUserTopic);
}

export function listModeOf(mode: number | undefined): ListMode {
  if (mode === TopicsMode.ALL) return "ALL";
  return mode === TopicsMode.NON_PERSISTENT ? "NON_PERSISTENT" : "PERSISTENT";
}
