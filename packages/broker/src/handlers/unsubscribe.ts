import type { CommandUnsubscribe } from "@pulsewire/protocol";
import { findConsumer } from "./find-consumer.ts";
import type { Session } from "./session.ts";

/** Deletes the subscription. Requires `force` if it has other consumers. */
export function onUnsubscribe(session: Session, body: CommandUnsubscribe): void {
  const { consumers, connection } = session;
  const slot = consumers.get(body.consumerId);
  findConsumer(session, body.consumerId).consumer.unsubscribe(body.force ?? false);
  if (slot !== undefined) consumers.remove(body.consumerId, slot);
  connection.send("SUCCESS", { requestId: body.requestId });
}
