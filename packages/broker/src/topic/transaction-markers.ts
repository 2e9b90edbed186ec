import { MarkerType, type MessageMetadata } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Position } from "../position/position.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { TransactionBuffer } from "../transaction/transaction-buffer.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import type { EntryIndex } from "./entry-index.ts";
import { encodePayloadPart } from "./payload-part-encoder.ts";

export interface MarkerTopic {
  readonly ledger: ManagedLedger;
  readonly transactionBuffer: TransactionBuffer;
  readonly index: EntryIndex;
  onTransactional(): void;
  onEntryStored(position: Position): void;
}

type OnStored = (error: Error | undefined, position: Position) => void;

const MARKER_PRODUCER = "pulsar.marker";
const NO_PAYLOAD = Buffer.alloc(0);

/** Appends the markers for transaction commits and aborts. */
export class TransactionMarkers {
  readonly #core: BrokerCore;
  readonly #topic: MarkerTopic;

  constructor(core: BrokerCore, topic: MarkerTopic) {
    this.#core = core;
    this.#topic = topic;
  }

  #append(metadata: MessageMetadata, payload: Buffer, onStored: OnStored): void {
    const { ledger, index } = this.#topic;
    const brokerEntryMetadata = this.#core.config.brokerEntryMetadataEnabled
      ? index.next(this.#core.clock.now(), 1)
      : undefined;
    ledger.append({ bytes: encodePayloadPart(metadata, payload), brokerEntryMetadata }, metadata, (error, position) => {
      onStored(error, position);
      if (error === undefined) this.#topic.onEntryStored(position);
    });
  }

  /** Writes the marker, then commits or discards the transaction's messages. Rejects if the write fails. */
  end(txn: TxnId, action: "commit" | "abort"): Promise<void> {
    this.#topic.onTransactional();
    const metadata: MessageMetadata = {
      producerName: MARKER_PRODUCER,
      sequenceId: -1,
      publishTime: this.#core.clock.now(),
      markerType: action === "commit" ? MarkerType.TXN_COMMIT : MarkerType.TXN_ABORT,
      txnidMostBits: txn.mostBits,
      txnidLeastBits: txn.leastBits,
    };
    return new Promise((resolve, reject) => {
      this.#append(metadata, NO_PAYLOAD, (error) => {
        if (error !== undefined) {
          reject(error);
          return;
        }
        this.#topic.transactionBuffer.onEnded(txn, action);
        resolve();
      });
    });
  }
}
