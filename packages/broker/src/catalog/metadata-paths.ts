import type { NamespaceName, TopicName } from "@pulsewire/protocol";
import { TopicName as TopicNames } from "@pulsewire/protocol";
import { isJsonObject, type JsonObject, type MetadataStore } from "../storage/storage.ts";

/** Paths in the metadata store. Topic names are percent-encoded to keep paths unambiguous. */
export const metadataPaths = {
  tenants: "/tenants",
  tenant: (name: string): string => `/tenants/${name}`,
  namespaces: (tenant: string): string => `/namespaces/${tenant}`,
  namespace: (namespace: NamespaceName): string => `/namespaces/${namespace.toString()}`,
  topic: (topic: TopicName): string => `/topics/${topic.restPath}`,
  partitionedTopic: (topic: TopicName): string => `/partitioned-topics/${topic.restPath}`,
  topicPolicies: (topic: TopicName): string => `/topic-policies/${topic.restPath}`,
} as const;

export type TopicDocument = "topics" | "partitioned-topics" | "topic-policies";

/** Returns the topics in a namespace that have this kind of document, in path order. */
export function topicsWithDocument(
  metadata: MetadataStore,
  kind: TopicDocument,
  domain: TopicName["domain"],
  namespace: NamespaceName,
): TopicName[] {
  const prefix = `/${kind}/${domain}/${namespace.toString()}`;
  const topics: TopicName[] = [];
  for (const path of metadata.list(prefix)) {
    const name = path.slice(prefix.length + 1);
    // Deeper paths belong to legacy tenant/cluster/namespace namespaces.
    if (!name.includes("/")) topics.push(TopicNames.of(domain, namespace, decodeURIComponent(name)));
  }
  return topics;
}

export function readObject(metadata: MetadataStore, path: string): JsonObject | undefined {
  const value = metadata.get(path);
  return isJsonObject(value) ? value : undefined;
}
