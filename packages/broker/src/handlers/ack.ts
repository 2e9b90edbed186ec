import type { CommandAck } from "@pulsewire/protocol";
import { txnOf } from "../subscription/acknowledgement.ts";
import type { Session } from "./session.ts";
import { checkTransactionOpen } from "./transaction-request.ts";

/** Responds only if the client requested a receipt and the consumer is known. */
export function onAck(session: Session, body: CommandAck): Promise<void> | undefined {
  const { consumers, connection } = session;
  const open = consumers.find(body.consumerId);
  if (open === undefined) return undefined;
  const txn = txnOf(body);
  if (txn !== undefined) checkTransactionOpen(session, txn);
  const accepted = open.consumer.acknowledge(body);
  const { consumerId, requestId, txnidLeastBits, txnidMostBits } = body;
  if (requestId === undefined) return accepted;
  const answer = (): void => {
    connection.send("ACK_RESPONSE", { consumerId, txnidLeastBits, txnidMostBits, requestId });
  };
  if (accepted !== undefined) return accepted.then(answer);
  answer();
  return undefined;
}
