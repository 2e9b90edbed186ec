import {
  type CommandBodies,
  type CommandSend,
  type CommandType,
  type MessageMetadata,
  type TopicName,
  TopicName as TopicNames,
} from "@pulsewire/protocol";
import type { Policies } from "../../src/catalog/policies.ts";
import type { BrokerCore } from "../../src/core/broker-core.ts";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import type { ClientConnection } from "../../src/server/client-connection.ts";
import type { Entry } from "../../src/storage/entry.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { LedgerStore, NewEntry, OnStored, Storage } from "../../src/storage/storage.ts";
import { encodePayloadPart } from "../../src/topic/payload-part-encoder.ts";
import { PersistentTopic } from "../../src/topic/persistent-topic.ts";
import type { AttachedProducer, ProducerRequest, SubscribeRequest } from "../../src/topic/topic.ts";
import { formatTxnId, type TxnId } from "../../src/transaction/txn-id.ts";
import { silentLogger } from "../../src/util/logger.ts";
import { ManualClock } from "../../src/util/manual-clock.ts";

export interface SentCommand {
  readonly type: CommandType;
  readonly body: unknown;
}

/** Records the commands sent to it. */
export class FakeConnection implements ClientConnection {
  static #nextId = 1;
  readonly id = FakeConnection.#nextId++;
  readonly remoteAddress = `/127.0.0.1:${50_000 + this.id}`;
  readonly clientVersion = "test";
  readonly protocolVersion = 21;
  readonly role = undefined;
  readonly sent: SentCommand[] = [];
  readonly messages: { readonly consumerId: number | bigint; readonly entry: Entry }[] = [];
  isOpen = true;
  isWritable = true;
  isAlive = true;
  pings = 0;
  closeReason: string | undefined;
  onClose: (() => void) | undefined;

  onceWritable(listener: () => void): void {
    queueMicrotask(listener);
  }

  send<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    if (this.isOpen) this.sent.push({ type, body });
  }

  sendMessage({ consumerId }: CommandBodies["MESSAGE"], entry: Entry): number {
    this.messages.push({ consumerId, entry });
    return entry.bytes.length;
  }

  async checkAlive(): Promise<boolean> {
    this.pings++;
    await Promise.resolve();
    if (!this.isAlive) this.close("no answer to a ping");
    return this.isAlive;
  }

  close(reason: string): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.closeReason = reason;
    this.onClose?.();
  }

  /** Bodies of the commands of a type, in order. */
  all<T extends CommandType>(type: T): CommandBodies[T][] {
    return this.sent.filter((command) => command.type === type).map(({ body }) => body as CommandBodies[T]);
  }

  /** Receipts as `sequence:ledger:entry`, errors as `sequence!error`, in the order in which they were sent. */
  answers(): string[] {
    return this.sent.flatMap(({ type, body }) => {
      if (type === "SEND_RECEIPT") {
        const { sequenceId, messageId } = body as CommandBodies["SEND_RECEIPT"];
        return [`${sequenceId}:${messageId?.ledgerId}:${messageId?.entryId}`];
      }
      if (type !== "SEND_ERROR") return [];
      const { sequenceId, error } = body as CommandBodies["SEND_ERROR"];
      return [`${sequenceId}!${error}`];
    });
  }
}

/** Holds appends until `release` is called. */
export class HeldStorage implements Storage, LedgerStore {
  readonly #inner = new MemoryStorage();
  readonly #held: (() => void)[] = [];
  isHolding = true;
  failWith: Error | undefined;
  readonly maxBytes = Number.POSITIVE_INFINITY;
  onPressure: (() => void) | undefined;

  get metadata(): Storage["metadata"] {
    return this.#inner.metadata;
  }

  get ledgers(): LedgerStore {
    return this;
  }

  get usedBytes(): number {
    return this.#inner.usedBytes;
  }

  newLedgerId(): number {
    return this.#inner.ledgers.newLedgerId();
  }

  append(ledgerId: number, entryId: number, entry: NewEntry, onStored: OnStored): void {
    const owned = { bytes: Buffer.from(entry.bytes), brokerEntryMetadata: entry.brokerEntryMetadata };
    const store = (): void => {
      if (this.failWith === undefined) this.#inner.ledgers.append(ledgerId, entryId, owned, onStored);
      else onStored(this.failWith);
    };
    if (this.isHolding) this.#held.push(store);
    else store();
  }

  get heldCount(): number {
    return this.#held.length;
  }

  /** Confirms the oldest appends that are held. */
  release(count: number = this.#held.length): void {
    for (const store of this.#held.splice(0, count)) store();
  }

  read(ledgerId: number, entryId: number): NewEntry | undefined {
    return this.#inner.ledgers.read(ledgerId, entryId);
  }

  extent(ledgerId: number): { readonly entries: number; readonly sizeBytes: number } {
    return this.#inner.ledgers.extent(ledgerId);
  }

  deleteLedger(ledgerId: number): void {
    this.#inner.ledgers.deleteLedger(ledgerId);
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}

/** A minimal broker core for topic tests, with settable policies. */
export class TopicFixture {
  readonly clock = new ManualClock(1_700_000_000_000);
  readonly openTransactions = new Set<string>();
  readonly schemaCalls: string[] = [];
  hasSchema = false;
  policies: Policies = {};
  readonly core: BrokerCore;
  readonly name: TopicName;

  constructor(options: { storage?: Storage; config?: Partial<BrokerConfig>; name?: string } = {}) {
    this.name = TopicNames.parse(options.name ?? "persistent://public/default/t");
    const { openTransactions, schemaCalls } = this;
    const schemas = {
      latest: () => (this.hasSchema ? { version: 3, isDeleted: false } : undefined),
      getOrAdd: (topic: string, _schema: unknown, strategy: string, mayAdd: boolean) => {
        schemaCalls.push(`add ${topic} ${strategy} ${mayAdd}`);
        return 3;
      },
      checkConsumer: (topic: string) => schemaCalls.push(`check ${topic}`),
    };
    const core = {
      config: { ...DEFAULT_BROKER_CONFIG, ...options.config },
      clock: this.clock,
      logger: silentLogger,
      storage: options.storage ?? new MemoryStorage(),
      catalog: { policiesOf: () => this.policies },
      ownership: { brokers: [] },
      schemas,
      transactions: {
        isOpen: (txn: TxnId) => openTransactions.has(formatTxnId(txn)),
        metadata: (txn: TxnId) => (openTransactions.has(formatTxnId(txn)) ? {} : undefined),
      },
    };
    this.core = core as unknown as BrokerCore;
  }

  /** Loads the topic from storage. */
  open(): PersistentTopic {
    return new PersistentTopic(this.core, this.name);
  }
}

let nextProducerId = 1;

/** Returns a PRODUCER request with default values. */
export function producerRequest(connection: ClientConnection, over: Partial<ProducerRequest> = {}): ProducerRequest {
  return {
    connection,
    producerId: nextProducerId++,
    producerName: undefined,
    isUserProvidedName: over.producerName !== undefined,
    epoch: 0,
    accessMode: "Shared",
    topicEpoch: undefined,
    isEncrypted: false,
    isTransactional: false,
    metadata: {},
    schema: undefined,
    initialSubscriptionName: undefined,
    onReady: () => {},
    ...over,
  };
}

/** Returns a SUBSCRIBE request with default values. */
export function subscribeRequest(connection: ClientConnection, over: Partial<SubscribeRequest> = {}): SubscribeRequest {
  return {
    connection,
    consumerId: 1,
    consumerName: "c",
    subscription: "s",
    type: "Exclusive",
    priorityLevel: 0,
    isDurable: true,
    startPosition: undefined,
    startMessageRollbackDurationMs: 0,
    initialPosition: "Earliest",
    readCompacted: false,
    replicateSubscriptionState: false,
    metadata: {},
    subscriptionProperties: {},
    schema: undefined,
    keySharedMeta: undefined,
    consumerEpoch: undefined,
    ...over,
  };
}

export function publish(
  producer: AttachedProducer,
  sequenceId: number,
  options: { metadata?: Partial<MessageMetadata>; send?: Partial<CommandSend>; payload?: string } = {},
): void {
  const { metadata, send, payload = `m-${sequenceId}` } = options;
  const bytes = encodePayloadPart(
    {
      producerName: producer.producerName,
      sequenceId,
      publishTime: 1_700_000_000_000,
      uncompressedSize: Buffer.byteLength(payload),
      ...metadata,
    },
    Buffer.from(payload),
  );
  producer.publish({ producerId: producer.producerId, sequenceId, ...send }, bytes);
}
