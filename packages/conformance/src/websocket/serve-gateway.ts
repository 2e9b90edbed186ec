import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type GatewayOptions, WebSocketGateway } from "@pulsewire/gateway";

export interface ServedGateway {
  readonly gateway: WebSocketGateway;
  /** `http://host:port`, without `/ws/v2/...`. */
  readonly url: string;
  readonly close: () => Promise<void>;
}

/** Serves a gateway on a free port. Without `allowTopics`, it allows everything. */
export async function serveGateway(options: GatewayOptions): Promise<ServedGateway> {
  const gateway = new WebSocketGateway({ allowTopics: "any", ...options });
  const server = createServer((request, response) => gateway.handleRequest(request, response));
  server.on("upgrade", (request, socket, head) => gateway.handleUpgrade(request, socket, head));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return {
    gateway,
    url: `http://127.0.0.1:${port}`,
    close: async () => {
      await gateway.close();
      server.close();
      server.closeAllConnections();
    },
  };
}
