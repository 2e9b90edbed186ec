import { type CommandSend, type MessageMetadata, type TopicName, TopicName as TopicNames } from "@pulsewire/protocol";
import { ManualClock, silentLogger } from "@pulsewire/protocol/internal";
import type { Policies } from "../../src/catalog/policies.ts";
import type { BrokerCore } from "../../src/core/broker-core.ts";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { LedgerStore, NewEntry, OnStored, Storage } from "../../src/storage/storage.ts";
import { encodePayloadPart } from "../../src/topic/payload-part-encoder.ts";
import { PersistentTopic } from "../../src/topic/persistent-topic.ts";
import type { AttachedProducer } from "../../src/topic/topic.ts";
import { formatTxnId, type TxnId } from "../../src/transaction/txn-id.ts";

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
      getOrAdd: (topic: string, _schema: unknown, strategy: string, allowAutoUpdate: boolean) => {
        schemaCalls.push(`add ${topic} ${strategy} ${allowAutoUpdate}`);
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
