import type { NamespaceName, TopicName } from "@pulsewire/protocol";
import type { Topic } from "../topic/topic.ts";
import type { Policies } from "./policies.ts";

export interface TenantInfo {
  readonly adminRoles: readonly string[];
  readonly allowedClusters: readonly string[];
}

/** Tenants, namespaces, policies and partition counts, backed by the metadata store. */
export interface Catalog {
  tenants(): string[];
  tenant(name: string): TenantInfo | undefined;
  putTenant(name: string, info: TenantInfo): void;
  /** @throws ServerFailure 409 if the tenant has namespaces */
  deleteTenant(name: string): void;
  namespaces(tenant: string): string[];
  hasNamespace(namespace: NamespaceName): boolean;
  createNamespace(namespace: NamespaceName, policies?: Policies): void;
  deleteNamespace(namespace: NamespaceName): void;
  namespacePolicies(namespace: NamespaceName): Policies;
  /** Replaces the policies and notifies loaded topics. */
  setNamespacePolicies(namespace: NamespaceName, policies: Policies): void;
  /** Returns topic-level policies. Partitions share their partitioned topic's policies. */
  topicPolicies(topic: TopicName): Policies;
  setTopicPolicies(topic: TopicName, policies: Policies): void;
  /** Returns the effective policies: topic, then namespace, then broker. Cached. */
  policiesOf(topic: TopicName): Policies;
  /** Returns the partition count, or undefined if the topic is not partitioned. */
  partitions(topic: TopicName): number | undefined;
  /**
   * Creates or expands a partitioned topic. @throws ServerFailure, e.g. 409 if a non-partitioned topic has this name,
   * or 412 if the name contains `-partition-`
   */
  setPartitions(topic: TopicName, partitions: number, properties?: Readonly<Record<string, string>>): void;
  /** Deletes a partitioned topic's metadata and policies. Delete its partitions first. */
  deletePartitions(topic: TopicName): void;
  /** Returns a namespace's partitioned topics, sorted by name. */
  partitionedTopics(namespace: NamespaceName, domain: TopicName["domain"]): TopicName[];
  /** Returns the properties of a topic or partitioned topic, if any. */
  topicProperties(topic: TopicName): Readonly<Record<string, string>> | undefined;
  /** Replaces the properties. @throws ServerFailure 404 if the topic is not stored */
  setTopicProperties(topic: TopicName, properties: Readonly<Record<string, string>>): void;
}

/** Creates, loads, lists and deletes topics. */
export interface TopicRegistry {
  /** Whether the topic is loaded or stored. For a partitioned topic, check its partitions. */
  has(topic: TopicName): boolean;
  readonly loaded: Iterable<Topic>;
  loadedTopic(topic: TopicName): Topic | undefined;
  /** Returns the topic, loading it if necessary, or undefined if it does not exist. */
  get(topic: TopicName): Topic | undefined;
  /**
   * Returns the topic, creating it if `mayCreate` is set and the policies allow it.
   * @throws ServerFailure TopicNotFound, including for an out-of-range partition or a missing namespace
   */
  getOrCreate(topic: TopicName, mayCreate: boolean): Topic;
  /** Creates a topic regardless of the auto-creation policy. @throws ServerFailure 409 */
  create(topic: TopicName): Topic;
  /** Stores topics, such as new partitions, without loading them. Skips existing topics. */
  store(topics: readonly TopicName[]): void;
  /**
   * Returns the partition count to report to a client, or 0 for a non-partitioned topic. With `mayCreate`, auto-creates
   * a missing topic if the policies call for a partitioned one.
   * @throws ServerFailure TopicNotFound for a missing topic without `mayCreate`, a missing namespace or an out-of-range
   * partition
   */
  partitionsOrCreate(topic: TopicName, mayCreate: boolean): number;
  /** @throws ServerFailure TopicNotFound, or 412 if the topic is in use and `force` is false */
  delete(topic: TopicName, force: boolean): void;
  unload(topic: TopicName): Promise<void>;
  /** Returns a namespace's sorted topic names. Partitions are listed individually. */
  list(namespace: NamespaceName, mode: "PERSISTENT" | "NON_PERSISTENT" | "ALL"): string[];
  /** Reports topics created or deleted in a namespace. Returns an unsubscribe function. */
  watch(
    namespace: NamespaceName,
    onChange: (created: readonly string[], deleted: readonly string[]) => void,
  ): () => void;
  /** Runs maintenance on all loaded topics and deletes inactive ones. */
  runMaintenance(): void;
  /** Unloads all topics. */
  close(): Promise<void>;
}
