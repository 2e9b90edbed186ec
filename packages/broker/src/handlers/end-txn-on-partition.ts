import { type CommandEndTxnOnPartition, TopicName } from "@pulsewire/protocol";
import type { PersistentTopic, Topic } from "../topic/topic.ts";
import { checkOwned, checkSuperUser } from "./request-checks.ts";
import type { Session } from "./session.ts";
import { checkTransactionsEnabled, txnActionOf, txnIdOf } from "./transaction-request.ts";

/** A broker-to-broker command. Succeeds if the topic no longer exists. */
export async function onEndTxnOnPartition(session: Session, body: CommandEndTxnOnPartition): Promise<void> {
  checkTransactionsEnabled(session);
  checkSuperUser(session);
  const txn = txnIdOf(body);
  const name = TopicName.parse(body.topic ?? "");
  checkOwned(session, name);
  const topic = session.core.topics.get(name);
  if (topic !== undefined && isPersistent(topic)) await topic.endTransaction(txn, txnActionOf(body.txnAction));
  session.connection.send("END_TXN_ON_PARTITION_RESPONSE", {
    requestId: body.requestId,
    txnidLeastBits: txn.leastBits,
    txnidMostBits: txn.mostBits,
  });
}

function isPersistent(topic: Topic): topic is PersistentTopic {
  return topic.isPersistent;
}
