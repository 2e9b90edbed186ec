import { setImmediate as nextTurn } from "node:timers/promises";
import { type CommandMessage, encodeMessageMetadata, type MessageMetadata, TopicName } from "@pulsewire/protocol";
import type { Policies } from "../../src/catalog/policies.ts";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import type { Position } from "../../src/position/position.ts";
import type { ClientConnection } from "../../src/server/client-connection.ts";
import type { Entry } from "../../src/storage/entry.ts";
import { ManagedLedger } from "../../src/storage/managed-ledger.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { Storage } from "../../src/storage/storage.ts";
import type { SubscriptionCore } from "../../src/subscription/dispatch/dispatch-source.ts";
import type { Subscription } from "../../src/subscription/subscription.ts";
import type { ReadableTopic, SubscribeRequest } from "../../src/topic/topic.ts";
import { TransactionBuffer } from "../../src/transaction/transaction-buffer.ts";
import { silentLogger } from "../../src/util/logger.ts";
import { ManualClock } from "../../src/util/manual-clock.ts";

/** Records the commands and messages sent to it. */
export class FakeConnection {
  static #lastId = 0;
  readonly id = ++FakeConnection.#lastId;
  readonly remoteAddress = "/127.0.0.1:51234";
  readonly clientVersion = "test";
  readonly role = undefined;
  protocolVersion = 21;
  isOpen = true;
  isWritable = true;
  isAlive = true;
  liveChecks = 0;
  readonly messages: { readonly message: CommandMessage; readonly entry: Entry }[] = [];
  readonly commands: { readonly type: string; readonly body: unknown }[] = [];
  #listeners: (() => void)[] = [];
  /** Called after each message is recorded. */
  onMessage: ((message: CommandMessage, entry: Entry) => void) | undefined;

  get asClient(): ClientConnection {
    return this as unknown as ClientConnection;
  }

  onceWritable(listener: () => void): void {
    this.#listeners.push(listener);
  }

  drain(): void {
    this.isWritable = true;
    for (const listener of this.#listeners.splice(0)) listener();
  }

  send(type: string, body: unknown): void {
    this.commands.push({ type, body });
  }

  sendMessage(message: CommandMessage, entry: Entry): number {
    this.messages.push({ message, entry });
    this.onMessage?.(message, entry);
    return entry.bytes.length;
  }

  async checkAlive(): Promise<boolean> {
    this.liveChecks++;
    return this.isAlive;
  }

  close(): void {
    this.isOpen = false;
  }

  /** Payload texts, in order. */
  get texts(): string[] {
    return this.messages.map(({ entry }) => textOf(entry));
  }

  get types(): string[] {
    return this.commands.map(({ type }) => type);
  }
}

export function textOf(entry: Entry): string {
  return entry.bytes.subarray(4 + entry.bytes.readUInt32BE(0)).toString();
}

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

let consumerIds = 0;

export function subscribeRequest(
  connection: FakeConnection,
  type: SubscribeRequest["type"],
  fields: Partial<SubscribeRequest> = {},
): SubscribeRequest {
  return {
    connection: connection.asClient,
    consumerId: ++consumerIds,
    consumerName: `c${consumerIds}`,
    subscription: "s",
    type,
    priorityLevel: 0,
    isDurable: true,
    startPosition: undefined,
    startMessageRollbackDurationMs: 0,
    initialPosition: "Latest",
    readCompacted: false,
    replicateSubscriptionState: false,
    metadata: {},
    subscriptionProperties: {},
    schema: undefined,
    keySharedMeta: undefined,
    consumerEpoch: undefined,
    ...fields,
  };
}

/** Lets everything that was scheduled run. */
export async function settle(): Promise<void> {
  await nextTurn();
}

/** Returns a seeded generator of integers in [0, below). */
export function createRandom(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}
