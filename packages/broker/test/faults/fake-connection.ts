import type { ClientConnection } from "../../src/server/client-connection.ts";

/** Creates a connection that only records its close reason. */
export function fakeConnection(id: number, closed: string[] = []): ClientConnection {
  return {
    id,
    remoteAddress: "/127.0.0.1:1",
    clientVersion: "fake",
    protocolVersion: 21,
    role: undefined,
    isOpen: true,
    isWritable: true,
    onceWritable: () => {},
    send: () => {},
    sendMessage: () => 0,
    checkAlive: async () => true,
    close: (reason) => void closed.push(`${id}: ${reason}`),
  };
}
