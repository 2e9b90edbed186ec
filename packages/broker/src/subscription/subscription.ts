import type { CommandAck, CommandConsumerStatsResponse, MessageIdData } from "@pulsewire/protocol";
import type { Position } from "../position/position.ts";
import type { ClientConnection } from "../server/client-connection.ts";
import type { JsonObject } from "../storage/storage.ts";
import type { SubscribeRequest, SubscriptionType } from "../topic/topic.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import type { DeliveryTotals } from "./delivery-totals.ts";

/** The consumer interface used by command handlers. */
export interface AttachedConsumer {
  readonly connection: ClientConnection;
  readonly consumerId: number | bigint;
  readonly consumerName: string;
  readonly readCompacted: boolean;
  readonly isAutoConsume: boolean;
  readonly subscription: Subscription;
  /** FLOW. @throws ServerFailure for 0 permits, which closes the connection */
  flow(permits: number): void;
  /**
   * Returns undefined for a regular ACK, which is applied immediately. For a transactional ACK, returns a promise that
   * resolves once it is accepted or rejects with a ServerFailure such as TransactionConflict.
   */
  acknowledge(ack: CommandAck): Promise<void> | undefined;
  /** With no ids, redelivers all of this consumer's unacknowledged messages. */
  redeliver(ids: readonly MessageIdData[], consumerEpoch: number | bigint | undefined): void;
  /** Moves the cursor. Disconnects all of the subscription's consumers, including this one, before resolving. */
  seek(target: MessageIdData | { readonly publishTimeMs: number }): Promise<void>;
  /** @throws ServerFailure MetadataError if other consumers are attached and `force` is false */
  unsubscribe(force: boolean): void;
  /** Called when the client sends CLOSE_CONSUMER or disconnects. */
  close(): void;
  /** Sends CLOSE_CONSUMER, removes the consumer and redelivers its unacknowledged messages to others. */
  disconnect(): void;
  consumerStats(requestId: number | bigint): CommandConsumerStatsResponse;
}

/** Stats that are computed only on request. */
export interface StatsOptions {
  /** Includes the publish time of the oldest message in the backlog. */
  readonly earliestTimeInBacklog?: boolean | undefined;
}

export interface Subscription {
  readonly name: string;
  readonly isDurable: boolean;
  /** The type used by the current or most recent consumers. Undefined until a consumer connects. */
  readonly type: SubscriptionType | undefined;
  readonly consumers: readonly AttachedConsumer[];
  readonly dispatcher?: { readonly delayedEntries: number; skipDelays(): void } | undefined;
  readonly properties: Readonly<Record<string, string>>;
  /** Everything up to and including this position is acknowledged. (-1, -1) on non-persistent topics. */
  readonly markDeletePosition: Position;
  /** Number of unacknowledged entries, like Pulsar's `msgBacklog`. */
  readonly backlog: number;
  /** The last time a consumer connected, disconnected or acknowledged. Used for subscription expiry. */
  readonly lastActiveMs: number;
  /** Totals across current and past consumers. */
  readonly sent: DeliveryTotals;
  /** @throws ServerFailure ConsumerBusy, ConsumerAssignError, ... */
  addConsumer(request: SubscribeRequest): Promise<AttachedConsumer>;
  /** Called after every append, so it must be cheap. */
  onReadable(): void;
  /** Notifies consumers of the topic's termination once the backlog is empty. */
  onTerminated(): void;
  setProperties(properties: Readonly<Record<string, string>>): void;
  clearBacklog(): void;
  skip(count: number): void;
  /** Acknowledges everything up to and including this position. */
  skipTo(position: Position): void;
  reset(target: Position | { readonly publishTimeMs: number }, batchIndex?: number): void;
  /** Acknowledges everything published before this time. Returns true if any messages expired. */
  expireBefore(publishTimeMs: number): boolean;
  /** Sends CLOSE_CONSUMER to all consumers and removes them. */
  disconnect(): void;
  /** Disconnects all consumers and saves the cursor. */
  close(): Promise<void>;
  /** Disconnects all consumers and deletes the cursor. */
  delete(): void;
  /** Ends a transaction for this subscription: applies or releases its acknowledgements. */
  endTransaction(txn: TxnId, action: "commit" | "abort"): void;
  /** Returns this subscription's entry in `subscriptions` of the topic's stats. */
  stats(options?: StatsOptions): JsonObject;
  /** Returns this subscription's entry in `cursors` of the topic's internal stats. */
  internalStats(): JsonObject;
}
