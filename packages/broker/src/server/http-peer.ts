import type { Socket } from "node:net";
import { TLSSocket } from "node:tls";
import type { PeerCertificate } from "../auth/authentication.ts";

/** Returns the client certificate's common name, if the certificate was verified. */
export function peerCertificate(socket: Socket): PeerCertificate {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return { commonName: undefined };
  const name: unknown = socket.getPeerCertificate().subject?.CN;
  return { commonName: typeof name === "string" ? name : undefined };
}
