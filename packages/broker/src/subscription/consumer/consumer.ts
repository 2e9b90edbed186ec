import {
  type CommandAck,
  type CommandConsumerStatsResponse,
  type KeySharedMeta,
  type MessageIdData,
  ServerError,
} from "@pulsewire/protocol";
import type { ClientConnection } from "../../server/client-connection.ts";
import { ServerFailure } from "../../server-failure.ts";
import type { Entry } from "../../storage/entry.ts";
import { sizeOfEntry } from "../../storage/owned-bytes.ts";
import type { SubscribeRequest, SubscriptionType } from "../../topic/topic.ts";
import type { Clock } from "../../util/clock.ts";
import { MinProtocolVersion } from "../../versions.ts";
import { PositionMap } from "../cursor/position-map.ts";
import type { DeliveryTotals } from "../delivery-totals.ts";
import type { AttachedConsumer, Subscription } from "../subscription.ts";
import { RateMeter } from "./rate-meter.ts";

/** The subscription methods that a consumer calls. */
export interface ConsumerOwner extends Subscription {
  onFlow(consumer: Consumer): void;
  acknowledge(consumer: Consumer, ack: CommandAck): Promise<void> | undefined;
  redeliver(consumer: Consumer, ids: readonly MessageIdData[], epoch: number | bigint | undefined): void;
  seek(target: MessageIdData | { readonly publishTimeMs: number }): Promise<void>;
  unsubscribe(consumer: Consumer, force: boolean): void;
  /** Removes the consumer and redelivers its unacknowledged messages to others. Idempotent. */
  detach(consumer: Consumer): void;
}

/**
 * Tracks one consumer's permits and unacknowledged messages, and forwards its client's commands to the subscription.
 * The dispatcher decides what it receives.
 */
export class Consumer implements AttachedConsumer {
  readonly connection: ClientConnection;
  readonly consumerId: number | bigint;
  readonly consumerName: string;
  readonly subscription: ConsumerOwner;
  readonly type: SubscriptionType;
  readonly priorityLevel: number;
  readonly readCompacted: boolean;
  readonly isAutoConsume: boolean;
  readonly metadata: Readonly<Record<string, string>>;
  readonly keySharedMeta: KeySharedMeta | undefined;
  readonly connectedSinceMs: number;
  /**
   * Unacknowledged entries (Shared and Key_Shared only). Each value is `remaining messages * 65536 + sticky key hash`,
   * packed to avoid an allocation per entry.
   */
  readonly pendingAcks: PositionMap<number> = new PositionMap();
  /** Counted in messages. Goes negative if a batch exceeds the remaining permits. */
  permits = 0;
  /** Tracked only for Shared and Key_Shared. */
  unackedMessages = 0;
  /** Paused for having too many unacknowledged messages. */
  isBlocked = false;
  hasFlowed = false;
  isAttached = true;
  epoch: number | bigint | undefined;
  msgOutCounter = 0;
  entriesOutCounter = 0;
  bytesOutCounter = 0;
  lastConsumedMs = 0;
  lastAckedMs = 0;
  lastFlowMs = 0;
  readonly msgOut: RateMeter;
  readonly bytesOut: RateMeter;
  readonly redelivered: RateMeter;
  readonly acked: RateMeter;
  readonly #clock: Clock;
  readonly #partition: number;
  #sentEndOfTopic = false;

  constructor(subscription: ConsumerOwner, request: SubscribeRequest, partition: number, clock: Clock) {
    this.subscription = subscription;
    this.connection = request.connection;
    this.consumerId = request.consumerId;
    this.consumerName = request.consumerName;
    this.type = request.type;
    this.priorityLevel = request.priorityLevel;
    this.readCompacted = request.readCompacted;
    this.isAutoConsume = request.isAutoConsume ?? false;
    this.metadata = request.metadata;
    this.keySharedMeta = request.keySharedMeta;
    this.epoch = request.type === "Exclusive" || request.type === "Failover" ? request.consumerEpoch : undefined;
    this.#clock = clock;
    this.#partition = partition;
    const now = clock.now();
    this.connectedSinceMs = now;
    this.msgOut = new RateMeter(now);
    this.bytesOut = new RateMeter(now);
    this.redelivered = new RateMeter(now);
    this.acked = new RateMeter(now);
  }

  get sent(): DeliveryTotals {
    return { messages: this.msgOutCounter, bytes: this.bytesOutCounter };
  }

  get canReceive(): boolean {
    return this.permits > 0 && !this.isBlocked && this.connection.isWritable;
  }

  /**
   * Sends an entry and deducts its permits.
   * @param messages the number of unacknowledged messages in the entry
   * @param ackSet the bitset of a partially acknowledged batch
   */
  send(
    entry: Entry,
    messages: number,
    ackSet: readonly (number | bigint)[] | undefined,
    redeliveryCount: number,
    nowMs: number,
  ): void {
    const { ledgerId, entryId } = entry.position;
    this.permits -= messages;
    this.lastConsumedMs = nowMs;
    this.connection.sendMessage(
      {
        consumerId: this.consumerId,
        messageId: { ledgerId, entryId, partition: this.#partition },
        redeliveryCount: redeliveryCount > 0 ? redeliveryCount : undefined,
        ackSet,
        consumerEpoch: this.epoch,
      },
      entry,
    );
    const bytes = sizeOfEntry(entry);
    this.msgOutCounter += messages;
    this.entriesOutCounter++;
    this.bytesOutCounter += bytes;
    this.msgOut.add(messages, nowMs);
    this.bytesOut.add(bytes, nowMs);
    if (redeliveryCount > 0) this.redelivered.add(messages, nowMs);
  }

  flow(permits: number): void {
    if (!this.isAttached) return;
    if (permits <= 0) throw new ServerFailure(ServerError.UnknownError, "FLOW requires at least one permit");
    this.permits += permits;
    this.hasFlowed = true;
    this.lastFlowMs = this.#clock.now();
    this.subscription.onFlow(this);
  }

  acknowledge(ack: CommandAck): Promise<void> | undefined {
    return this.subscription.acknowledge(this, ack);
  }

  redeliver(ids: readonly MessageIdData[], consumerEpoch: number | bigint | undefined): void {
    if (this.isAttached) this.subscription.redeliver(this, ids, consumerEpoch);
  }

  seek(target: MessageIdData | { readonly publishTimeMs: number }): Promise<void> {
    return this.subscription.seek(target);
  }

  unsubscribe(force: boolean): void {
    this.subscription.unsubscribe(this, force);
  }

  close(): void {
    this.subscription.detach(this);
  }

  disconnect(): void {
    if (!this.isAttached) return;
    this.subscription.detach(this);
    this.sendClose();
  }

  sendClose(): void {
    if (this.connection.protocolVersion < MinProtocolVersion.CLOSE)
      this.connection.close("the consumer was closed by the broker");
    else this.connection.send("CLOSE_CONSUMER", { consumerId: this.consumerId, requestId: -1 });
  }

  /** Notifies a Failover consumer whether it is active. */
  sendActiveChange(isActive: boolean): void {
    if (this.connection.protocolVersion < MinProtocolVersion.ACTIVE_CONSUMER_CHANGE) return;
    this.connection.send("ACTIVE_CONSUMER_CHANGE", { consumerId: this.consumerId, isActive });
  }

  /** Sends REACHED_END_OF_TOPIC at most once. */
  sendEndOfTopic(): void {
    if (
      this.#sentEndOfTopic ||
      !this.hasFlowed ||
      this.connection.protocolVersion < MinProtocolVersion.REACHED_END_OF_TOPIC
    )
      return;
    this.#sentEndOfTopic = true;
    this.connection.send("REACHED_END_OF_TOPIC", { consumerId: this.consumerId });
  }

  consumerStats(requestId: number | bigint): CommandConsumerStatsResponse {
    const now = this.#clock.now();
    return {
      requestId,
      msgRateOut: this.msgOut.perSecond(now),
      msgThroughputOut: this.bytesOut.perSecond(now),
      msgRateRedeliver: this.redelivered.perSecond(now),
      consumerName: this.consumerName,
      availablePermits: this.permits,
      unackedMessages: this.unackedMessages,
      blockedConsumerOnUnackedMsgs: this.isBlocked,
      address: this.connection.remoteAddress,
      connectedSince: new Date(this.connectedSinceMs).toISOString(),
      type: this.type,
      msgRateExpired: 0,
      msgBacklog: this.subscription.backlog,
      messageAckRate: this.acked.perSecond(now),
    };
  }
}
