import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import type { ReceiveQueue } from "./receive-queue.ts";

export interface PingWatchOptions {
  readonly webSocket: WebSocket;
  readonly socket: Socket;
  readonly incoming: Pick<ReceiveQueue, "resumes">;
  /** Called before a ping if the client has been active since the last one. */
  readonly onAlive?: (() => void) | undefined;
  readonly onDead: () => void;
}

/**
 * Pings a client, and reports it once `maxUnanswered` pings in a row got no answer. Any data counts as an answer,
 * because a ping can wait behind many messages.
 *
 * @returns a function that stops the pings
 */
export function watchPings(options: PingWatchOptions, intervalMs: number, maxUnanswered: number): () => void {
  const { webSocket, socket, incoming, onAlive, onDead } = options;
  let lastProgress = 0;
  let unanswered = 0;
  // Bun's sockets do not count the bytes of a WebSocket.
  const onFrame = (): void => {
    unanswered = 0;
  };
  webSocket.on("pong", onFrame).on("message", onFrame);
  const timer = setInterval(() => {
    // During a pause and right after it, an answer may still be unread.
    const progress = socket.bytesRead + incoming.resumes;
    if (progress !== lastProgress || webSocket.isPaused) unanswered = 0;
    lastProgress = progress;
    if (unanswered === 0) onAlive?.();
    if (unanswered >= maxUnanswered) onDead();
    else if (webSocket.readyState === webSocket.OPEN) webSocket.ping("PING");
    unanswered += 1;
  }, intervalMs).unref();
  return () => clearInterval(timer);
}
