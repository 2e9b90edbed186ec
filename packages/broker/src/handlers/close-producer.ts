import type { CommandCloseProducer } from "@pulsewire/protocol";
import type { Session } from "./session.ts";

/** Responds after all pending receipts have been sent. Closing an unknown producer succeeds. */
export function onCloseProducer({ producers, connection }: Session, body: CommandCloseProducer): void {
  const { producerId, requestId } = body;
  const slot = producers.get(producerId);
  const answer = (): void => connection.send("SUCCESS", { requestId });
  if (slot !== undefined) producers.remove(producerId, slot);
  if (slot?.producer !== undefined) {
    slot.producer.close(answer);
    return;
  }
  if (slot !== undefined) slot.closedBy = "client";
  answer();
}
