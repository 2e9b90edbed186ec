import { type Int64, toBigInt } from "@pulsewire/protocol";
import { printAs } from "@pulsewire/protocol/internal";

/** A transaction id in wire format. */
export interface TxnIdBits {
  readonly txnidLeastBits: Int64;
  readonly txnidMostBits: Int64;
}

/** Identifies a transaction within its cluster. */
export class TransactionId {
  static {
    printAs(TransactionId, "TransactionId", ["mostSigBits", "leastSigBits"]);
  }

  /** The coordinator's id. */
  readonly mostSigBits: bigint;
  /** The transaction's sequence number on that coordinator. */
  readonly leastSigBits: bigint;

  constructor({ txnidMostBits, txnidLeastBits }: TxnIdBits) {
    this.mostSigBits = toBigInt(txnidMostBits);
    this.leastSigBits = toBigInt(txnidLeastBits);
  }

  /** Formats the id like the broker and the Java client: `(0,5)`. */
  toString(): string {
    return `(${this.mostSigBits},${this.leastSigBits})`;
  }
}
