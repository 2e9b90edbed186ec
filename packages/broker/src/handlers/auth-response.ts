import type { CommandAuthResponse } from "@pulsewire/protocol";
import { authenticate } from "./connect.ts";
import type { Session } from "./session.ts";

/**
 * Refreshes the client's credential without responding. An invalid credential or a different role closes the
 * connection.
 */
export async function onAuthResponse(session: Session, body: CommandAuthResponse): Promise<void> {
  const { connection } = session;
  const principal = await authenticate(session, body.response?.authMethodName ?? "none", body.response?.authData);
  if (session.state.kind !== "connected" || principal === undefined) return;
  if (principal.role !== connection.role) {
    connection.close("the client answered AUTH_CHALLENGE with a credential for a different role");
    return;
  }
  session.state.refresh.watch(principal.expiresAtMs);
}
