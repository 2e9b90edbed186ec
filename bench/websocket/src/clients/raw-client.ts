import { once } from "node:events";
import { WebSocket } from "ws";
import { MAX_PENDING_SENDS, type Work } from "./work.ts";

/** A typical hand-written producer: base64 payloads, a promise per message, and replies matched by context. */
export async function startRawProducer(url: string, payload: Uint8Array): Promise<Work> {
  const webSocket = await connect(url);
  const waiting = new Map<string, { resolve(id: string): void; reject(error: Error): void }>();
  webSocket.on("message", (data: Buffer) => {
    const reply = JSON.parse(data.toString()) as Record<"result" | "messageId" | "context", string>;
    const publish = waiting.get(reply.context);
    waiting.delete(reply.context);
    if (reply.result === "ok") publish?.resolve(reply.messageId);
    else publish?.reject(new Error(reply.result));
  });
  let next = 0;
  const send = (): Promise<string> =>
    new Promise((resolve, reject) => {
      const context = String(next++);
      waiting.set(context, { resolve, reject });
      webSocket.send(JSON.stringify({ payload: Buffer.from(payload).toString("base64"), context }));
    });
  const work: Work = { count: 0, close: () => end(webSocket) };
  const keepSending = async (): Promise<void> => {
    for (;;) {
      await send();
      work.count += 1;
    }
  };
  for (let open = 0; open < MAX_PENDING_SENDS; open++) void keepSending();
  return work;
}

/** Decodes and acknowledges each message. */
export async function startRawConsumer(url: string): Promise<Work> {
  const webSocket = await connect(url);
  const work: Work = { count: 0, close: () => end(webSocket) };
  webSocket.on("message", (data: Buffer) => {
    const { messageId, payload } = JSON.parse(data.toString()) as Record<"messageId" | "payload", string>;
    if (Buffer.from(payload, "base64").length === 0) throw new Error("received an empty payload");
    webSocket.send(JSON.stringify({ messageId }));
    work.count += 1;
  });
  return work;
}

async function connect(url: string): Promise<WebSocket> {
  const webSocket = new WebSocket(url, { perMessageDeflate: false });
  await once(webSocket, "open");
  return webSocket;
}

async function end(webSocket: WebSocket): Promise<void> {
  const closed = once(webSocket, "close");
  webSocket.terminate();
  await closed;
}
