// Serves sessions and streams beside a cache, whose size in MiB the parent process sets.
import { createPulsar } from "@pulsewire/express";
import express from "express";

const LONG_MS = 600_000;
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const pulsar = createPulsar({
  serviceUrl: process.argv[2],
  logger,
  connectTimeoutMs: LONG_MS,
  attachTimeoutMs: LONG_MS,
});
const app = express();
app.get("/stream", pulsar.sse({ topic: "wide" }));
app.get("/shared", pulsar.sse.shared({ topic: "wide" }));
const server = app.listen(0, "127.0.0.1", () => process.send(server.address().port));
pulsar.websocket({ allowTopics: "any" }).attach(server);
process.on("message", (length) => {
  globalThis.cache = Array.from({ length }, () => Array(128 * 1024).fill(0.5));
  process.send(length);
});
process.on("disconnect", () => process.exit());
