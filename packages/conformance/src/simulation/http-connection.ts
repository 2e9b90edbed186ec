import type { Server } from "node:http";
import type { Socket } from "node:net";
import { duplexPair } from "node:stream";

/** Connects through a pair of streams, because the simulation's sockets lack what HTTP needs. */
export function connectTo(server: Server): Socket {
  const [near, far] = duplexPair();
  server.emit("connection", Object.assign(far, { setTimeout: () => far, setNoDelay: () => far }));
  return near as Socket;
}
