import type { CommandSend, TopicName } from "@pulsewire/protocol";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { comparePositions, type Position } from "../position/position.ts";
import type { ServerFailure } from "../server-failure.ts";
import type { EntryReader } from "../storage/entry.ts";
import { ManagedLedger } from "../storage/managed-ledger.ts";
import type { JsonObject } from "../storage/storage.ts";
import type { AttachedConsumer, StatsOptions, Subscription } from "../subscription/subscription.ts";
import { TransactionBuffer } from "../transaction/transaction-buffer.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import { BacklogQuotas } from "./backlog-quota.ts";
import { topicFenced, topicInUse, topicTerminated } from "./broker-exceptions.ts";
import { COMPACTION_SUBSCRIPTION, Compaction } from "./compaction.ts";
import { Deduplication } from "./deduplication.ts";
import { EntryIndex } from "./entry-index.ts";
import { findLastMessage } from "./last-message.ts";
import { persistentInternalStats, persistentTopicStats, type StatsParts } from "./persistent-topic-stats.ts";
import type {
  AttachedProducer,
  LastMessage,
  ProducerRequest,
  ReadableTopic,
  SubscribeRequest,
  Topic,
} from "./topic.ts";
import { TopicDocuments } from "./topic-documents.ts";
import { TopicMaintenance } from "./topic-maintenance.ts";
import type { TopicProducer } from "./topic-producer.ts";
import { type ProducerContext, TopicProducers } from "./topic-producers.ts";
import { type PublisherTopic, TopicPublisher } from "./topic-publisher.ts";
import { entriesAfter } from "./topic-recovery.ts";
import { TopicSchema } from "./topic-schema.ts";
import { commonTopicStats } from "./topic-stats.ts";
import { TopicSubscriptions } from "./topic-subscriptions.ts";
import { TransactionMarkers } from "./transaction-markers.ts";
import { TransactionSnapshots } from "./transaction-snapshots.ts";

/**
 * A persistent topic. Owns the managed ledger and coordinates producers, subscriptions, publishing, deduplication,
 * transactions, quotas, retention and compaction.
 */
export class PersistentTopic implements ReadableTopic, PublisherTopic, ProducerContext {
  readonly isPersistent = true;
  readonly name: TopicName;
  readonly core: BrokerCore;
  readonly ledger: ManagedLedger;
  readonly transactionBuffer: TransactionBuffer = new TransactionBuffer();
  readonly deduplication: Deduplication;
  readonly index: EntryIndex;
  readonly schema: TopicSchema;
  readonly quotas: BacklogQuotas;
  readonly attachedProducers: TopicProducers;
  readonly topicSubscriptions: TopicSubscriptions;
  readonly compaction: Compaction;
  policies: Policies;
  lastUsedMs: number;
  readonly #documents: TopicDocuments;
  readonly #publisher: TopicPublisher;
  readonly #markers: TransactionMarkers;
  readonly #maintenance: TopicMaintenance;
  readonly #createdAtMs: number;
  readonly #transactionSnapshots: TransactionSnapshots;
  #state: "open" | "closed" | "deleted" = "open";
  #entriesAdded = 0;
  /** The cache key for `#bound`, which {@link maxReadPosition} computes. */
  #boundedBy: Position | undefined;
  #bound: Position | undefined;

  /**
   * Recovers any stored entries, subscriptions, deduplication state, transactions and compacted ledger.
   *
   * @throws BrokerError STORAGE_CORRUPT
   */
  constructor(core: BrokerCore, name: TopicName) {
    this.core = core;
    this.name = name;
    this.#createdAtMs = core.clock.now();
    this.lastUsedMs = this.#createdAtMs;
    this.policies = core.catalog.policiesOf(name);
    this.ledger = new ManagedLedger(
      core,
      `${name.namespace.toString()}/persistent/${encodeURIComponent(name.localName)}`,
    );
    this.#documents = new TopicDocuments(() => core.storage.metadata, name);
    this.index = new EntryIndex(this.ledger, this.#documents);
    this.deduplication = new Deduplication(this.#documents);
    this.schema = new TopicSchema(core, name);
    this.quotas = new BacklogQuotas(this);
    this.compaction = new Compaction(core, this, this.#documents);
    this.#publisher = new TopicPublisher(core, this);
    this.#markers = new TransactionMarkers(core, this);
    this.attachedProducers = new TopicProducers(this, this.#documents);
    this.topicSubscriptions = new TopicSubscriptions(core, this);
    this.#maintenance = new TopicMaintenance(core, this);
    this.#transactionSnapshots = new TransactionSnapshots(this.transactionBuffer, this.ledger, this.#documents);
    this.#transactionSnapshots.recover((txn) => core.transactions.metadata(txn) !== undefined);
    this.#applyDeduplication();
    this.topicSubscriptions.load();
    this.#publisher.onPoliciesChanged();
    this.#applyCompaction();
  }

  get topic(): PersistentTopic {
    return this;
  }

  get isTerminated(): boolean {
    return this.ledger.isTerminated;
  }

  get producers(): readonly AttachedProducer[] {
    return this.attachedProducers.attached;
  }

  get waitingProducers(): readonly AttachedProducer[] {
    return this.attachedProducers.waiting;
  }

  get subscriptions(): ReadonlyMap<string, Subscription> {
    return this.topicSubscriptions.byName;
  }

  get inactiveSinceMs(): number | undefined {
    if (this.attachedProducers.count > 0 || this.topicSubscriptions.consumerCount > 0) return undefined;
    let sinceMs = this.lastUsedMs;
    for (const { lastActiveMs } of this.subscriptions.values()) sinceMs = Math.max(sinceMs, lastActiveMs);
    return sinceMs;
  }

  get maxReadPosition(): Position {
    const { lastConfirmed } = this.ledger;
    const firstOpen = this.transactionBuffer.firstOpenPosition;
    if (firstOpen === undefined) return lastConfirmed;
    if (this.#boundedBy !== firstOpen || this.#bound === undefined) {
      this.#boundedBy = firstOpen;
      this.#bound = this.ledger.previous(firstOpen);
    }
    return comparePositions(this.#bound, lastConfirmed) < 0 ? this.#bound : lastConfirmed;
  }

  /** The body of `GET .../compaction`. */
  get compactionStatus(): Compaction["status"] {
    return this.compaction.status;
  }

  async addProducer(request: ProducerRequest): Promise<AttachedProducer> {
    const producer = this.attachedProducers.create(request);
    await this.attachedProducers.add(producer);
    return producer;
  }

  async subscribe(request: SubscribeRequest): Promise<AttachedConsumer> {
    this.#checkOpen();
    const isIdle =
      this.attachedProducers.count === 0 &&
      this.ledger.sizeBytes === 0 &&
      this.schema.hasOnlyAutoConsumers(this.subscriptions);
    this.schema.checkConsumer(request, this.policies, isIdle);
    this.lastUsedMs = this.core.clock.now();
    return await this.topicSubscriptions.subscribe(request, this.policies);
  }

  createSubscription(
    name: string,
    position: Position | "earliest" | "latest",
    properties: Readonly<Record<string, string>> = {},
  ): Subscription {
    this.#checkOpen();
    return this.topicSubscriptions.create(name, position, properties);
  }

  deleteSubscription(name: string, force: boolean): void {
    const isCompactor = name === COMPACTION_SUBSCRIPTION && this.subscriptions.get(name)?.isDurable === true;
    this.topicSubscriptions.delete(name, force);
    if (isCompactor) this.compaction.reset();
    this.onCursorMoved();
  }

  lastMessage(readCompacted = false): LastMessage | undefined {
    const compacted = readCompacted ? this.compaction.compacted : undefined;
    return findLastMessage(this.ledger, this.transactionBuffer, this.maxReadPosition, compacted);
  }

  terminate(): Position {
    const isFirst = !this.isTerminated;
    const last = this.ledger.terminate();
    if (isFirst) {
      this.#publisher.close();
      this.attachedProducers.disconnectAll();
      if (this.#publisher.pendingCount === 0) this.onDrained();
    }
    return last;
  }

  async unload(): Promise<void> {
    if (this.#state !== "open") return;
    this.#publisher.close();
    this.#state = "closed";
    this.attachedProducers.disconnectAll();
    this.compaction.close();
    const cursors = this.topicSubscriptions.close();
    await this.ledger.close();
    await cursors;
    this.#saveState();
    await this.core.storage.metadata.flush();
  }

  delete(force: boolean): void {
    if (this.#state === "deleted") return;
    const clients = this.attachedProducers.count + this.topicSubscriptions.consumerCount;
    if (clients > 0 && !force) throw topicInUse(clients);
    this.#state = "deleted";
    this.#publisher.close();
    this.attachedProducers.disconnectAll();
    this.topicSubscriptions.deleteAll();
    this.compaction.delete();
    this.ledger.delete();
    this.#documents.deleteAll();
  }

  runMaintenance(): void {
    if (this.#state !== "open") return;
    this.#publisher.rate.update(this.core.clock.now());
    this.#maintenance.run();
    this.#transactionSnapshots.saveIfChanged();
  }

  onPoliciesChanged(): void {
    this.policies = this.core.catalog.policiesOf(this.name);
    this.attachedProducers.onPoliciesChanged();
    this.#publisher.onPoliciesChanged();
    this.#applyDeduplication();
    this.#applyCompaction();
  }

  stats(options: StatsOptions = {}): JsonObject {
    const { core, attachedProducers: producers, subscriptions, topicSubscriptions } = this;
    const common = commonTopicStats({ core, producers, subscriptions, sent: topicSubscriptions.sent }, options);
    return persistentTopicStats(common, this.#statsParts());
  }

  internalStats(): JsonObject {
    return persistentInternalStats(this.#statsParts(), this.subscriptions, this.#state !== "open");
  }

  entryReader(readCompacted: boolean): EntryReader {
    return readCompacted ? this.compaction : this.ledger;
  }

  /** Starts compaction. @throws ServerFailure 409 if it is already running */
  compact(): void {
    this.#checkOpen();
    this.#subscribeCompactor();
    this.compaction.start(() => {
      this.#subscribeCompactor();
      this.#maintenance.trim();
    });
  }

  /** Ends a transaction on this topic: writes the marker, then makes its messages visible or drops them. */
  endTransaction(txn: TxnId, action: "commit" | "abort"): Promise<void> {
    return this.#markers.end(txn, action);
  }

  onCursorMoved(): void {
    if (this.#state === "open") this.#maintenance.onCursorMoved();
  }

  publish(producer: TopicProducer, send: CommandSend, bytes: Buffer): void {
    this.#publisher.publish(producer, send, bytes);
  }

  onClosed(producer: TopicProducer): void {
    this.attachedProducers.onClosed(producer);
  }

  disconnectProducers(): void {
    this.attachedProducers.disconnectAll();
  }

  publishError(): ServerFailure | undefined {
    if (this.#state !== "open") return topicFenced();
    return this.isTerminated ? topicTerminated() : undefined;
  }

  checkAcceptsProducers(): void {
    const publishError = this.publishError();
    if (publishError !== undefined) throw publishError;
  }

  onTransactional(): void {
    this.#transactionSnapshots.enable();
  }

  /** Notifies consumers of termination only after all in-flight publishes have completed. */
  onDrained(): void {
    if (!this.isTerminated || this.#state !== "open") return;
    for (const subscription of this.subscriptions.values()) subscription.onTerminated();
  }

  onEntryStored(position: Position): void {
    this.#entriesAdded++;
    this.#transactionSnapshots.onEntryStored();
    this.#maintenance.onEntryStored(position);
    this.topicSubscriptions.onReadable();
  }

  #checkOpen(): void {
    if (this.#state !== "open") throw topicFenced();
  }

  #applyDeduplication(): void {
    const { deduplication } = this;
    const isWanted = this.policies.deduplicationEnabled ?? this.core.config.deduplicationEnabled;
    if (!isWanted) deduplication.disable();
    else if (!deduplication.isEnabled) {
      for (const entry of entriesAfter(this.ledger, deduplication.enable())) deduplication.replay(entry);
    }
  }

  /** As in Apache Pulsar, a threshold creates the subscription at once. Stored data may have a ledger without it. */
  #applyCompaction(): void {
    const isCompacted = (this.policies.compactionThreshold ?? 0) > 0 || this.compaction.compacted !== undefined;
    if (isCompacted && this.#state === "open") this.#subscribeCompactor();
  }

  /** Creates the subscription that retains what is not compacted, and moves it past what is. */
  #subscribeCompactor(): void {
    const { topicSubscriptions: subscriptions } = this;
    // A client's check holds the name for a moment.
    if (subscriptions.byName.get(COMPACTION_SUBSCRIPTION)?.isDurable === false) {
      subscriptions.delete(COMPACTION_SUBSCRIPTION, true);
    }
    const subscription =
      subscriptions.byName.get(COMPACTION_SUBSCRIPTION) ??
      subscriptions.create(COMPACTION_SUBSCRIPTION, "earliest", {});
    const horizon = this.compaction.compacted?.horizon;
    if (horizon !== undefined && comparePositions(subscription.markDeletePosition, horizon) < 0)
      subscription.skipTo(horizon);
  }

  #saveState(): void {
    this.deduplication.takeSnapshot();
    this.#transactionSnapshots.saveIfChanged();
    this.index.save();
  }

  #statsParts(): StatsParts {
    return {
      ledger: this.ledger,
      publisher: this.#publisher,
      quotas: this.quotas,
      deduplication: this.deduplication,
      compaction: this.compaction,
      transactions: this.transactionBuffer,
      createdAtMs: this.#createdAtMs,
      entriesAdded: this.#entriesAdded,
      nowMs: this.core.clock.now(),
    };
  }
}

export function isPersistent(topic: Topic): topic is PersistentTopic {
  return topic.isPersistent;
}
