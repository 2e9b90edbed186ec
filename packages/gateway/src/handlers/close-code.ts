import type { CommandRefusal } from "@pulsewire/protocol/websocket";
import type { CloseCode } from "../peer/peer.ts";

/**
 * Returns the close code for an invalid command. Where Pulsar's WebSocket service drops the connection (1006), the
 * gateway sends 1007 with a reason.
 */
export function closeCodeOf({ closeCode }: CommandRefusal): CloseCode {
  return closeCode === 1006 ? 1007 : closeCode;
}
