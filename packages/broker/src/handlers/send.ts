import type { CommandSend } from "@pulsewire/protocol";
import { ReadHold } from "../server/connection.ts";
import type { Session } from "./session.ts";

/**
 * Passes a message to its producer, which sends the receipt. An unknown producer id closes the connection, unless the
 * broker closed that producer recently. In that case the message is dropped and the client resends it.
 */
export function onSend(session: Session, body: CommandSend, payload: Buffer | undefined): void {
  const { producers, connection } = session;
  const slot = producers.get(body.producerId);
  if (slot?.producer === undefined) {
    if (!producers.wasRecentlyClosed(body.producerId)) connection.close("SEND for an unknown producer");
    return;
  }
  if (payload === undefined) {
    connection.close("SEND without a message");
    return;
  }
  producers.onPublish(slot, payload.length);
  slot.producer.publish(body, payload);
  if (producers.isFull) connection.hold(ReadHold.PUBLISHES);
}
