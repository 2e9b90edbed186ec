import type { Socket } from "node:net";

/** Formats a client address as Pulsar does in logs and stats: `/127.0.0.1:51234`. */
export function peerAddress(socket: Socket): string {
  const host = (socket.remoteAddress ?? "unknown").replace(/^::ffff:(?=\d+\.)/, "");
  return `/${host.includes(":") ? `[${host}]` : host}:${socket.remotePort ?? 0}`;
}
