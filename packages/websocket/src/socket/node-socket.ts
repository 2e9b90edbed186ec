import type { Agent, IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { CorkedSocket } from "@pulsewire/protocol/internal";
import { WebSocket } from "ws";
import { readTlsOptions } from "../options/tls-options.ts";
import { refused } from "../session/session-errors.ts";
import { explainFailure } from "./explain-failure.ts";
import { proxyAgent } from "./proxy-agent.ts";
import { isFromService, refusalReason } from "./refusal-reason.ts";
import type { Socket, SocketEnd, SocketEvents, SocketPlatform, SocketRequest } from "./socket.ts";
import { tlsSettings } from "./tls-settings.ts";

/** The reason appears near the top of an error page. */
const MAX_REFUSAL_BYTES = 65_536;

/** Sockets for Node, Bun and Deno, based on `ws`. */
export const nodeSockets: SocketPlatform = { hasHeaders: true, readTls: readTlsOptions, open: openNodeSocket };

function openNodeSocket({ url, headers, tls, agent }: SocketRequest, events: SocketEvents): Socket {
  const isSecure = url.startsWith("wss:");
  const chosenAgent = (agent as Agent | undefined) ?? proxyAgent(isSecure);
  const socket = new WebSocket(url, {
    headers,
    agent: chosenAgent,
    perMessageDeflate: false,
    ...(isSecure && tlsSettings(tls)),
  });
  let lastError: Error | undefined;
  let wasOpen = false;
  let refusal: SocketEnd | undefined;
  let connection: CorkedSocket | undefined;
  socket.on("upgrade", (response: { readonly socket: Duplex | null }) => {
    // Bun does not expose the socket.
    const stream = response.socket;
    if (stream === null) return;
    connection = new CorkedSocket(stream);
    // A pong can wait behind a long message. An earlier listener would take the first bytes away from `ws`.
    socket.once("open", () => stream.on("data", () => events.onPong()));
  });
  socket.on("open", () => {
    wasOpen = true;
    events.onOpen();
  });
  socket.on("message", (data, isBinary) => {
    if (!isBinary && Buffer.isBuffer(data)) events.onText(data.toString());
  });
  socket.on("pong", () => events.onPong());
  socket.on("error", (error) => {
    lastError = wasOpen ? error : explainFailure(error, isSecure);
  });
  socket.on("unexpected-response", (_request, response) => {
    void readRefusal(response, chosenAgent !== undefined).then((end) => {
      refusal = end;
      socket.terminate();
    });
  });
  socket.on("close", (code, reason) => {
    // 1006 means there was no close handshake, so the socket error is more informative.
    const isSilent = code === 1006 && lastError !== undefined;
    const end: SocketEnd = isSilent
      ? { kind: "failed", error: lastError as Error }
      : { kind: "closed", code, reason: reason.toString() };
    events.onEnd(refusal ?? end);
  });
  return {
    send: (text) => {
      if (socket.readyState !== WebSocket.OPEN) return;
      connection?.cork(text.length);
      socket.send(text);
    },
    ping: () => socket.ping(),
    close: () => socket.close(1000),
    terminate: () => socket.terminate(),
  };
}

async function readRefusal(response: IncomingMessage, mayUseProxy: boolean): Promise<SocketEnd> {
  let page = "";
  try {
    response.setEncoding("latin1");
    for await (const part of response) {
      page += part;
      if (page.length > MAX_REFUSAL_BYTES) break;
    }
  } catch {
    // The status alone is enough.
  }
  const isForeign = !isFromService(page);
  const hint = isForeign && mayUseProxy ? ". This may come from your HTTP proxy: check the agent, or set NO_PROXY" : "";
  return refused(response.statusCode ?? 0, refusalReason(page, response.statusMessage) + hint, isForeign);
}
