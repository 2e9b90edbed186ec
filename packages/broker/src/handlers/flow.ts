import type { CommandFlow } from "@pulsewire/protocol";
import type { Session } from "./session.ts";

/** Adds permits. Zero permits closes the connection. Ignored for an unknown consumer. */
export function onFlow({ consumers }: Session, body: CommandFlow): void {
  consumers.find(body.consumerId)?.consumer.flow(body.messagePermits);
}
