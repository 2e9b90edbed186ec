import type { IncomingMessage } from "node:http";
import type { WebSocketGateway } from "@pulsewire/gateway";
import type { BrokerCore } from "../core/broker-core.ts";
import type { BrokerWebSocketOptions } from "../options/broker-options.ts";
import type { HttpListener } from "../server/http-listener.ts";
import { peerCertificate } from "../server/http-peer.ts";

/** The WebSocket API of one front, at /ws of its HTTP listeners. */
export interface WebSocketApi {
  /**
   * Takes no more sessions and ends the open ones: with their replies and a close frame, while the rest of the broker still
   * works, or at once.
   */
  close(how: { readonly timeoutMs: number }): Promise<void>;
}

/** What the API is served with. */
export interface WebSocketApiOptions extends BrokerWebSocketOptions {
  /** Where the sessions' producers, consumers and readers connect to. */
  readonly serviceUrl: string;
  readonly listeners: readonly HttpListener[];
}

/** Serves Pulsar's WebSocket API. Its code, which is a client's too, is loaded with the first session. */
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
      givePass(core, request);
      load().then(
        (gateway) => gateway.handleUpgrade(request, socket, head),
        (error: unknown) => {
          core.logger.error("The WebSocket API cannot be loaded", { error });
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
 * The gateway cannot show the broker the certificate of its client, who has the key. Whoever comes with nothing else gets a token
 * in its place.
 */
function givePass({ authentication }: BrokerCore, { headers, url = "", socket }: IncomingMessage): void {
  if (headers.authorization !== undefined || /[?&]token=/.test(url)) return;
  const pass = authentication.passFor(peerCertificate(socket));
  if (pass !== undefined) headers.authorization = `Bearer ${pass}`;
}
