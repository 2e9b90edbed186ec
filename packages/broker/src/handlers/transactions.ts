import {
  type CommandAddPartitionToTxn,
  type CommandAddSubscriptionToTxn,
  type CommandEndTxn,
  type CommandEndTxnOnPartition,
  type CommandEndTxnOnSubscription,
  type CommandNewTxn,
  type CommandTcClientConnectRequest,
  ServerError,
  TopicName,
  TxnAction,
} from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { isPersistent } from "../topic/persistent-topic.ts";
import { TRANSACTION_COORDINATOR_TOPIC } from "../transaction/transaction-coordinator.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import { checkOwned, checkSuperUser, isSuperUser } from "./request-checks.ts";
import type { Session } from "./session.ts";

/** The fields that transaction requests and responses have in common. */
type TxnFields = Pick<CommandEndTxn, "requestId" | "txnidMostBits" | "txnidLeastBits">;

/** Succeeds only on the broker that owns the coordinator's partition. */
export function onTcClientConnect(session: Session, body: CommandTcClientConnectRequest): void {
  const { core, connection, options } = session;
  checkTransactionsEnabled(session);
  const { requestId, tcId } = body;
  const exists = typeof tcId === "number" && tcId >= 0 && tcId < core.transactions.count;
  const owner = exists ? core.ownership.ownerOf(TRANSACTION_COORDINATOR_TOPIC.partition(tcId)) : undefined;
  if (!exists || (owner !== undefined && owner.brokerId !== options.brokerId)) {
    throw new ServerFailure(
      ServerError.ServiceNotReady,
      `Transaction coordinator ${tcId} is not served by this instance. Please redo the lookup.`,
    );
  }
  connection.send("TC_CLIENT_CONNECT_RESPONSE", { requestId });
}

/** Opens a transaction. Despite its name, `txnTtlSeconds` is in milliseconds. */
export function onNewTxn(session: Session, body: CommandNewTxn): void {
  const { core, connection } = session;
  checkTransactionsEnabled(session);
  const tcId = body.tcId ?? 0;
  if (tcId < 0 || tcId >= core.transactions.count) {
    throw new ServerFailure(
      ServerError.TransactionCoordinatorNotFound,
      `Transaction coordinator with id ${tcId} not found!`,
    );
  }
  const txn = core.transactions.open(Number(body.txnTtlSeconds ?? 0), session.clientRole);
  connection.send("NEW_TXN_RESPONSE", responseTo(body, txn));
}

/** Registers the topics that a transaction will publish to. */
export function onAddPartitionToTxn(session: Session, body: CommandAddPartitionToTxn): void {
  const txn = ownedTransaction(session, body);
  session.core.transactions.addPartitions(txn, body.partitions ?? []);
  session.connection.send("ADD_PARTITION_TO_TXN_RESPONSE", responseTo(body, txn));
}

/** Registers the subscriptions that a transaction will acknowledge messages on. */
export function onAddSubscriptionToTxn(session: Session, body: CommandAddSubscriptionToTxn): void {
  const txn = ownedTransaction(session, body);
  session.core.transactions.addSubscriptions(txn, body.subscription ?? []);
  session.connection.send("ADD_SUBSCRIPTION_TO_TXN_RESPONSE", responseTo(body, txn));
}

/** Responds once all participants have committed or aborted the transaction. */
export async function onEndTxn(session: Session, body: CommandEndTxn): Promise<void> {
  const txn = ownedTransaction(session, body);
  await session.core.transactions.end(txn, txnActionOf(body.txnAction));
  session.connection.send("END_TXN_RESPONSE", responseTo(body, txn));
}

/** A broker-to-broker command. Succeeds if the topic no longer exists. */
export async function onEndTxnOnPartition(session: Session, body: CommandEndTxnOnPartition): Promise<void> {
  checkTransactionsEnabled(session);
  checkSuperUser(session);
  const txn = txnIdOf(body);
  const name = TopicName.parse(body.topic ?? "");
  checkOwned(session, name);
  const topic = session.core.topics.get(name);
  if (topic !== undefined && isPersistent(topic)) await topic.endTransaction(txn, txnActionOf(body.txnAction));
  session.connection.send("END_TXN_ON_PARTITION_RESPONSE", responseTo(body, txn));
}

/** A broker-to-broker command. Succeeds if the subscription no longer exists. */
export function onEndTxnOnSubscription(session: Session, body: CommandEndTxnOnSubscription): void {
  checkTransactionsEnabled(session);
  checkSuperUser(session);
  const txn = txnIdOf(body);
  const name = TopicName.parse(body.subscription?.topic ?? "");
  checkOwned(session, name);
  const topic = session.core.topics.get(name);
  topic?.subscriptions.get(body.subscription?.subscription ?? "")?.endTransaction(txn, txnActionOf(body.txnAction));
  session.connection.send("END_TXN_ON_SUBSCRIPTION_RESPONSE", responseTo(body, txn));
}

function txnActionOf(action: number | undefined): "commit" | "abort" {
  return action === TxnAction.ABORT ? "abort" : "commit";
}

/** @throws ServerFailure NotAllowedError */
function checkTransactionsEnabled({ core }: Session): void {
  if (core.config.transactionCoordinatorEnabled) return;
  throw new ServerFailure(ServerError.NotAllowedError, "Transactions are not enabled");
}

/** Only the transaction's owner or a superuser may change it. @throws ServerFailure NotAllowedError */
function ownedTransaction(session: Session, body: TxnFields): TxnId {
  const { core, clientRole } = session;
  checkTransactionsEnabled(session);
  const txn = txnIdOf(body);
  if (!core.authentication.isEnabled) return txn;
  const owner = core.transactions.metadata(txn)?.owner;
  if (owner === undefined || owner === clientRole || isSuperUser(session)) return txn;
  throw new ServerFailure(ServerError.NotAllowedError, "The transaction belongs to another role");
}

function txnIdOf(body: TxnFields): TxnId {
  return { mostBits: body.txnidMostBits ?? 0, leastBits: body.txnidLeastBits ?? 0 };
}

function responseTo({ requestId }: TxnFields, txn: TxnId): TxnFields {
  return { requestId, txnidLeastBits: txn.leastBits, txnidMostBits: txn.mostBits };
}
