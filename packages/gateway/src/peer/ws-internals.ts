import type { Logger } from "@pulsewire/client";
import { warnOnce } from "@pulsewire/protocol/internal";
import type { WebSocket } from "ws";

/** `ws` parses nothing more until this is called, which must not be synchronous. */
export type OnInflated = (error: null, data: Buffer) => void;
type Decompress = (data: Buffer, isLast: boolean, onInflated: OnInflated) => void;

/** The private fields that the gateway uses. A session works without them, but its memory is less tightly bounded. */
interface Internals {
  readonly _extensions?: { readonly "permessage-deflate"?: { decompress: Decompress } };
  readonly _socket?: unknown;
  readonly _receiver?: { readonly _numFragments?: number };
}

/** Warns once if a later version of `ws`, or a runtime's replacement for it, lacks the private fields. */
export function checkInternals(webSocket: WebSocket, logger: Logger): void {
  const { _extensions, _receiver } = webSocket as Internals;
  // Compression is the only extension that the gateway negotiates.
  const lacksDecompress = webSocket.extensions && typeof _extensions?.["permessage-deflate"]?.decompress !== "function";
  if (!lacksDecompress && typeof _receiver?._numFragments === "number") return;
  const message =
    'this version of "ws" lacks private members that the gateway uses, so compressed or fragmented messages can exceed its memory limits: update Pulsewire, or use ws 8.23.2 on Node';
  warnOnce(logger, "PULSEWIRE_UNSUPPORTED_WS", message);
}

/**
 * Takes over the decompression of frames. `ws` would inflate a whole socket read, to a thousand times its size, even
 * while paused. It would also queue the frames of all sessions behind each other.
 */
export function replaceDecompress(webSocket: WebSocket, decompress: Decompress): void {
  const extension = (webSocket as Internals)._extensions?.["permessage-deflate"];
  if (extension !== undefined) extension.decompress = decompress;
}

/** False for a runtime's replacement for `ws` that does not write its frames to the upgrade's socket. */
export function writesTo(webSocket: WebSocket, socket: unknown): boolean {
  return (webSocket as Internals)._socket === socket;
}

/** Returns the number of frames in the unfinished message. */
export function countFragments(webSocket: WebSocket): number {
  return (webSocket as Internals)._receiver?._numFragments ?? 0;
}
