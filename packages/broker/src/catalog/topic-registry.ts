import { type NamespaceName, ServerError, type TopicName } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { BrokerContext } from "../core/broker-context.ts";
import type { SchemaRegistry } from "../schema/schema-registry.ts";
import { ServerFailure } from "../server-failure.ts";
import { hasNewData } from "../storage/data-id.ts";
import type { Topic } from "../topic/topic.ts";
import type { Catalog } from "./catalog.ts";
import { InferredPartitions } from "./inferred-partitions.ts";
import { metadataPaths as paths, topicsWithDocument } from "./metadata-paths.ts";
import { TopicWatchers } from "./topic-watchers.ts";

const MINUTE_MS = 60_000;

type RegistryCore = BrokerContext & { readonly catalog: Catalog; readonly schemas: SchemaRegistry };

/**
 * Creates, loads, lists and deletes topics. Stored topics are loaded on first use.
 *
 * A persistent topic exists if it has a metadata document, a non-persistent one while it is loaded. Each topic has at
 * most one instance, so it cannot be loaded while it is still unloading.
 */
export class TopicRegistry {
  readonly #core: RegistryCore;
  readonly #open: (name: TopicName) => Topic;
  readonly #loaded = new Map<string, Topic>();
  readonly #unloading = new Map<string, Promise<void>>();
  readonly #watchers: TopicWatchers;
  /** Set only if `pulsewire broker` has started without data. */
  readonly inferred: InferredPartitions | undefined;
  #isClosed = false;

  /** @param open creates a topic instance, restoring any stored state */
  constructor(core: RegistryCore, open: (name: TopicName) => Topic) {
    this.#core = core;
    this.#open = open;
    if (hasNewData(core.storage.metadata)) this.inferred = new InferredPartitions();
    this.#watchers = new TopicWatchers(core.logger);
  }

  get loaded(): Iterable<Topic> {
    return this.#loaded.values();
  }

  loadedTopic(topic: TopicName): Topic | undefined {
    return this.#loaded.get(topic.toString());
  }

  /** Whether the topic is loaded or stored. For a partitioned topic, check its partitions. */
  has(topic: TopicName): boolean {
    return this.#loaded.has(topic.toString()) || this.#isStored(topic);
  }

  /** Returns the topic, loading it if necessary, or undefined if it does not exist. */
  get(topic: TopicName): Topic | undefined {
    const loaded = this.loadedTopic(topic);
    if (loaded !== undefined) return loaded;
    return this.#isStored(topic) ? this.#load(topic) : undefined;
  }

  /**
   * Returns the topic, creating it if `mayCreate` is set and the policies allow it.
   * @throws ServerFailure TopicNotFound, including for an out-of-range partition or a missing namespace
   */
  getOrCreate(topic: TopicName, mayCreate: boolean): Topic {
    if (mayCreate && topic.isPartition) this.#inferPartitions(topic);
    const present = this.get(topic);
    if (present !== undefined) return present;
    this.#checkNamespace(topic);
    if (!this.#isUsable(topic, mayCreate)) throw notFound(`Topic not found ${topic.toString()}`);
    return this.#create(topic);
  }

  /** Creates a topic regardless of the auto-creation policy. @throws ServerFailure 409 */
  create(topic: TopicName): Topic {
    this.#checkNamespace(topic);
    this.#checkPartitionName(topic);
    if (this.has(topic) || this.#core.catalog.partitions(topic) !== undefined) {
      throw new ServerFailure(ServerError.NotAllowedError, "This topic already exists", 409);
    }
    return this.#create(topic);
  }

  /** Stores topics, such as new partitions, without loading them. Skips existing topics. */
  store(topics: readonly TopicName[]): void {
    const created = topics.filter((topic) => topic.isPersistent && !this.has(topic));
    for (const topic of created) this.#core.storage.metadata.put(paths.topic(topic), {});
    this.#watchers.notify("created", created);
  }

  /** Whether the topic exists, is a partition of a topic that does, or may be created automatically. */
  isKnownOrAllowed(topic: TopicName): boolean {
    if (this.has(topic) || this.#core.catalog.partitions(topic) !== undefined) return true;
    return this.#isUsable(topic, true) || autoCreationOf(this.#core, topic).kind !== "refused";
  }

  /**
   * Returns the partition count to report to a client, or 0 for a non-partitioned topic. With `mayCreate`, auto-creates
   * a missing topic if the policies call for a partitioned one.
   * @throws ServerFailure TopicNotFound for a missing topic that may not be created, or a missing namespace
   */
  partitionsOrCreate(topic: TopicName, mayCreate: boolean): number {
    const { catalog } = this.#core;
    this.#checkNamespace(topic);
    const present = catalog.partitions(topic);
    if (present !== undefined) return present;
    if (this.has(topic)) return 0;
    if (topic.isPartition && mayCreate) {
      this.inferred?.onNamed(topic);
      this.#inferPartitions(topic);
    }
    if (!this.#isUsable(topic, mayCreate)) throw notFound(`Topic ${topic.toString()} not found`);
    const auto = autoCreationOf(this.#core, topic);
    // A non-partitioned topic is created when its first producer or consumer connects.
    if (topic.isPartition || auto.kind !== "partitioned") return 0;
    catalog.setPartitions(topic, auto.partitions);
    return auto.partitions;
  }

  /** @throws ServerFailure TopicNotFound, or 412 if the topic is in use and `force` is false */
  delete(topic: TopicName, force: boolean): void {
    const present = this.get(topic);
    if (present === undefined) throw notFound(`Topic ${topic.toString()} not found`);
    present.delete(force);
    this.#loaded.delete(topic.toString());
    this.#core.storage.metadata.delete(paths.topic(topic));
    // A partition's policies and schema belong to the partitioned topic, so they stay.
    if (!topic.isPartition) {
      for (const isGlobal of [false, true]) this.#core.catalog.setTopicPolicies(topic, {}, isGlobal);
      if (this.#core.schemas.latest(topic.toString()) !== undefined) this.#core.schemas.delete(topic.toString(), true);
    }
    this.#watchers.notify("deleted", [topic]);
  }

  /** Deletes a topic's messages and disconnects its clients. Keeps its policies, schema and durable subscriptions. */
  empty(topic: TopicName): void {
    const present = this.get(topic);
    if (present === undefined) return;
    const kept = [...present.subscriptions].filter(([, { isDurable }]) => isDurable && topic.isPersistent);
    present.delete(true);
    this.#loaded.delete(topic.toString());
    const created = this.#create(topic);
    for (const [name, { properties }] of kept) created.createSubscription?.(name, "earliest", properties);
  }

  async unload(topic: TopicName): Promise<void> {
    const key = topic.toString();
    const inProgress = this.#unloading.get(key);
    if (inProgress !== undefined) return inProgress;
    const present = this.#loaded.get(key);
    if (present === undefined) return;
    this.#loaded.delete(key);
    const done = present.unload().finally(() => this.#unloading.delete(key));
    this.#unloading.set(key, done);
    return done;
  }

  /** Returns a namespace's sorted topic names. Partitions are listed individually. */
  list(namespace: NamespaceName, mode: "PERSISTENT" | "NON_PERSISTENT" | "ALL"): string[] {
    const names: string[] = [];
    if (mode !== "NON_PERSISTENT") {
      const stored = topicsWithDocument(this.#core.storage.metadata, "topics", "persistent", namespace);
      for (const topic of stored) names.push(topic.toString());
    }
    if (mode !== "PERSISTENT") {
      for (const { name } of this.#loaded.values()) {
        if (!name.isPersistent && name.namespace.equals(namespace)) names.push(name.toString());
      }
    }
    return names.sort();
  }

  /** Reports topics created or deleted in a namespace. Returns an unsubscribe function. */
  watch(
    namespace: NamespaceName,
    onChange: (created: readonly string[], deleted: readonly string[]) => void,
  ): () => void {
    return this.#watchers.add(namespace, onChange);
  }

  /** Runs maintenance on all loaded topics and deletes inactive ones. */
  runMaintenance(): void {
    for (const topic of Array.from(this.#loaded.values())) {
      try {
        topic.runMaintenance();
        if (isInactive(this.#core, topic)) this.#deleteInactive(topic);
      } catch (error) {
        this.#core.logger.error("Topic maintenance failed", { topic: topic.name.toString(), error });
      }
    }
  }

  /** Unloads all topics. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const unloads = [...this.#loaded.values()].map(({ name }) => this.unload(name));
    for (const result of await Promise.allSettled([...unloads, ...this.#unloading.values()])) {
      if (result.status === "rejected") this.#core.logger.error("Failed to unload topic", { error: result.reason });
    }
  }

  #deleteInactive(topic: Topic): void {
    // Do not force-delete a topic without subscriptions, so that one created in the meantime keeps it alive.
    this.delete(topic.name, topic.subscriptions.size > 0);
    this.#core.logger.info("Deleted inactive topic", { topic: topic.name.toString() });
  }

  #inferPartitions(partition: TopicName): void {
    const { catalog } = this.#core;
    const parent = partition.partitionedTopic;
    if (this.inferred === undefined || !catalog.hasNamespace(parent.namespace) || this.has(parent)) return;
    const auto = autoCreationOf(this.#core, parent);
    if (auto.kind !== "refused")
      this.inferred.onRequested(catalog, partition, auto.kind === "partitioned" ? auto.partitions : 0);
  }

  /** Whether a request may use a topic that is neither loaded nor stored. */
  #isUsable(topic: TopicName, mayCreate: boolean): boolean {
    const count = topic.isPartition ? this.#core.catalog.partitions(topic.partitionedTopic) : undefined;
    if (count === undefined) return mayCreate && autoCreationOf(this.#core, topic).kind !== "refused";
    // The policy does not apply to a topic's partitions. Non-persistent ones are never stored, so they always exist.
    return topic.partitionIndex < count && (mayCreate || !topic.isPersistent);
  }

  #isStored(topic: TopicName): boolean {
    return topic.isPersistent && this.#core.storage.metadata.get(paths.topic(topic)) !== undefined;
  }

  #create(topic: TopicName): Topic {
    const created = this.#load(topic);
    if (topic.isPersistent) this.#core.storage.metadata.put(paths.topic(topic), {});
    this.#watchers.notify("created", [topic]);
    return created;
  }

  #load(name: TopicName): Topic {
    const key = name.toString();
    if (this.#isClosed || this.#unloading.has(key)) {
      throw new ServerFailure(ServerError.ServiceNotReady, `Topic ${name.toString()} is temporarily unavailable`, 503);
    }
    const topic = this.#opened(name);
    this.#loaded.set(key, topic);
    return topic;
  }

  #opened(name: TopicName): Topic {
    try {
      return this.#open(name);
    } catch (error) {
      if (error instanceof ServerFailure) throw error;
      this.#core.logger.error("Failed to load topic", { topic: name.toString(), error });
      const reason = reasonOf(error);
      throw new ServerFailure(
        ServerError.PersistenceError,
        `Topic ${name.toString()} could not be loaded: ${reason}`,
        500,
      );
    }
  }

  #checkNamespace(topic: TopicName): void {
    if (!this.#core.catalog.hasNamespace(topic.namespace)) throw notFound("Namespace not found");
  }

  #checkPartitionName(topic: TopicName): void {
    if (!topic.isPartition) return;
    const count = this.#core.catalog.partitions(topic.partitionedTopic);
    if (count !== undefined && topic.partitionIndex < count) return;
    const { localName, partitionedTopic } = topic;
    const reason =
      count === undefined
        ? `by numeric value if there isn't a partitioned topic ${partitionedTopic.localName} created.`
        : `by a number smaller than number of partition of partitioned topic ${partitionedTopic.localName}`;
    throw new ServerFailure(
      ServerError.NotAllowedError,
      `Can't create topic ${localName} with "-partition-" followed ${reason}`,
      412,
    );
  }
}

function notFound(message: string): ServerFailure {
  return new ServerFailure(ServerError.TopicNotFound, message, 404);
}

/** How to handle a request for a topic that does not exist. */
type AutoCreation =
  | { readonly kind: "refused" }
  | { readonly kind: "non-partitioned" }
  | { readonly kind: "partitioned"; readonly partitions: number };

/** Resolves the namespace's auto-creation policy, falling back to the broker configuration. */
function autoCreationOf({ catalog, config }: RegistryCore, topic: TopicName): AutoCreation {
  const policy = catalog.policiesOf(topic).autoTopicCreation;
  const isAllowed = policy?.allowAutoTopicCreation ?? config.allowAutoTopicCreation;
  if (!isAllowed) return { kind: "refused" };
  const type = policy?.topicType ?? config.allowAutoTopicCreationType;
  if (type === "non-partitioned") return { kind: "non-partitioned" };
  return { kind: "partitioned", partitions: policy?.defaultNumPartitions ?? config.defaultNumPartitions };
}

/** Whether the topic has been idle long enough to be deleted. */
function isInactive({ catalog, clock, config }: RegistryCore, topic: Topic): boolean {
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
