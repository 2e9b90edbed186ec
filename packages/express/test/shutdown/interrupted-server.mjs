// Holds each request until the parent sends a message. The IPC channel keeps the process running.
import { once } from "node:events";
import { createServer } from "node:http";
import { createPulsar } from "../../dist/esm/index.js";

const [serviceUrl, listener] = process.argv.slice(2);
const pulsar = createPulsar({ serviceUrl });
const server = createServer();
server.on("request", (_, response) => {
  process.once("message", () => response.end("done"));
  process.send("request");
});
process.on("message", () => {});

if (listener === "own") process.once("SIGINT", () => process.send("own"));
if (listener === "signal-exit") globalThis[Symbol.for("signal-exit emitter")] = { count: 1 };
if (listener === "signal-exit" || listener === "alone")
  process.on("SIGINT", () => process.listenerCount("SIGINT") === 1 && process.exit(7));

// An idle server, which must not end the process for the other.
createPulsar({ serviceUrl }).gracefulShutdown(createServer());
pulsar.gracefulShutdown(server);
const close = server.close.bind(server);
server.close = (callback) => process.send("closing") && close(callback);
await once(server.listen(0, "127.0.0.1"), "listening");
process.send(`http://127.0.0.1:${server.address().port}`);
