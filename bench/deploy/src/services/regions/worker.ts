import "../exit-with-parent.ts";
import { createServer } from "node:http";
import { PulsarClient } from "@pulsewire/client";
import { port } from "../settings.ts";
import { clientOptions, switchOnInput } from "./failover.ts";
import { billingWorker } from "./options.ts";

const client = new PulsarClient(clientOptions);
switchOnInput(client);
await client.createWorker(billingWorker);

createServer((_request, response) => {
  void client.checkReadiness().then(({ isReady }) => response.writeHead(isReady ? 200 : 503).end());
}).listen(port, "127.0.0.1");
