import { PulsarError } from "@pulsewire/client";
import type { ClientFaults } from "../faults/client-faults.ts";
import type { Peer } from "../peer/peer.ts";
import { javaExceptionText } from "./java-exception.ts";

/** Ends a session whose consumer or reader has failed permanently. One that was closed is already ending. */
export function endAfterReadFailure(peer: Peer | undefined, error: unknown, faults: ClientFaults): void {
  faults.onSessionFailed(error);
  if (!PulsarError.isPulsarError(error)) peer?.end(1011, "internal error");
  else if (error.code !== "ALREADY_CLOSED") peer?.end(1011, javaExceptionText(error));
}
