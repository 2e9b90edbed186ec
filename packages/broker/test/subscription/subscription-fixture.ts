import { setImmediate as nextTurn } from "node:timers/promises";
import { AckType, encodeMessageMetadata, type MessageMetadata, TopicName } from "@pulsewire/protocol";
import { ManualClock, silentLogger } from "@pulsewire/protocol/internal";
import type { Policies } from "../../src/catalog/policies.ts";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import type { Position } from "../../src/position/position.ts";
import { ManagedLedger } from "../../src/storage/managed-ledger.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { Storage } from "../../src/storage/storage.ts";
import type { SubscriptionCore } from "../../src/subscription/dispatch/dispatch-source.ts";
import { createDurableSubscription } from "../../src/subscription/durable-subscription.ts";
import type { AttachedConsumer, Subscription } from "../../src/subscription/subscription.ts";
import type { ReadableTopic } from "../../src/topic/topic.ts";
import { TransactionBuffer } from "../../src/transaction/transaction-buffer.ts";

export interface FixtureOptions {
  readonly topic?: string;
  readonly config?: Partial<BrokerConfig>;
  readonly policies?: Policies;
  readonly storage?: Storage;
}

/** A minimal topic for subscription tests, backed by real in-memory ledgers. */
export class TopicFixture {
  readonly clock = new ManualClock(1_700_000_000_000);
  readonly storage: Storage;
  readonly core: SubscriptionCore;
  readonly name: TopicName;
  ledger: ManagedLedger;
  readonly subscriptions = new Map<string, Subscription>();
  readonly transactionBuffer = new TransactionBuffer();
  policies: Policies;
  isTerminated = false;
  maxRead: Position | undefined;
  cursorMoves = 0;
  #sequenceId = 0;

  constructor(options: FixtureOptions = {}) {
    this.storage = options.storage ?? new MemoryStorage();
    this.policies = options.policies ?? {};
    this.name = TopicName.parse(options.topic ?? "t");
    this.core = {
      config: { ...DEFAULT_BROKER_CONFIG, ...options.config },
      clock: this.clock,
      logger: silentLogger,
      storage: this.storage,
      catalog: { policiesOf: () => this.policies } as unknown as SubscriptionCore["catalog"],
    };
    this.ledger = this.openLedger();
  }

  get asTopic(): ReadableTopic {
    return this as unknown as ReadableTopic;
  }

  get maxReadPosition(): Position {
    return this.maxRead ?? this.ledger.lastConfirmed;
  }

  openLedger(): ManagedLedger {
    return new ManagedLedger(this.core, this.name.toString());
  }

  entryReader(): ManagedLedger {
    return this.ledger;
  }

  onCursorMoved(): void {
    this.cursorMoves++;
  }

  deleteSubscription(name: string): void {
    const subscription = this.subscriptions.get(name);
    this.subscriptions.delete(name);
    subscription?.delete();
  }

  keep<S extends Subscription>(subscription: S): S {
    this.subscriptions.set(subscription.name, subscription);
    return subscription;
  }

  /** Publishes an entry and notifies the subscriptions. */
  publish(text: string, fields: Partial<MessageMetadata> = {}, brokerEntryMetadata?: Buffer): Position {
    const metadata: MessageMetadata = {
      producerName: "p",
      sequenceId: this.#sequenceId++,
      publishTime: this.clock.now(),
      ...fields,
    };
    const encoded = Buffer.from(encodeMessageMetadata(metadata));
    const size = Buffer.alloc(4);
    size.writeUInt32BE(encoded.length);
    const bytes = Buffer.concat([size, encoded, Buffer.from(text)]);
    return this.publishBytes(bytes, metadata, brokerEntryMetadata);
  }

  publishBytes(bytes: Buffer, metadata: MessageMetadata, brokerEntryMetadata?: Buffer): Position {
    const position = this.ledger.append({ bytes, brokerEntryMetadata }, metadata, () => {});
    for (const subscription of this.subscriptions.values()) subscription.onReadable();
    return position;
  }

  terminate(): void {
    this.ledger.terminate();
    this.isTerminated = true;
    for (const subscription of this.subscriptions.values()) subscription.onTerminated();
  }
}

/** Lets everything that was scheduled run. */
export async function settle(): Promise<void> {
  await nextTurn();
}

/** Creates a topic with the durable subscription `s`. */
export function openSubscription(options: FixtureOptions = {}): { topic: TopicFixture; subscription: Subscription } {
  const topic = new TopicFixture(options);
  return { topic, subscription: topic.keep(createDurableSubscription(topic.core, topic.asTopic, "s", "latest")) };
}

export function ack(
  consumer: AttachedConsumer,
  position: Position,
  ackSet?: readonly number[],
): Promise<void> | undefined {
  return consumer.acknowledge({
    consumerId: consumer.consumerId,
    ackType: AckType.Individual,
    messageId: [{ ...position, ackSet }],
  });
}
