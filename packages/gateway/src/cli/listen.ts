import { createServer, type Server, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { WebSocketGateway } from "../gateway.ts";
import { splitTarget } from "../upgrade/split-target.ts";

export interface ListenOptions {
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** PEM certificate and key for wss://. */
  readonly tls: { readonly cert: string | undefined; readonly key: string | undefined } | undefined;
}

const READINESS_PATH = "/readyz";
const REQUEST_TIMEOUT_MS = 15_000;

/** Starts an HTTP server for the gateway. Rejects with Node's error if listening fails. */
export async function listen(gateway: WebSocketGateway, { host, port, tls }: ListenOptions): Promise<Server> {
  const limits = { headersTimeout: REQUEST_TIMEOUT_MS, requestTimeout: REQUEST_TIMEOUT_MS, noDelay: true };
  const server = tls === undefined ? createServer(limits) : createSecureServer({ ...limits, ...tls });
  server.on("request", (request, response) => {
    if (splitTarget(request.url)[0] === READINESS_PATH) void respondToProbe(gateway, response);
    else gateway.handleRequest(request, response);
  });
  server.on("upgrade", (request, socket, head) => gateway.handleUpgrade(request, socket, head));
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen({ host, port }, () => {
      server.off("error", reject);
      resolve();
    });
  });
  return server;
}

/** The reason goes to the log only, because it may name a broker's address. */
async function respondToProbe(gateway: WebSocketGateway, response: ServerResponse): Promise<void> {
  const { isReady } = await gateway.checkReadiness();
  response.writeHead(isReady ? 200 : 503, { "content-type": "application/json", "cache-control": "no-store" });
  response.end(JSON.stringify({ status: isReady ? "ready" : "not ready" }));
}
