import { once } from "node:events";
import { connect } from "node:net";
import { encodeCommand } from "@pulsewire/protocol";

/**
 * Returns the name that the broker gives an unnamed producer, or else its response. Our client chooses its own name, but
 * others ask for one.
 *
 * @param topic one that the broker has loaded
 */
export async function assignedProducerName(serviceUrl: string, topic: string): Promise<string> {
  const { hostname, port } = new URL(serviceUrl);
  const socket = connect(Number(port), hostname);
  const login = { authMethodName: "basic", authData: Buffer.from("alice:test") };
  socket.write(encodeCommand("CONNECT", { clientVersion: "test", protocolVersion: 21, ...login }));
  await once(socket, "data");
  socket.write(encodeCommand("PRODUCER", { topic, producerId: 1, requestId: 1 }));
  const response = String(await once(socket, "data"));
  socket.destroy();
  return /standalone-\d+-\d+/.exec(response)?.[0] ?? response;
}
