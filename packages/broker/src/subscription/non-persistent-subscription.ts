import { type CommandAck, type MessageIdData, ServerError } from "@pulsewire/protocol";
import { EARLIEST, type Position } from "../position/position.ts";
import { ServerFailure } from "../server-failure.ts";
import type { Entry } from "../storage/entry.ts";
import type { JsonObject } from "../storage/storage.ts";
import type { SubscribeRequest, SubscriptionType, Topic } from "../topic/topic.ts";
import { Consumer, type ConsumerOwner } from "./consumer/consumer.ts";
import { consumerStatsJson } from "./consumer/consumer-stats.ts";
import { RateMeter } from "./consumer/rate-meter.ts";
import { type DeliveryTotals, sumDeliveryTotals, ZERO_TOTALS } from "./delivery-totals.ts";
import { pickActiveConsumer } from "./dispatch/active-consumer.ts";
import { checkConsumerLimit } from "./dispatch/consumer-limit.ts";
import type { SubscriptionCore } from "./dispatch/dispatch-source.ts";
import { assignKeys, createSelector } from "./key-shared/create-selector.ts";
import type { StickyKeySelector } from "./key-shared/sticky-key-selector.ts";
import type { AttachedConsumer } from "./subscription.ts";
import { EMPTY_SUBSCRIPTION_STATS } from "./subscription-stats.ts";
import { checkSameMode, checkSubscribeRequest, type SharingMode, sharingModeOf } from "./subscription-type.ts";

// Limits retries when the exclusive slot is still taken after closing a dead consumer.
const MAX_LIVENESS_CHECKS = 5;

/** Chooses all consumers before it sends, so that an entry's first copies cannot congest a connection for the rest. */
export function dispatchEntry(entry: Entry, subscriptions: Iterable<NonPersistentSubscription>, nowMs: number): void {
  const consumers = Array.from(subscriptions, (subscription) => subscription.route(entry));
  for (const consumer of consumers) consumer?.send(entry, Math.max(1, entry.messageCount), undefined, 0, nowMs);
}

/** Ignores the high-water mark, because a burst or another topic's backlog reaches that on a healthy connection. */
function keepsUp(consumer: Consumer): boolean {
  return consumer.permits > 0 && !consumer.connection.isCongested;
}

/** Sends each message to a consumer with permits, or drops it. Has no cursor, backlog or acknowledgements. */
export class NonPersistentSubscription implements ConsumerOwner {
  readonly name: string;
  readonly isDurable = false;
  readonly markDeletePosition: Position = EARLIEST;
  readonly backlog = 0;
  readonly #core: SubscriptionCore;
  readonly #topic: Topic;
  readonly #consumers: Consumer[] = [];
  readonly #dropped: RateMeter;
  #mode: SharingMode | undefined;
  #selector: StickyKeySelector<Consumer> | undefined;
  #active: Consumer | undefined;
  #next = 0;
  #properties: Readonly<Record<string, string>> = {};
  #lastActiveMs: number;
  #isClosed = false;
  #pastTotals: DeliveryTotals = ZERO_TOTALS;

  /** The caller registers the subscription with the topic. */
  constructor(core: SubscriptionCore, topic: Topic, name: string) {
    this.#core = core;
    this.#topic = topic;
    this.name = name;
    this.#lastActiveMs = core.clock.now();
    this.#dropped = new RateMeter(this.#lastActiveMs);
  }

  get type(): SubscriptionType | undefined {
    return this.#mode?.type;
  }

  get consumers(): readonly Consumer[] {
    return this.#consumers;
  }

  get properties(): Readonly<Record<string, string>> {
    return this.#properties;
  }

  get lastActiveMs(): number {
    return this.#lastActiveMs;
  }

  get sent(): DeliveryTotals {
    return sumDeliveryTotals(this.#consumers, this.#pastTotals);
  }

  async addConsumer(request: SubscribeRequest): Promise<AttachedConsumer> {
    this.#checkOpen();
    checkSubscribeRequest(request);
    const mode = sharingModeOf(request.type, request.keySharedMeta);
    if (this.#consumers.length > 0 && this.#mode !== undefined) checkSameMode(this.#mode, mode);
    const consumer = new Consumer(this, request, this.#topic.name.partitionIndex, this.#core.clock);
    if (request.type !== "Exclusive") {
      checkConsumerLimit({ core: this.#core, topic: this.#topic }, this.#consumers.length);
    }
    for (let checks = 1; request.type === "Exclusive" && this.#consumers.length > 0; checks++) {
      const holder = this.#consumers[0] as Consumer;
      if (checks > MAX_LIVENESS_CHECKS || (await holder.connection.checkAlive())) {
        throw new ServerFailure(ServerError.ConsumerBusy, "Exclusive consumer is already connected");
      }
      holder.close();
    }
    if (this.#consumers.length === 0) {
      this.#selector = request.type === "Key_Shared" ? createSelector(this.#core.config, mode.isSticky) : undefined;
      this.#mode = mode;
    }
    const selector = this.#selector;
    if (selector !== undefined) await assignKeys(selector, consumer);
    this.#checkOpen();
    this.#consumers.push(consumer);
    this.#lastActiveMs = this.#core.clock.now();
    if (!this.#pick() && request.type === "Failover") consumer.sendActiveChange(false);
    return consumer;
  }

  /** Returns the consumer that gets the entry, or counts the entry as dropped. */
  route(entry: Entry): Consumer | undefined {
    if (this.#consumers.length === 0) return undefined;
    const messages = Math.max(1, entry.messageCount);
    const consumer = this.#targetOf(entry);
    if (consumer === undefined) this.#dropped.add(messages, this.#core.clock.now());
    return consumer;
  }

  onReadable(): void {}

  onTerminated(): void {
    for (const consumer of this.#consumers) consumer.sendEndOfTopic();
  }

  onFlow(consumer: Consumer): void {
    if (this.#topic.isTerminated) consumer.sendEndOfTopic();
  }

  acknowledge(_consumer: Consumer, _ack: CommandAck): undefined {
    return undefined;
  }

  redeliver(_consumer: Consumer, _ids: readonly MessageIdData[]): void {}

  /** As in Apache Pulsar, succeeds without doing anything or disconnecting consumers. */
  async seek(): Promise<void> {}

  unsubscribe(consumer: Consumer, force: boolean): void {
    if (!force && (this.#consumers.length !== 1 || !consumer.isAttached)) {
      throw new ServerFailure(ServerError.MetadataError, "Unconnected or shared consumer attempting to unsubscribe");
    }
    this.detach(consumer);
    this.#remove();
  }

  detach(consumer: Consumer): void {
    if (!consumer.isAttached) return;
    consumer.isAttached = false;
    const at = this.#consumers.indexOf(consumer);
    if (at >= 0) this.#consumers.splice(at, 1);
    this.#pastTotals = sumDeliveryTotals([consumer], this.#pastTotals);
    this.#selector?.remove(consumer);
    this.#lastActiveMs = this.#core.clock.now();
    this.#pick();
    // As in Apache Pulsar, even if the consumer asked for a durable subscription.
    if (this.#consumers.length === 0) this.#remove();
  }

  setProperties(properties: Readonly<Record<string, string>>): void {
    this.#properties = { ...properties };
  }

  clearBacklog(): void {}

  skip(): void {}

  skipTo(): void {}

  reset(): void {}

  expireBefore(): boolean {
    return false;
  }

  disconnect(): void {
    const consumers = this.#consumers.splice(0);
    this.#pastTotals = sumDeliveryTotals(consumers, this.#pastTotals);
    for (const consumer of consumers) {
      consumer.isAttached = false;
      this.#selector?.remove(consumer);
    }
    this.#active = undefined;
    for (const consumer of consumers) consumer.sendClose();
    if (consumers.length > 0) this.#lastActiveMs = this.#core.clock.now();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.disconnect();
  }

  delete(): void {
    this.#isClosed = true;
    this.disconnect();
  }

  endTransaction(): void {}

  stats(): JsonObject {
    const now = this.#core.clock.now();
    const consumers = this.#consumers.map((each) => consumerStatsJson(each, now, this.#selector?.rangesOf(each)));
    const sum = (key: string): number => consumers.reduce((total, stats) => total + Number(stats[key] ?? 0), 0);
    const { sent } = this;
    return {
      ...EMPTY_SUBSCRIPTION_STATS,
      msgRateOut: sum("msgRateOut"),
      msgThroughputOut: sum("msgThroughputOut"),
      bytesOutCounter: sent.bytes,
      msgOutCounter: sent.messages,
      msgDropRate: this.#dropped.perSecond(now),
      ...(this.#mode === undefined ? {} : { type: this.#mode.type }),
      consumers,
      subscriptionProperties: this.#properties,
    };
  }

  internalStats(): JsonObject {
    return {
      waitingReadOp: false,
      pendingReadOps: 0,
      messagesConsumedCounter: 0,
      cursorLedger: 0,
      cursorLedgerLastEntry: 0,
      active: false,
      numberOfEntriesSinceFirstNotAckedMessage: 0,
      totalNonContiguousDeletedMessagesRange: 0,
      subscriptionHavePendingRead: false,
      subscriptionHavePendingReplayRead: false,
    };
  }

  #remove(): void {
    if (this.#topic.subscriptions.get(this.name) === this) this.#topic.deleteSubscription(this.name, true);
  }

  #checkOpen(): void {
    if (this.#isClosed) throw new ServerFailure(ServerError.ServiceNotReady, "Subscription is fenced");
  }

  /** Reselects the active consumer and notifies Failover consumers. Returns true if it changed. */
  #pick(): boolean {
    const type = this.#mode?.type;
    if (type !== "Exclusive" && type !== "Failover") return false;
    const picked = type === "Exclusive" ? this.#consumers[0] : pickActiveConsumer(this.#topic.name, this.#consumers);
    if (picked === this.#active) return false;
    this.#active = picked;
    if (type === "Failover") for (const consumer of this.#consumers) consumer.sendActiveChange(consumer === picked);
    return true;
  }

  #targetOf(entry: Entry): Consumer | undefined {
    if (this.#mode?.type === "Shared") return this.#nextShared();
    const target =
      this.#mode?.type === "Key_Shared" ? this.#selector?.select(this.#selector.hashOf(entry.metadata)) : this.#active;
    return target !== undefined && keepsUp(target) ? target : undefined;
  }

  #nextShared(): Consumer | undefined {
    const consumers = this.#consumers;
    let best: Consumer | undefined;
    let bestAt = 0;
    for (let i = 0; i < consumers.length; i++) {
      const at = (this.#next + i) % consumers.length;
      const consumer = consumers[at] as Consumer;
      if (!keepsUp(consumer) || (best !== undefined && consumer.priorityLevel >= best.priorityLevel)) continue;
      best = consumer;
      bestAt = at;
    }
    this.#next = bestAt + 1;
    return best;
  }
}
