// Serves one topic through the publish, stream and pull routes, and sends its port to the parent process.
import { createPulsar, losslessJson } from "@pulsewire/express";
import express from "express";

const [serviceUrl, topic] = process.argv.slice(2);
// Longer than any test, because a request that times out makes room for one that should be rejected.
const LONG_MS = 600_000;
const timeouts = {
  connectTimeoutMs: LONG_MS,
  attachTimeoutMs: LONG_MS,
  clientOptions: { operationTimeoutMs: LONG_MS },
  producer: { sendTimeoutMs: LONG_MS },
};
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const pulsar = createPulsar({ serviceUrl, logger, ...timeouts });
const raw = express.raw({ type: "*/*", limit: "8mb" });
const app = express();
app.post("/json", express.json(), pulsar.publish({ topic }));
app.post("/none", express.json(), pulsar.publish({ topic, wait: "none" }));
app.post("/own", express.json(), pulsar.middleware(), (request, response, next) => {
  request.pulsar.publish(topic, request.body).then(() => response.end(), next);
});
app.post("/raw", raw, pulsar.publish({ topic, body: "raw" }));
app.post("/limited", raw, pulsar.publish({ topic, body: "raw", maxBytes: 1_000_000 }));
app.post("/lossless", raw, losslessJson(), pulsar.publish({ topic }));
const allow = [{ topic, subscription: "jobs", subscriptionInitialPosition: "Earliest" }];
app.use("/pull", express.json(), pulsar.pull({ allow, ackDeadlineMs: 600_000 }));
app.use("/short", pulsar.pull({ allow, ackDeadlineMs: 1 }));
app.get("/stream", pulsar.sse({ topic, from: "earliest" }));
app.get("/memory", (_, response) => {
  // The second collection waits until the first has freed its buffers.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  response.json(heapUsed + external);
});
// Express's default handler defers its response, which on a busy machine keeps every refused body of a burst in memory.
app.use(pulsar.errorHandler());
let unfinished = 0;
app.get("/unfinished", (_, response) => response.json(unfinished - 1));
const server = app.listen(0, "127.0.0.1", () => process.send(server.address().port));
server.prependListener("request", (_, response) => {
  unfinished += 1;
  response.on("close", () => (unfinished -= 1));
});
process.on("disconnect", () => process.exit());
