import { type CommandSend, ProtocolError, ServerError, type TopicName } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { Policies } from "../catalog/policies.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Position } from "../position/position.ts";
import { ServerFailure } from "../server-failure.ts";
import { Entry } from "../storage/entry.ts";
import type { JsonObject, JsonValue } from "../storage/storage.ts";
import { type DeliveryTotals, sumDeliveryTotals, ZERO_TOTALS } from "../subscription/delivery-totals.ts";
import { dispatchEntry, NonPersistentSubscription } from "../subscription/non-persistent-subscription.ts";
import type { AttachedConsumer, StatsOptions } from "../subscription/subscription.ts";
import { topicFenced, topicInUse } from "./broker-exceptions.ts";
import { MessageRate } from "./message-rate.ts";
import { checkPublish, highestSequenceIdOf } from "./publish-check.ts";
import type { AttachedProducer, LastMessage, ProducerRequest, SubscribeRequest, Topic } from "./topic.ts";
import type { TopicProducer } from "./topic-producer.ts";
import { type ProducerContext, TopicProducers } from "./topic-producers.ts";
import { TopicSchema } from "./topic-schema.ts";
import { commonTopicStats, EMPTY_TOPIC_STATS, sum, updateProducerRates } from "./topic-stats.ts";

/** Non-persistent entries all share this position. */
const NON_PERSISTENT_POSITION: Position = { ledgerId: 0, entryId: 0 };

/** A topic that stores nothing and delivers only to consumers that are ready to receive. */
export class NonPersistentTopic implements Topic, ProducerContext {
  readonly isPersistent = false;
  readonly isTerminated = false;
  readonly quotas = undefined;
  readonly name: TopicName;
  readonly core: BrokerCore;
  readonly schema: TopicSchema;
  readonly attachedProducers: TopicProducers;
  readonly subscriptions: Map<string, NonPersistentSubscription> = new Map();
  policies: Policies;
  lastUsedMs: number;
  readonly #rate: MessageRate;
  #entriesAdded = 0;
  #isOpen = true;
  #pastTotals: DeliveryTotals = ZERO_TOTALS;

  constructor(core: BrokerCore, name: TopicName) {
    this.core = core;
    this.name = name;
    this.lastUsedMs = core.clock.now();
    this.#rate = new MessageRate(this.lastUsedMs);
    this.policies = core.catalog.policiesOf(name);
    this.schema = new TopicSchema(core, name);
    this.attachedProducers = new TopicProducers(this);
  }

  get topic(): Topic {
    return this;
  }

  get producers(): readonly AttachedProducer[] {
    return this.attachedProducers.attached;
  }

  get waitingProducers(): readonly AttachedProducer[] {
    return this.attachedProducers.waiting;
  }

  get inactiveSinceMs(): number | undefined {
    if (this.attachedProducers.count > 0 || this.#consumerCount > 0) return undefined;
    let sinceMs = this.lastUsedMs;
    for (const { lastActiveMs } of this.subscriptions.values()) sinceMs = Math.max(sinceMs, lastActiveMs);
    return sinceMs;
  }

  async addProducer(request: ProducerRequest): Promise<AttachedProducer> {
    const producer = this.attachedProducers.create(request);
    await this.attachedProducers.add(producer);
    return producer;
  }

  async subscribe(request: SubscribeRequest): Promise<AttachedConsumer> {
    this.checkAcceptsProducers();
    if (request.readCompacted) {
      throw new ServerFailure(ServerError.NotAllowedError, "readCompacted only valid on persistent topics");
    }
    const isIdle =
      this.attachedProducers.count === 0 &&
      this.#rate.messages === 0 &&
      this.schema.hasOnlyAutoConsumers(this.subscriptions);
    this.schema.checkConsumer(request, this.policies, isIdle);
    const limit = this.policies.maxConsumersPerTopic ?? 0;
    if (limit > 0 && this.#consumerCount >= limit) {
      throw new ServerFailure(ServerError.ConsumerBusy, "Topic reached max consumers limit");
    }
    this.lastUsedMs = this.core.clock.now();
    return await this.#subscriptionOf(request.subscription).addConsumer(request);
  }

  deleteSubscription(name: string, force: boolean): void {
    const subscription = this.subscriptions.get(name);
    if (subscription === undefined) {
      throw new ServerFailure(ServerError.SubscriptionNotFound, "Subscription not found", 404);
    }
    if (!force && subscription.consumers.length > 0) {
      throw new ServerFailure(ServerError.MetadataError, "Subscription has active connected consumers", 412);
    }
    this.subscriptions.delete(name);
    subscription.delete();
    this.lastUsedMs = Math.max(this.lastUsedMs, subscription.lastActiveMs);
    this.#pastTotals = sumDeliveryTotals([subscription], this.#pastTotals);
  }

  lastMessage(): LastMessage | undefined {
    return undefined;
  }

  terminate(): Position {
    const message = "Termination of a non-persistent topic is not allowed";
    throw new ServerFailure(ServerError.NotAllowedError, message, 405);
  }

  async unload(): Promise<void> {
    this.#isOpen = false;
    this.attachedProducers.disconnectAll();
    const subscriptions = [...this.subscriptions.values()];
    await Promise.all(subscriptions.map((subscription) => subscription.close()));
    this.subscriptions.clear();
  }

  delete(force: boolean): void {
    const clients = this.attachedProducers.count + this.#consumerCount;
    if (clients > 0 && !force) throw topicInUse(clients);
    this.#isOpen = false;
    this.attachedProducers.disconnectAll();
    for (const name of this.subscriptions.keys()) this.deleteSubscription(name, true);
  }

  runMaintenance(): void {
    this.#rate.update(this.core.clock.now());
    updateProducerRates(this.attachedProducers.attached, this.core.clock.now());
  }

  onPoliciesChanged(): void {
    this.policies = this.core.catalog.policiesOf(this.name);
    this.attachedProducers.onPoliciesChanged();
  }

  stats(options: StatsOptions = {}): JsonObject {
    const { core, attachedProducers: producers, subscriptions } = this;
    const sent = sumDeliveryTotals(subscriptions.values(), this.#pastTotals);
    const common = commonTopicStats({ core, producers, subscriptions, sent }, options);
    const each = Object.values(common["subscriptions"] as Record<string, Record<string, JsonValue>>);
    return {
      ...EMPTY_TOPIC_STATS,
      ...common,
      msgInCounter: this.#rate.messages,
      bytesInCounter: this.#rate.bytes,
      msgDropRate: sum(each, "msgDropRate"),
      ...(producers.topicEpoch === undefined ? {} : { topicEpoch: producers.topicEpoch }),
    };
  }

  internalStats(): JsonObject {
    const cursors: Record<string, JsonValue> = {};
    for (const [name, subscription] of this.subscriptions) cursors[name] = subscription.internalStats();
    return {
      entriesAddedCounter: this.#entriesAdded,
      numberOfEntries: 0,
      totalSize: 0,
      currentLedgerEntries: 0,
      currentLedgerSize: 0,
      waitingCursorsCount: 0,
      pendingAddEntriesCount: 0,
      cursors,
    };
  }

  publish(producer: TopicProducer, send: CommandSend, bytes: Buffer): void {
    const { connection, producerId } = producer;
    const { sequenceId } = send;
    const highestSequenceId = highestSequenceIdOf(send);
    try {
      const entry = new Entry(NON_PERSISTENT_POSITION, bytes, undefined, checkPublish(send, bytes, this.policies));
      const numMessages = send.numMessages ?? 1;
      this.#rate.record(numMessages, bytes.length);
      this.#entriesAdded++;
      producer.rate.record(numMessages, bytes.length);
      connection.send("SEND_RECEIPT", {
        producerId,
        sequenceId,
        messageId: { ledgerId: 0, entryId: 0 },
        highestSequenceId: highestSequenceId ?? -1,
      });
      dispatchEntry(entry, this.subscriptions.values(), this.core.clock.now());
    } catch (error) {
      if (error instanceof ServerFailure) {
        const { serverError, message } = error;
        connection.send("SEND_ERROR", {
          producerId,
          sequenceId: highestSequenceId ?? sequenceId,
          error: serverError,
          message,
        });
      } else {
        if (!ProtocolError.isProtocolError(error)) {
          this.core.logger.error("A publish failed", { topic: this.name.toString(), error });
        }
        connection.close(`malformed SEND: ${reasonOf(error)}`);
      }
    } finally {
      producer.onAnswered();
    }
  }

  onClosed(producer: TopicProducer): void {
    this.attachedProducers.onClosed(producer);
  }

  checkAcceptsProducers(): void {
    if (!this.#isOpen) throw topicFenced();
  }

  get #consumerCount(): number {
    let count = 0;
    for (const { consumers } of this.subscriptions.values()) count += consumers.length;
    return count;
  }

  #subscriptionOf(name: string): NonPersistentSubscription {
    let subscription = this.subscriptions.get(name);
    if (subscription === undefined) {
      subscription = new NonPersistentSubscription(this.core, this, name);
      this.subscriptions.set(name, subscription);
    }
    return subscription;
  }
}
