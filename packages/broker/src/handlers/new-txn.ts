import { type CommandNewTxn, ServerError } from "@pulsewire/protocol";
import { ServerFailure } from "../server-failure.ts";
import type { Session } from "./session.ts";
import { checkTransactionsEnabled } from "./transaction-request.ts";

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
  connection.send("NEW_TXN_RESPONSE", {
    requestId: body.requestId,
    txnidLeastBits: txn.leastBits,
    txnidMostBits: txn.mostBits,
  });
}
