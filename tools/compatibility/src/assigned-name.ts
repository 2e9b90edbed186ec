import { connect } from "node:net";
import { encodeCommand } from "@pulsewire/protocol";

/** Returns the name that the broker gives an unnamed producer. Our client chooses its own, but others ask for one. */
export async function assignedProducerName(serviceUrl: string, topic: string): Promise<string | undefined> {
  const { hostname, port } = new URL(serviceUrl);
  const socket = connect(Number(port), hostname);
  const login = { authMethodName: "basic", authData: Buffer.from("alice:test") };
  socket.write(encodeCommand("CONNECT", { clientVersion: "test", protocolVersion: 21, ...login }));
  let received = "";
  for await (const chunk of socket) {
    if (received === "") socket.write(encodeCommand("PRODUCER", { topic, producerId: 1, requestId: 1 }));
    received += chunk;
    const name = /standalone-\d+-\d+/.exec(received);
    if (name !== null) return name[0];
  }
  return undefined;
}
