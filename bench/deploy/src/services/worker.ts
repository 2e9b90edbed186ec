// Follows docs/workers.md and docs/operations.md. Set no option here that the guides don't show.
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient, Schema } from "@pulsewire/client";
import type { Update } from "./contract.ts";
import { authentication, schema, settings } from "./settings.ts";
import { durationMsOf, store } from "./store.ts";

const client = new PulsarClient({ serviceUrl: settings.serviceUrl, authentication });
await client.createWorker({
  topic: "invoices",
  subscription: "billing",
  schema: schema ?? Schema.json<Update>(),
  ordering: "key",
  concurrency: 8,
  handler: (update) => store("invoices", update, () => sleep(durationMsOf(update))),
});

const server = createServer((_request, response) => {
  void client
    .checkReadiness()
    .then(({ isReady, problems }) => response.writeHead(isReady ? 200 : 503).end(JSON.stringify(problems)));
}).listen(settings.port, "127.0.0.1");

for (const signal of ["SIGTERM", "SIGINT"]) {
  process.once(signal, () => void client.close().then(() => server.close()));
}
