import type { CommandEndTxn } from "@pulsewire/protocol";
import type { Session } from "./session.ts";
import { checkOwnsTransaction, checkTransactionsEnabled, txnActionOf, txnIdOf } from "./transaction-request.ts";

/** Responds once all participants have committed or aborted the transaction. */
export async function onEndTxn(session: Session, body: CommandEndTxn): Promise<void> {
  checkTransactionsEnabled(session);
  const txn = txnIdOf(body);
  checkOwnsTransaction(session, txn);
  await session.core.transactions.end(txn, txnActionOf(body.txnAction));
  session.connection.send("END_TXN_RESPONSE", {
    requestId: body.requestId,
    txnidLeastBits: txn.leastBits,
    txnidMostBits: txn.mostBits,
  });
}
