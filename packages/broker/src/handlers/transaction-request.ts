import { type Int64, ServerError, TxnAction } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import { formatTxnId, type TxnId } from "../transaction/transaction-buffer.ts";
import { isSuperUser } from "./request-checks.ts";
import type { Session } from "./session.ts";

export function txnIdOf(body: {
  readonly txnidMostBits?: Int64 | undefined;
  readonly txnidLeastBits?: Int64 | undefined;
}): TxnId {
  return { mostBits: body.txnidMostBits ?? 0, leastBits: body.txnidLeastBits ?? 0 };
}

export function txnActionOf(action: number | undefined): "commit" | "abort" {
  return action === TxnAction.ABORT ? "abort" : "commit";
}

/** @throws ServerFailure NotAllowedError */
export function checkTransactionsEnabled({ core }: Session): void {
  if (core.config.transactionCoordinatorEnabled) return;
  throw new ServerFailure(ServerError.NotAllowedError, "Transactions are not enabled");
}

/** Work added to a finished transaction would stay pending forever. @throws ServerFailure TransactionNotFound */
export function checkTransactionOpen({ core }: Session, txn: TxnId): void {
  if (core.transactions.isOpen(txn)) return;
  throw new ServerFailure(ServerError.TransactionNotFound, `Transaction ${formatTxnId(txn)} is not open`);
}

/** Only the transaction's owner or a superuser may change it. @throws ServerFailure NotAllowedError */
export function checkOwnsTransaction(session: Session, txn: TxnId): void {
  const { core, clientRole } = session;
  if (!core.authentication.isEnabled) return;
  const owner = core.transactions.metadata(txn)?.owner;
  if (owner === undefined || owner === clientRole || isSuperUser(session)) return;
  throw new ServerFailure(ServerError.NotAllowedError, "The transaction belongs to another role");
}
