import type { CommandAddPartitionToTxn } from "@pulsewire/protocol";
import type { Session } from "./session.ts";
import { checkOwnsTransaction, checkTransactionsEnabled, txnIdOf } from "./transaction-request.ts";

/** Registers the topics that a transaction will publish to. */
export function onAddPartitionToTxn(session: Session, body: CommandAddPartitionToTxn): void {
  checkTransactionsEnabled(session);
  const txn = txnIdOf(body);
  checkOwnsTransaction(session, txn);
  session.core.transactions.addPartitions(txn, body.partitions ?? []);
  session.connection.send("ADD_PARTITION_TO_TXN_RESPONSE", {
    requestId: body.requestId,
    txnidLeastBits: txn.leastBits,
    txnidMostBits: txn.mostBits,
  });
}
