import { once } from "node:events";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { WebSocket } from "ws";

export interface Side {
  readonly name: string;
  readonly server: "gateway" | "socket.io";
  /** Connects one page, and returns a function that closes it. */
  readonly open: (url: string, topic: string, onMessage: () => void) => Promise<() => unknown>;
}

async function connect(url: string, onText: (text: string, socket: WebSocket) => void): Promise<() => void> {
  const socket = new WebSocket(url);
  socket.on("message", (data: Buffer) => onText(data.toString(), socket));
  await once(socket, "open");
  return () => socket.terminate();
}

/** The first is the baseline. */
export const SIDES: readonly Side[] = [
  {
    name: "socket.io",
    server: "socket.io",
    open: (url, _topic, onMessage) =>
      connect(`${url}/socket.io/?EIO=4&transport=websocket`, (text, socket) => {
        // An event, the opening packet and a ping.
        if (text.startsWith("42")) onMessage();
        else if (text.startsWith("0")) socket.send("40");
        else if (text === "2") socket.send("3");
      }),
  },
  {
    name: "gateway, `@pulsewire/websocket`",
    server: "gateway",
    open: async (serviceUrl, topic, onMessage) => {
      const client = new PulsarWebSocketClient({ serviceUrl });
      const reader = await client.createReader({ topic });
      void (async () => {
        for await (const _message of reader) onMessage();
      })();
      return () => client.close();
    },
  },
  {
    name: "gateway, a client that acknowledges each message",
    server: "gateway",
    open: (url, topic, onMessage) =>
      connect(`${url}/ws/v2/reader/persistent/public/default/${topic}`, (text, socket) => {
        const { messageId } = JSON.parse(text) as { readonly messageId: string };
        socket.send(JSON.stringify({ messageId }));
        onMessage();
      }),
  },
];
