import { type CommandEndTxnOnSubscription, TopicName } from "@pulsewire/protocol";
import { checkOwned, checkSuperUser } from "./request-checks.ts";
import type { Session } from "./session.ts";
import { checkTransactionsEnabled, txnActionOf, txnIdOf } from "./transaction-request.ts";

/** A broker-to-broker command. Succeeds if the subscription no longer exists. */
export function onEndTxnOnSubscription(session: Session, body: CommandEndTxnOnSubscription): void {
  checkTransactionsEnabled(session);
  checkSuperUser(session);
  const txn = txnIdOf(body);
  const name = TopicName.parse(body.subscription?.topic ?? "");
  checkOwned(session, name);
  const topic = session.core.topics.get(name);
  topic?.subscriptions.get(body.subscription?.subscription ?? "")?.endTransaction(txn, txnActionOf(body.txnAction));
  session.connection.send("END_TXN_ON_SUBSCRIPTION_RESPONSE", {
    requestId: body.requestId,
    txnidLeastBits: txn.leastBits,
    txnidMostBits: txn.mostBits,
  });
}
