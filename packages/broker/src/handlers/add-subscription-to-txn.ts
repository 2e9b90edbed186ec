import type { CommandAddSubscriptionToTxn } from "@pulsewire/protocol";
import type { Session } from "./session.ts";
import { checkOwnsTransaction, checkTransactionsEnabled, txnIdOf } from "./transaction-request.ts";

/** Registers the subscriptions that a transaction will acknowledge messages on. */
export function onAddSubscriptionToTxn(session: Session, body: CommandAddSubscriptionToTxn): void {
  checkTransactionsEnabled(session);
  const txn = txnIdOf(body);
  checkOwnsTransaction(session, txn);
  session.core.transactions.addSubscriptions(txn, body.subscription ?? []);
  session.connection.send("ADD_SUBSCRIPTION_TO_TXN_RESPONSE", {
    requestId: body.requestId,
    txnidLeastBits: txn.leastBits,
    txnidMostBits: txn.mostBits,
  });
}
