import type { MessageMetadata } from "@pulsewire/protocol";
import { ManualClock, silentLogger } from "@pulsewire/protocol/internal";
import { type BrokerConfig, DEFAULT_BROKER_CONFIG } from "../../src/options/broker-config.ts";
import type { Position } from "../../src/position/position.ts";
import { ManagedLedger } from "../../src/storage/managed-ledger.ts";
import type { LedgerStore, NewEntry, OnStored, Storage } from "../../src/storage/storage.ts";

export const METADATA: MessageMetadata = { producerName: "p", sequenceId: 0, publishTime: 0 };

export function entryOf(text: string): NewEntry {
  return { bytes: Buffer.from(text), brokerEntryMetadata: undefined };
}

export function openLedger(
  storage: Storage,
  config: Partial<BrokerConfig> = {},
  clock = new ManualClock(1_700_000_000_000),
): ManagedLedger {
  const core = { storage, clock, logger: silentLogger, config: { ...DEFAULT_BROKER_CONFIG, ...config } };
  return new ManagedLedger(core, "public/default/persistent/t");
}

/** Appends an entry and resolves with its position. */
export function appended(ledger: ManagedLedger, text: string): Promise<Position> {
  return new Promise((resolve, reject) => {
    ledger.append(entryOf(text), METADATA, (error, position) =>
      error === undefined ? resolve(position) : reject(error),
    );
  });
}

/** All entries as text, in order. */
export function textsOf(ledger: ManagedLedger): string[] {
  const texts: string[] = [];
  let entry = ledger.readFrom(ledger.firstPosition());
  while (entry !== undefined) {
    texts.push(entry.bytes.toString());
    entry = ledger.readFrom(ledger.next(entry.position));
  }
  return texts;
}

/** Delays append confirmations until `confirm` is called. */
export class LateStore implements Storage {
  readonly #inner: Storage;
  readonly #waiting: { readonly onStored: OnStored; readonly error: Error | undefined }[] = [];
  /** Fails the next append. */
  nextError: Error | undefined;
  onPressure: (() => void) | undefined;
  readonly ledgers: LedgerStore;

  constructor(inner: Storage) {
    this.#inner = inner;
    this.ledgers = {
      newLedgerId: () => inner.ledgers.newLedgerId(),
      read: (ledgerId, entryId) => inner.ledgers.read(ledgerId, entryId),
      extent: (ledgerId) => inner.ledgers.extent(ledgerId),
      deleteLedger: (ledgerId) => inner.ledgers.deleteLedger(ledgerId),
      append: (ledgerId, entryId, entry, onStored) => {
        if (this.nextError !== undefined) {
          this.#waiting.push({ onStored, error: this.nextError });
          this.nextError = undefined;
        } else inner.ledgers.append(ledgerId, entryId, entry, (error) => this.#waiting.push({ onStored, error }));
      },
    };
  }

  get metadata() {
    return this.#inner.metadata;
  }

  get usedBytes(): number {
    return this.#inner.usedBytes;
  }

  get maxBytes(): number {
    return this.#inner.maxBytes;
  }

  /** Confirms up to `count` appends, oldest first. */
  confirm(count = Number.POSITIVE_INFINITY): void {
    for (const { onStored, error } of this.#waiting.splice(0, count)) onStored(error);
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}
