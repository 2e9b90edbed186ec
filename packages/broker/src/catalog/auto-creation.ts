import type { TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";

/** How to handle a request for a topic that does not exist. */
export type AutoCreation =
  | { readonly kind: "refused" }
  | { readonly kind: "non-partitioned" }
  | { readonly kind: "partitioned"; readonly partitions: number };

/** Resolves the namespace's auto-creation policy, falling back to the broker configuration. */
export function autoCreationOf(
  { catalog, config }: Pick<BrokerCore, "catalog" | "config">,
  topic: TopicName,
): AutoCreation {
  const policy = catalog.policiesOf(topic).autoTopicCreation;
  const isAllowed = policy?.allowAutoTopicCreation ?? config.allowAutoTopicCreation;
  if (!isAllowed) return { kind: "refused" };
  const type = policy?.topicType ?? config.allowAutoTopicCreationType;
  if (type === "non-partitioned") return { kind: "non-partitioned" };
  return { kind: "partitioned", partitions: policy?.defaultNumPartitions ?? config.defaultNumPartitions };
}
