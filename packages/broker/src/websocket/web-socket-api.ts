import type { IncomingMessage } from "node:http";
import type { WebSocketGateway } from "@pulsewire/gateway";
import type { BrokerCore } from "../core/broker-core.ts";
import type { BrokerWebSocketOptions } from "../options/broker-options.ts";
import type { HttpListener } from "../server/http-listener.ts";
import { peerCertificate } from "../server/peer.ts";

/** An endpoint's WebSocket API, mounted at `/ws` on its HTTP listeners. */
export interface WebSocketApi {
  /**
   * Stops accepting sessions and closes the open ones, allowing `timeoutMs` for pending replies and close frames. A
   * graceful close requires the rest of the broker to be running.
   */
  close(how: { readonly timeoutMs: number }): Promise<void>;
}

export interface WebSocketApiOptions extends BrokerWebSocketOptions {
  /** The URL that the gateway's clients connect to. */
  readonly serviceUrl: string;
  readonly listeners: readonly HttpListener[];
}

/** Serves Pulsar's WebSocket API. Loads the gateway and its client lazily, on the first session. */
export function serveWebSocketApi(
  core: BrokerCore,
  { serviceUrl, listeners, ...options }: WebSocketApiOptions,
): WebSocketApi {
  let loading: Promise<WebSocketGateway> | undefined;
  const load = (): Promise<WebSocketGateway> => {
    loading ??= import("./create-gateway.ts").then(({ createGateway }) => createGateway(core, serviceUrl, options));
    return loading;
  };
  const unmount = listeners.map((listener) =>
    listener.mountUpgrade("/ws", (request, socket, head) => {
      addInternalToken(core, request);
      load().then(
        (gateway) => gateway.handleUpgrade(request, socket, head),
        (error: unknown) => {
          core.logger.error("Failed to load the WebSocket API", { error });
          socket.destroy();
        },
      );
    }),
  );
  return {
    close: async (how) => {
      for (const each of unmount) each();
      await (await loading?.catch(() => undefined))?.close(how);
    },
  };
}

/**
 * The gateway cannot present a client's certificate without its private key, so clients with no other credential get an
 * internal token instead.
 */
function addInternalToken({ authentication }: BrokerCore, { headers, url = "", socket }: IncomingMessage): void {
  if (headers.authorization !== undefined || /[?&]token=/.test(url)) return;
  const token = authentication.internalTokenFor(peerCertificate(socket));
  if (token !== undefined) headers.authorization = `Bearer ${token}`;
}
