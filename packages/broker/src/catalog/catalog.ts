import { NamespaceName, ServerError, type TopicName } from "@pulsewire/protocol";
import { PARTITION_SUFFIX } from "@pulsewire/protocol/internal";
import type { BrokerContext } from "../core/broker-context.ts";
import { ServerFailure } from "../server-failure.ts";
import type { JsonObject, JsonValue } from "../storage/storage.ts";
import type { Topic } from "../topic/topic.ts";
import { TRANSACTION_COORDINATOR_TOPIC } from "../transaction/transaction-coordinator.ts";
import { metadataPaths as paths, readObject, topicsWithDocument } from "./metadata-paths.ts";
import { MAX_PARTITIONS, TOO_MANY_PARTITIONS } from "./partition-limit.ts";
import type { Policies } from "./policies.ts";
import { isEmptyPolicies, mergePolicies, policiesFromJson, policiesToJson } from "./policies-documents.ts";
import type { TopicRegistry } from "./topic-registry.ts";

const DOMAINS = ["persistent", "non-persistent"] as const;
const STANDALONE_NAMESPACES = ["public/default", "pulsar/system"];

export interface TenantInfo {
  readonly adminRoles: readonly string[];
  readonly allowedClusters: readonly string[];
}

const MAX_CACHED_POLICIES = 10_000;

type PoliciesListener = (isAffected: (topic: TopicName) => boolean) => void;

type CatalogCore = BrokerContext & { readonly topics: TopicRegistry };

/**
 * Tenants, namespaces, policies and partition counts. All state lives in the metadata store, and this class holds only
 * a cache.
 */
export class Catalog {
  readonly #core: CatalogCore;
  readonly #merged = new Map<string, Policies>();
  readonly #listeners = new Set<PoliciesListener>();

  /** Opens the catalog. A new store is seeded with the tenants and namespaces of a standalone Pulsar. */
  constructor(core: CatalogCore) {
    this.#core = core;
    seedCatalog(core, this);
  }

  get #metadata(): CatalogCore["storage"]["metadata"] {
    return this.#core.storage.metadata;
  }

  tenants(): string[] {
    return this.#metadata.list(paths.tenants).map((path) => path.slice(paths.tenants.length + 1));
  }

  tenant(name: string): TenantInfo | undefined {
    const document = readObject(this.#metadata, paths.tenant(name));
    if (document === undefined) return undefined;
    return {
      adminRoles: stringsOf(document["adminRoles"]),
      allowedClusters: stringsOf(document["allowedClusters"]),
    };
  }

  putTenant(name: string, { adminRoles, allowedClusters }: TenantInfo): void {
    this.#metadata.put(paths.tenant(name), { adminRoles: [...adminRoles], allowedClusters: [...allowedClusters] });
  }

  /** @throws ServerFailure 409 if the tenant has namespaces */
  deleteTenant(name: string): void {
    if (this.tenant(name) === undefined) throw missing("Tenant doesn't exist");
    if (this.namespaces(name).length > 0) {
      throw new ServerFailure(ServerError.MetadataError, "The tenant still has active namespaces", 409);
    }
    this.#metadata.delete(paths.tenant(name));
  }

  namespaces(tenant: string): string[] {
    const prefix = paths.namespaces(tenant);
    const names = this.#metadata.list(prefix).map((path) => path.slice(prefix.length + 1));
    return names.filter((name) => !name.includes("/")).map((name) => `${tenant}/${name}`);
  }

  hasNamespace(namespace: NamespaceName): boolean {
    // Legacy tenant/cluster/namespace namespaces exist implicitly.
    if (namespace.cluster !== undefined) return this.tenant(namespace.tenant) !== undefined;
    return this.#metadata.get(paths.namespace(namespace)) !== undefined;
  }

  createNamespace(namespace: NamespaceName, policies: Policies = {}): void {
    if (this.tenant(namespace.tenant) === undefined) throw missing("Tenant does not exist");
    if (this.hasNamespace(namespace)) {
      throw new ServerFailure(ServerError.MetadataError, "Namespace already exists", 409);
    }
    this.#metadata.put(paths.namespace(namespace), policiesToJson(policies));
  }

  deleteNamespace(namespace: NamespaceName): void {
    if (!this.hasNamespace(namespace)) throw missing("Namespace does not exist");
    const isUsed =
      this.#core.topics.list(namespace, "ALL").length > 0 ||
      DOMAINS.some((domain) => this.partitionedTopics(namespace, domain).length > 0);
    if (isUsed) throw new ServerFailure(ServerError.MetadataError, "Cannot delete non empty namespace", 409);
    for (const topic of this.topicsWithPolicies(namespace)) this.#metadata.delete(paths.topicPolicies(topic));
    this.#metadata.delete(paths.namespace(namespace));
    this.#merged.clear();
  }

  namespacePolicies(namespace: NamespaceName): Policies {
    return policiesFromJson(readObject(this.#metadata, paths.namespace(namespace)));
  }

  /** Replaces the policies and notifies loaded topics. */
  setNamespacePolicies(namespace: NamespaceName, policies: Policies): void {
    if (!this.hasNamespace(namespace)) throw missing("Namespace does not exist");
    this.#metadata.put(paths.namespace(namespace), policiesToJson(policies));
    this.#merged.clear();
    this.#onPoliciesChanged((topic) => topic.namespace.equals(namespace));
  }

  topicsWithPolicies(namespace: NamespaceName): TopicName[] {
    return DOMAINS.flatMap((domain) => topicsWithDocument(this.#metadata, "topic-policies", domain, namespace));
  }

  /** Returns a topic's local or global policies. Partitions share their partitioned topic's policies. */
  topicPolicies(topic: TopicName, isGlobal = false): Policies {
    const { global, ...local } = readObject(this.#metadata, paths.topicPolicies(topic.partitionedTopic)) ?? {};
    return policiesFromJson(isGlobal ? (global as typeof local | undefined) : local);
  }

  setTopicPolicies(topic: TopicName, policies: Policies, isGlobal = false): void {
    const partitionedTopic = topic.partitionedTopic;
    const other = this.topicPolicies(topic, !isGlobal);
    const [local, global] = isGlobal ? [other, policies] : [policies, other];
    const document = { ...local, global: isEmptyPolicies(global) ? undefined : global };
    if (isEmptyPolicies(document)) this.#metadata.delete(paths.topicPolicies(partitionedTopic));
    else this.#metadata.put(paths.topicPolicies(partitionedTopic), policiesToJson(document));
    this.#merged.clear();
    this.#onPoliciesChanged((loaded) => loaded.partitionedTopic.equals(partitionedTopic));
  }

  /** Calls the listener after each change of a namespace's or topic's policies. Returns a function that removes it. */
  watchPolicies(listener: PoliciesListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #onPoliciesChanged(isAffected: (topic: TopicName) => boolean): void {
    notifyPoliciesChanged(this.#core, isAffected);
    for (const listener of this.#listeners) listener(isAffected);
  }

  /** Returns the effective policies: local topic, global topic, namespace, then broker. Cached. */
  policiesOf(topic: TopicName): Policies {
    const key = topic.toString();
    const known = this.#merged.get(key);
    if (known !== undefined) return known;
    const merged = mergePolicies([
      this.topicPolicies(topic),
      this.topicPolicies(topic, true),
      this.namespacePolicies(topic.namespace),
      this.#core.config.defaultPolicies,
    ]);
    if (this.#merged.size >= MAX_CACHED_POLICIES) this.#merged.clear();
    this.#merged.set(key, merged);
    return merged;
  }

  /** Returns the partition count, or undefined if the topic is not partitioned. */
  partitions(topic: TopicName): number | undefined {
    const count = readObject(this.#metadata, paths.partitionedTopic(topic))?.["partitions"];
    return typeof count === "number" ? count : undefined;
  }

  /**
   * Creates or expands a partitioned topic. @throws ServerFailure, e.g. 409 if a non-partitioned topic has this name,
   * or 412 if the name contains `-partition-`
   */
  setPartitions(topic: TopicName, partitions: number, properties?: Readonly<Record<string, string>>): void {
    if (!this.hasNamespace(topic.namespace)) throw missing("Namespace not found");
    if (topic.localName.includes(PARTITION_SUFFIX)) {
      throw notAllowed("Partitioned Topic Name should not contain '-partition-'", 412);
    }
    if (!Number.isInteger(partitions) || partitions <= 0) {
      throw notAllowed("Number of partitions should be more than 0", 406);
    }
    if (partitions > MAX_PARTITIONS) throw notAllowed(TOO_MANY_PARTITIONS, 406);
    const present = this.partitions(topic);
    if (present === undefined && this.#core.topics.has(topic)) throw notAllowed("This topic already exists", 409);
    if (present !== undefined && partitions < present) {
      throw notAllowed(`Desired partitions ${partitions} can't be less than the current partitions ${present}.`, 422);
    }
    const { topics } = this.#core;
    const first = present !== undefined && topic.isPersistent ? topics.get(topic.partition(0)) : undefined;
    const kept = properties ?? this.topicProperties(topic);
    this.#metadata.put(
      paths.partitionedTopic(topic),
      kept === undefined ? { partitions } : { partitions, properties: kept },
    );
    if (!topic.isPersistent) return;
    const names = Array.from({ length: partitions }, (_, index) => topic.partition(index));
    topics.store(names);
    if (first !== undefined) copySubscriptions(topics, first, names);
  }

  /** Sets the count as if the topic were new: it may be lower, and no subscription is copied. */
  replacePartitions(topic: TopicName, partitions: number, properties?: Readonly<Record<string, string>>): void {
    const kept = properties ?? this.topicProperties(topic);
    this.#metadata.delete(paths.partitionedTopic(topic));
    this.setPartitions(topic, partitions, kept);
  }

  /** Deletes a partitioned topic's metadata and policies. Delete its partitions first. */
  deletePartitions(topic: TopicName): void {
    this.#metadata.delete(paths.partitionedTopic(topic));
    this.#metadata.delete(paths.topicPolicies(topic));
    this.#merged.clear();
  }

  /** Returns a namespace's partitioned topics, sorted by name. */
  partitionedTopics(namespace: NamespaceName, domain: TopicName["domain"]): TopicName[] {
    return topicsWithDocument(this.#metadata, "partitioned-topics", domain, namespace).sort(byName);
  }

  /** Returns the properties of a topic or partitioned topic, if any. */
  topicProperties(topic: TopicName): Readonly<Record<string, string>> | undefined {
    const document = this.#topicDocument(topic);
    const properties = document?.content["properties"];
    return properties === undefined ? undefined : (properties as Readonly<Record<string, string>>);
  }

  /** Replaces the properties. @throws ServerFailure 404 if the topic is not stored */
  setTopicProperties(topic: TopicName, properties: Readonly<Record<string, string>>): void {
    const document = this.#topicDocument(topic);
    if (document === undefined)
      throw new ServerFailure(ServerError.TopicNotFound, `Topic ${topic.toString()} not found`, 404);
    this.#metadata.put(document.path, { ...document.content, properties: { ...properties } });
  }

  #topicDocument(topic: TopicName): { readonly path: string; readonly content: JsonObject } | undefined {
    for (const path of [paths.partitionedTopic(topic), paths.topic(topic)]) {
      const content = readObject(this.#metadata, path);
      if (content !== undefined) return { path, content };
    }
    return undefined;
  }
}

function stringsOf(value: JsonValue | undefined): string[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "string") : [];
}

function byName(a: TopicName, b: TopicName): number {
  return a.toString() < b.toString() ? -1 : 1;
}

function missing(message: string): ServerFailure {
  return new ServerFailure(ServerError.TopicNotFound, message, 404);
}

function notAllowed(message: string, httpStatus: number): ServerFailure {
  return new ServerFailure(ServerError.NotAllowedError, message, httpStatus);
}

/** Notifies loaded topics of a policy change. If one throws, logs the error and continues. */
function notifyPoliciesChanged({ topics, logger }: CatalogCore, isAffected: (topic: TopicName) => boolean): void {
  for (const topic of Array.from(topics.loaded)) {
    if (!isAffected(topic.name)) continue;
    try {
      topic.onPoliciesChanged();
    } catch (error) {
      logger.error("Failed to apply updated policies", { topic: topic.name.toString(), error });
    }
  }
}

/**
 * Copies the first partition's durable subscriptions to all partitions, as Pulsar does, so that messages published
 * before consumers discover the new ones are not lost.
 */
function copySubscriptions(topics: Pick<TopicRegistry, "get">, first: Topic, all: readonly TopicName[]): void {
  for (const { name, isDurable, properties } of first.subscriptions.values()) {
    if (!isDurable) continue;
    for (const partition of all) {
      const topic = topics.get(partition);
      if (topic?.subscriptions.has(name) === false) topic.createSubscription?.(name, "earliest", properties);
    }
  }
}

/** Creates the tenants and namespaces of a standalone Pulsar if they are missing. */
function seedCatalog({ config, storage }: CatalogCore, catalog: Catalog): void {
  for (const text of STANDALONE_NAMESPACES) {
    const namespace = NamespaceName.parse(text);
    if (catalog.tenant(namespace.tenant) === undefined) {
      catalog.putTenant(namespace.tenant, { adminRoles: [], allowedClusters: [config.clusterName] });
    }
    if (!catalog.hasNamespace(namespace)) catalog.createNamespace(namespace);
  }
  if (config.transactionCoordinatorEnabled) {
    // Nothing is published to this topic, so only its partition count is stored.
    storage.metadata.put(paths.partitionedTopic(TRANSACTION_COORDINATOR_TOPIC), { partitions: 1 });
  }
}
