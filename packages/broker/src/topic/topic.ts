import type { CommandSend, KeySharedMeta, SchemaInfo, TopicName } from "@pulsewire/protocol";
import type { Position } from "../position/position.ts";
import type { ClientConnection } from "../server/client-connection.ts";
import type { ServerFailure } from "../server-failure.ts";
import type { EntryReader } from "../storage/entry.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { JsonObject } from "../storage/storage.ts";
import type { AttachedConsumer, StatsOptions, Subscription } from "../subscription/subscription.ts";
import type { TransactionBuffer } from "../transaction/transaction-buffer.ts";

/** A producer access mode, as named in the protocol. */
export type AccessMode = "Shared" | "Exclusive" | "WaitForExclusive" | "ExclusiveWithFencing";

/** A subscription type, as named in the protocol. */
export type SubscriptionType = "Exclusive" | "Shared" | "Failover" | "Key_Shared";

/** A parsed and authorized PRODUCER command. */
export interface ProducerRequest {
  readonly connection: ClientConnection;
  readonly producerId: number | bigint;
  /** If undefined, the broker generates a name. */
  readonly producerName: string | undefined;
  readonly isUserProvidedName: boolean;
  readonly epoch: number | bigint;
  readonly accessMode: AccessMode;
  readonly topicEpoch: number | bigint | undefined;
  readonly isEncrypted: boolean;
  readonly metadata: Readonly<Record<string, string>>;
  readonly schema: SchemaInfo | undefined;
  readonly initialSubscriptionName: string | undefined;
  /** Called when a WaitForExclusive producer gains access. */
  readonly onReady: (topicEpoch: number) => void;
  /** Called when a waiting producer is fenced. */
  readonly onRefused?: (failure: ServerFailure) => void;
}

/** The producer interface used by command handlers. */
export interface AttachedProducer {
  readonly connection: ClientConnection;
  readonly producerId: number | bigint;
  readonly producerName: string;
  /** False while waiting for exclusive access. */
  readonly isReady: boolean;
  /** True once the producer is closed or fenced. */
  readonly isClosed: boolean;
  readonly topicEpoch: number | undefined;
  readonly lastSequenceId: number | bigint;
  readonly schemaVersion: Buffer | undefined;
  readonly topic: Topic;
  /**
   * Publishes a SEND's payload part and responds: receipts in order, validation errors immediately. `bytes` may be a
   * view into the receive buffer.
   */
  publish(send: CommandSend, bytes: Buffer): void;
  /** Called when the client repeats its PRODUCER request, after which it resends its pending messages. */
  onRequestRepeated(): void;
  /** Called when the client sends CLOSE_PRODUCER or disconnects. `answer` runs after all pending receipts. */
  close(answer?: () => void): void;
  /** Sends CLOSE_PRODUCER and removes the producer. */
  disconnect(): void;
}

/** A parsed and authorized SUBSCRIBE command. */
export interface SubscribeRequest {
  readonly connection: ClientConnection;
  readonly consumerId: number | bigint;
  readonly consumerName: string;
  readonly subscription: string;
  readonly type: SubscriptionType;
  readonly priorityLevel: number;
  readonly isDurable: boolean;
  /** Non-durable subscriptions only. `batchIndex` is -1 for a whole entry. */
  readonly startPosition: (Position & { readonly batchIndex: number }) | undefined;
  readonly startMessageRollbackDurationMs: number;
  readonly initialPosition: "Latest" | "Earliest";
  readonly readCompacted: boolean;
  readonly replicateSubscriptionState: boolean;
  readonly metadata: Readonly<Record<string, string>>;
  readonly subscriptionProperties: Readonly<Record<string, string>>;
  readonly schema: SchemaInfo | undefined;
  readonly isAutoConsume?: boolean;
  readonly keySharedMeta: KeySharedMeta | undefined;
  readonly consumerEpoch: number | bigint | undefined;
}

/** A topic's last message for GET_LAST_MESSAGE_ID, excluding markers and aborted messages. */
export interface LastMessage {
  readonly position: Position;
  /** The last index in the batch, or -1 if the entry is not a batch. */
  readonly batchIndex: number;
}

/** A loaded persistent or non-persistent topic. */
export interface Topic {
  readonly name: TopicName;
  readonly isPersistent: boolean;
  readonly isTerminated: boolean;
  readonly producers: readonly AttachedProducer[];
  /** Producers waiting for exclusive access, in queue order. */
  readonly waitingProducers: readonly AttachedProducer[];
  readonly subscriptions: ReadonlyMap<string, Subscription>;
  /** When the last client disconnected, in epoch milliseconds. Undefined while any is connected. */
  readonly inactiveSinceMs: number | undefined;
  /** @throws ServerFailure ProducerBusy, ProducerFenced, TopicTerminatedError, IncompatibleSchema, MetadataError (encryption), ... */
  addProducer(request: ProducerRequest): Promise<AttachedProducer>;
  /** @throws ServerFailure ConsumerBusy, ConsumerAssignError, NotAllowedError, SubscriptionNotFound, IncompatibleSchema, ... */
  subscribe(request: SubscribeRequest): Promise<AttachedConsumer>;
  /** Creates a durable subscription without a consumer. Only persistent topics can. @throws ServerFailure */
  createSubscription?(
    name: string,
    position: Position | "earliest" | "latest",
    properties?: Readonly<Record<string, string>>,
  ): Subscription;
  /** Deletes a subscription and its cursor. `force` disconnects its consumers first. @throws ServerFailure */
  deleteSubscription(name: string, force: boolean): void;
  /** Returns undefined if the topic is empty. */
  lastMessage(readCompacted?: boolean): LastMessage | undefined;
  /**
   * Stops accepting messages and closes producers. Consumers are notified when they reach the end. Returns the last
   * position.
   */
  terminate(): Position;
  /** Disconnects all clients and releases memory. Stored state is preserved. */
  unload(): Promise<void>;
  /** Deletes the topic's data. @throws ServerFailure if clients are connected and `force` is false */
  delete(force: boolean): void;
  /** Called periodically to apply expiry, retention and quotas, and to take snapshots. */
  runMaintenance(): void;
  /** Called when namespace or topic policies change. */
  onPoliciesChanged(): void;
  /** Returns the body of `GET .../stats`. */
  stats(options?: StatsOptions): JsonObject;
  /** Returns a simplified body for `GET .../internalStats`. */
  internalStats(): JsonObject;
}

/** The part of a persistent topic that its subscriptions use. */
export interface ReadableTopic extends Topic {
  readonly ledger: ManagedLedger;
  readonly transactionBuffer: TransactionBuffer;
  /**
   * The last position that dispatchers may read: the last confirmed entry, or the one before the oldest open
   * transaction.
   */
  readonly maxReadPosition: Position;
  /** With `readCompacted`, reads the compacted view if there is one. */
  entryReader(readCompacted: boolean): EntryReader;
  /** Called when a cursor moves, so that consumed ledgers can be trimmed. */
  onCursorMoved(): void;
}
