import type { CommandCloseConsumer } from "@pulsewire/protocol";
import type { Session } from "./session.ts";

/** Closing an unknown consumer succeeds. */
export function onCloseConsumer({ consumers, connection }: Session, body: CommandCloseConsumer): void {
  const { consumerId, requestId } = body;
  const slot = consumers.get(consumerId);
  if (slot !== undefined) {
    consumers.remove(consumerId, slot);
    if (slot.open === undefined) slot.closedBy = "client";
    else slot.open.consumer.close();
  }
  connection.send("SUCCESS", { requestId });
}
