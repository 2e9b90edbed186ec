import { maxDecodedBytes } from "@pulsewire/protocol/internal";
import type { WebSocket } from "ws";

/** Shorter messages are not worth compressing. */
const MIN_LENGTH = 1024;
/** The zlib stream that `ws` keeps from a session's first compressed message until it closes. */
const COMPRESSOR_BYTES = 288 * 1024;
/** `ws` has one zlib queue for the process, where a few sessions with a backlog would delay all others. */
const LENGTH_PER_PERIOD = 512 * 1024;
const PERIOD_MS = 100;
/** `ws` needs a turn of the event loop or more for each message, and a session's later messages wait behind it. */
const MAX_TURN_MS = 50;

const withCompressor: Set<WebSocket> = new Set();
let period = { startMs: 0, length: 0 };
let isTimingTurn = false;
let isBusy = false;

/** Times the next whole turn of the event loop. */
function timeTurn(): void {
  isTimingTurn = true;
  setImmediate(() => {
    const startMs = performance.now();
    setImmediate(() => {
      isBusy = performance.now() - startMs > MAX_TURN_MS;
      isTimingTurn = false;
    });
  });
}

/**
 * Bounds the memory and time that the process spends on compression, which is optional for each message. It pauses
 * beyond `LENGTH_PER_PERIOD`, and while a turn of the event loop takes over `MAX_TURN_MS`.
 */
export function shouldCompress(webSocket: WebSocket, { length }: string | Buffer): boolean {
  if (length < MIN_LENGTH || webSocket.extensions === "") return false;
  if (!isTimingTurn) timeTurn();
  if (isBusy) return false;
  const nowMs = performance.now();
  if (nowMs - period.startMs >= PERIOD_MS) period = { startMs: nowMs, length: 0 };
  if (period.length >= LENGTH_PER_PERIOD) return false;
  if (!withCompressor.has(webSocket)) {
    if (withCompressor.size * COMPRESSOR_BYTES >= maxDecodedBytes() / 2) return false;
    withCompressor.add(webSocket);
    webSocket.once("close", () => withCompressor.delete(webSocket));
  }
  period.length += length;
  return true;
}
