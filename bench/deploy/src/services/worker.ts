// Follows docs/workers.md and docs/deploys.md. Set no option here that the guides don't show.
import "./exit-with-parent.ts";
import { createServer } from "node:http";
import { PulsarClient } from "@pulsewire/client";
import { invoicesWorker } from "./options.ts";
import { authentication, port, settings } from "./settings.ts";

const client = new PulsarClient({ serviceUrl: settings.serviceUrl, authentication });
await client.createWorker(invoicesWorker);
if (settings.isLockedDown) {
  const { receiptsWorker } = await import("./payments/receipts-worker.ts");
  await client.createWorker(receiptsWorker);
}

const server = createServer((_request, response) => {
  void client
    .checkReadiness()
    .then(({ isReady, problems }) => response.writeHead(isReady ? 200 : 503).end(JSON.stringify(problems)));
}).listen(port, "127.0.0.1");

for (const signal of ["SIGTERM", "SIGINT"]) {
  process.on(signal, () => void client.close().then(() => server.close()));
}
