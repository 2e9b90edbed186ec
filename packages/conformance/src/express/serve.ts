import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { createPulsar, type ExpressPulsar, type ExpressPulsarOptions } from "@pulsewire/express";
import express, { type Express } from "express";
import type { BehaviourBroker, BehaviourContext } from "../suite/behaviour-context.ts";

/** Serves an Express app until the test ends. */
export async function serve(
  context: BehaviourContext<BehaviourBroker>,
  build: (app: Express, pulsar: ExpressPulsar, server: Server) => void,
  options: Partial<ExpressPulsarOptions> = {},
): Promise<string> {
  const pulsar = createPulsar({
    serviceUrl: context.broker.serviceUrl,
    connectTimeoutMs: 30_000,
    attachTimeoutMs: 30_000,
    ...options,
  });
  const app = express();
  const server = createServer(app);
  build(app, pulsar, server);
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const shutdown = pulsar.gracefulShutdown(server, { signals: [] });
  context.onEnd(() => {
    // Saves the wait for another request on these connections.
    server.closeIdleConnections();
    return shutdown();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export const post = (url: string, body: unknown): Promise<Response> =>
  fetch(url, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
