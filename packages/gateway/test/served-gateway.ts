import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { onTestFinished, vi } from "vitest";
import { type ClientOptions, WebSocket } from "ws";
import { WebSocketGateway } from "../src/gateway.ts";
import type { GatewayOptions } from "../src/options/gateway-options.ts";
import { FakeClient } from "./fake-client.ts";

/** Generous, to allow for a busy machine. */
export const WAIT_OPTIONS = { timeout: 30_000, interval: 10 };

export const PATHS = {
  producer: "/ws/v2/producer/persistent/public/default/t",
  consumer: "/ws/v2/consumer/persistent/public/default/t/s",
  reader: "/ws/v2/reader/persistent/public/default/t",
} as const;

/** A listening gateway backed by a fake client. */
export interface ServedGateway {
  readonly gateway: WebSocketGateway;
  readonly fake: FakeClient;
  readonly port: number;
  /** Opens a session. A rejected upgrade throws an error with its `status`. */
  readonly connect: (path: string, options?: ClientOptions) => Promise<WebSocket>;
}

/** Starts a gateway that is closed after the test. */
export async function serveGateway(options: Partial<GatewayOptions> = {}): Promise<ServedGateway> {
  const fake = new FakeClient();
  const gateway = new WebSocketGateway({ client: fake.client, allowTopics: "any", ...options });
  const server = createServer((request, response) => gateway.handleRequest(request, response));
  server.on("upgrade", (request, socket, head) => gateway.handleUpgrade(request, socket, head));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  onTestFinished(() => gateway.close({ timeoutMs: 100 }));
  const { port } = server.address() as AddressInfo;
  const connect = async (path: string, clientOptions: ClientOptions = {}): Promise<WebSocket> => {
    const webSocket = new WebSocket(`ws://127.0.0.1:${port}${path}`, clientOptions);
    onTestFinished(() => webSocket.terminate());
    webSocket.on("error", () => {});
    await new Promise<void>((resolve, reject) => {
      webSocket.once("open", resolve);
      webSocket.once("unexpected-response", (_, response) => {
        reject(Object.assign(new Error(`refused with ${response.statusCode}`), { status: response.statusCode }));
        webSocket.terminate();
      });
      webSocket.once("error", reject);
    });
    return webSocket;
  };
  return { gateway, fake, port, connect };
}

export function socketOf(webSocket: WebSocket): Socket {
  return (webSocket as unknown as { _socket: Socket })._socket;
}

export async function nextJson(webSocket: WebSocket): Promise<unknown> {
  const [data] = (await once(webSocket, "message")) as [Buffer];
  return JSON.parse(data.toString());
}

/** Resolves with the close code and reason. */
export async function ended(webSocket: WebSocket): Promise<{ readonly code: number; readonly reason: string }> {
  const [code, reason] = (await once(webSocket, "close")) as [number, Buffer];
  return { code, reason: reason.toString() };
}

/** Waits until all sessions and their producers, consumers and readers are closed. */
export async function allClosed({ fake, gateway }: ServedGateway): Promise<void> {
  await vi.waitUntil(() => fake.open === 0 && gateway.sessions === 0, WAIT_OPTIONS);
}
