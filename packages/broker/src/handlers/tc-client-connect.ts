import { type CommandTcClientConnectRequest, ServerError } from "@pulsewire/protocol";
import { TRANSACTION_COORDINATOR_TOPIC } from "../catalog/seed-catalog.ts";
import { ServerFailure } from "../server-failure.ts";
import type { Session } from "./session.ts";
import { checkTransactionsEnabled } from "./transaction-request.ts";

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
