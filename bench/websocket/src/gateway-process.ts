import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { passCredentials, WebSocketGateway } from "@pulsewire/gateway";

const [serviceUrl = "", blockMs] = process.argv.slice(2);
const gateway = new WebSocketGateway({ client: passCredentials({ serviceUrl }) });
const server = createServer({ noDelay: true });
server.on("upgrade", (request, socket, head) => gateway.handleUpgrade(request, socket, head));
server.listen(0, "127.0.0.1");
await once(server, "listening");
process.once("SIGTERM", () => {
  server.close();
  void gateway.close().finally(() => process.disconnect());
});
/** Stands for the application's own work, but leaves the cores to the other processes. */
function block(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Number(blockMs));
  if (server.listening) setImmediate(block);
}
process.once("SIGUSR2", block);
const { port } = server.address() as AddressInfo;
process.send?.({ url: `ws://127.0.0.1:${port}`, serviceUrl });
