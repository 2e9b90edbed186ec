// Holds each request until the parent sends a message, and reports when its client has closed.
import { once } from "node:events";
import { createServer } from "node:http";
import { createPulsar } from "../../dist/esm/index.js";

const pulsar = createPulsar({ serviceUrl: process.argv[2] });
const server = createServer((_, response) => {
  process.once("message", () => response.end("done"));
  process.send("request");
});
const shutdown = pulsar.gracefulShutdown(server);
const close = () => void shutdown().then(() => process.send("closed"));
process.on("SIGTERM", () => process.send("signal") && close());
process.on("message", (message) => {
  if (message === "shut down") close();
  if (message === "exit") process.exit(7);
});
await pulsar.client.createProducer({ topic: "orders" });
await once(server.listen(0, "127.0.0.1"), "listening");
process.send(`http://127.0.0.1:${server.address().port}`);
