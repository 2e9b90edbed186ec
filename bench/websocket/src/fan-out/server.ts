// Serves one topic to many pages, through the gateway or with socket.io. Reports its memory on request.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { WebSocketGateway } from "@pulsewire/gateway";
import { Server } from "socket.io";

const [kind, serviceUrl = "", topic = ""] = process.argv.slice(2);
const client = new PulsarClient({ serviceUrl });
const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
if (kind === "gateway") {
  const gateway = new WebSocketGateway({ client, allowTopics: "any" });
  server.on("upgrade", (request, socket, head) => gateway.handleUpgrade(request, socket, head));
} else {
  const io = new Server(server);
  const readerListener = ({ data }: { readonly data: Buffer }): void => void io.emit("message", data.toString());
  await client.createReader({ topic, startMessageId: "latest", readerListener });
}

async function reportMemory(): Promise<void> {
  // Some objects are only released by a finalizer of the first collection.
  globalThis.gc?.();
  await setTimeout(100);
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  process.send?.(heapUsed + arrayBuffers);
}

process.on("message", () => void reportMemory());
process.on("disconnect", () => process.exit());
process.send?.((server.address() as AddressInfo).port);
