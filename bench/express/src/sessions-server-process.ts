import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createPulsar } from "@pulsewire/express";
import express, { type Request } from "express";
import type { Usage } from "./sessions/harness.ts";

// tsx turns source maps on. A single stack trace then makes Node keep about 40 MB of them, which looks like a leak.
process.setSourceMapsEnabled(false);

// The long timeouts tolerate a slow machine. The memory limits are the defaults.
const pulsar = createPulsar({ serviceUrl: process.argv[2], connectTimeoutMs: 30_000, attachTimeoutMs: 30_000 });
const options = {
  topic: ({ params }: Request) => String(params["topic"]),
  authorize: () => true,
  maxConnections: 10_000,
};
const app = express().get("/sse/:topic", pulsar.sse(options)).get("/sse.shared/:topic", pulsar.sse.shared(options));
const server = app.listen(0, "127.0.0.1");
pulsar.websocket({ allowTopics: "any" }).attach(server);
await once(server, "listening");

process.on("message", () => {
  // The second collection waits until the first has freed its buffers.
  globalThis.gc?.();
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  server.getConnections((_, connections) => {
    const open = connections + pulsar.client.statistics().length;
    process.send?.({ bytes: heapUsed + arrayBuffers, open } satisfies Usage);
  });
});
process.on("disconnect", () => process.exit());
process.send?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
